package dev.hearsay.node.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OverlayTest {
    @Test
    void aPublisherReachesAllSubscribersInFewHopsThoughThreeAreSilent() {
        for (int size : new int[] {4, 5, 9, 20, 100, 300}) {
            List<String> members =
                    IntStream.range(0, size).mapToObj(i -> "n" + i).toList();
            Set<String> reached = new TreeSet<>(members.subList(0, 3));
            List<String> front = List.of("publisher");
            for (int hop = 0; hop < 8; hop++) {
                front = front.stream()
                        .flatMap(member -> neighbors(member, members).stream())
                        .filter(reached::add)
                        .toList();
            }
            assertEquals(size, reached.size());
        }
    }

    private static List<String> neighbors(String self, List<String> members) {
        Overlay overlay = new Overlay("prices", self);
        members.stream().filter(member -> !member.equals(self)).forEach(overlay::add);
        assertTrue(overlay.neighbors().size() <= 16);
        return overlay.neighbors();
    }
}
