package dev.hearsay.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When a node compares member lists ahead of the periodic push/pull. */
class ListRepairTest {
    private final Script script = new Script(Config.lan());
    private int seconds;

    @Test
    void aWaveIsFollowedByFourComparisonsAndASingleChangeByOne() {
        start(40);
        assertEquals(List.of(1L, 1L, 1L, 1L, 0L), periods(5));
        script.run("alive n41 1");
        assertEquals(List.of(1L, 0L), periods(2));
    }

    @Test
    void aReturnAfterALeaveCountsAsAnArrival() {
        start(40);
        script.run("dead n2 1 n2");
        periods(5);
        script.run("alive n2 2");
        assertEquals(List.of(1L), periods(1));
    }

    @Test
    void arrivalsInASmallClusterCauseNoComparison() {
        start(32);
        assertEquals(0, digests(script.run("period")));
    }

    @Test
    void aYoungNodeWithALongListBeginsItsPushPullsWithADigest() {
        start(40);
        assertEquals(1, digests(script.run("pushpull")));
    }

    @Test
    void allReasonsShareOneLimit() {
        start(40);
        assertEquals(1, compare(0, "n2", "n2", "unknown"));
        assertEquals(3, compare(0, "n3", "n4", "n5", "n6"));
        assertEquals(0, digests(script.run("period")));
        assertEquals(0, compare(199, "n6"));
        assertEquals(2, compare(200, "n2", "n6"));
    }

    private void start(int members) {
        script.run("among-ours");
        script.run("start");
        IntStream.rangeClosed(2, members).forEach(i -> script.run("alive n" + i + " 1"));
    }

    /** Returns the comparisons in each of the next periods. */
    private List<Long> periods(int count) {
        List<Long> comparisons = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            script.run("at " + 1000 * ++seconds);
            comparisons.add(digests(script.run("period")));
        }
        return comparisons;
    }

    private long compare(long millis, String... members) {
        RecordingOutbox out = new RecordingOutbox();
        for (String member : members) {
            script.node().compareMembers(member, millis * 1_000_000, out);
        }
        return digests(out.drain());
    }

    private static long digests(List<String> effects) {
        return effects.stream().filter(line -> line.contains("digest")).count();
    }
}
