package dev.hearsay.node.feature;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.wire.Trailer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The longest tags that a member accepts switch nothing off. */
class LongTagsTest implements OneSeed {
    private static final Duration BOUND = ofSeconds(60);
    private static final int COUNT = 6;

    /** The states that each member holds, by name and partition. */
    private final List<Map<String, byte[]>> held = List.of(new TreeMap<>(), new TreeMap<>());

    private static Map<String, String> tags(int bytes) {
        return Map.of("note", "x".repeat(bytes - (bytes < 40 ? 8 : 10)));
    }

    @Test
    void nonVoterWithTheLongestTagsAnnouncesEverything() {
        assertThrows(
                IllegalArgumentException.class,
                () -> SimulatedClusters.of(2)
                        .seed(seed())
                        .voters(0)
                        .tags(node -> tags(474))
                        .start());
        try (var pool = SimulatedClusters.of(2)
                .seed(seed())
                .voters(0)
                .tags(node -> tags(473))
                .together()
                .start()) {
            Cluster member = pool.cluster(1);
            assertThrows(IllegalArgumentException.class, () -> member.tags(tags(474)));
            assertThrows(CompletionException.class, () -> pool.await(member.tag("a", ""), BOUND));
            pool.await(member.announceRestart(ofSeconds(30)), BOUND);

            ClusterMember seen = pool.run(ofSeconds(2)).cluster(0).member("n1").orElseThrow();
            assertTrue(seen.restarting());
            assertNotEquals(0, seen.processId());
            assertNotEquals(0, Trailer.nonVoterTerm(seen.meta()));
        }
    }

    @ParameterizedTest(name = "{0} maps, among holders {1}, tags first {2}, {3}")
    @CsvSource({
        "1,  true,  false, shutdown",
        "1,  true,  true,  shutdown",
        "1,  true,  false, close",
        "1,  false, false, shutdown",
        "1,  false, true,  close",
        "5,  false, false, close",
        "25, true,  false, shutdown",
        "25, true,  false, close",
        "25, true,  true,  close"
    })
    void partitionsKeepTheirData(int maps, boolean amongHolders, boolean tagsFirst, String end) {
        int bytes = longestTags(maps, amongHolders);
        try (var pool = SimulatedClusters.of(2).seed(seed()).together().start()) {
            Cluster member = pool.cluster(0);
            if (tagsFirst) {
                pool.await(member.tags(tags(bytes)), BOUND);
            }
            List<Partitions> opened = open(pool, 0, maps, amongHolders);
            open(pool, 1, maps, amongHolders);
            pool.run(ofSeconds(10)).await(member.tags(tags(bytes)), BOUND);
            held.forEach(states -> states.replaceAll((key, state) -> new byte[] {1}));
            assertFalse(held.get(0).isEmpty());

            if (end.equals("close")) {
                opened.forEach(Partitions::close);
                opened.forEach(each -> pool.await(each.closed(), BOUND));
            } else {
                assertEquals(0, pool.await(member.shutdown(), BOUND).lostPartitionStates());
            }

            pool.run(ofSeconds(5));
            assertEquals(
                    (long) maps * COUNT,
                    held.get(1).values().stream()
                            .filter(state -> state.length == 1)
                            .count());
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void mapThatHasNoRoomIsRefused(boolean amongHolders) {
        int bytes = longestTags(1, amongHolders) + 1;
        try (var pool =
                SimulatedClusters.of(1).seed(seed()).tags(node -> tags(bytes)).start()) {
            String message = assertThrows(IllegalStateException.class, () -> open(pool, 0, 1, amongHolders))
                    .getMessage();
            assertTrue(message.contains("'shopping-10'") && message.contains("shorten them by 1."), message);
        }
    }

    @Test
    void closedMapAmongHoldersGivesItsRoomBack() {
        try (var pool = SimulatedClusters.of(1).seed(seed()).start()) {
            Partitions map = open(pool, 0, 1, true).get(0);
            pool.run(ofSeconds(5));
            map.close();
            pool.await(map.closed(), BOUND);
            pool.run(ofSeconds(1)).await(pool.cluster(0).tags(tags(487)), BOUND);
        }
    }

    /** Finds the longest tags that a member with these maps accepts. */
    private int longestTags(int maps, boolean amongHolders) {
        try (var pool = SimulatedClusters.of(1).seed(seed()).start()) {
            open(pool, 0, maps, amongHolders);
            for (int bytes = 487; ; bytes--) {
                var change = pool.cluster(0).tags(tags(bytes));
                pool.await(change::isDone, BOUND);
                if (!change.isCompletedExceptionally()) {
                    return bytes;
                }
            }
        } finally {
            held.forEach(Map::clear);
        }
    }

    private List<Partitions> open(SimulatedClusters pool, int node, int maps, boolean amongHolders) {
        List<Partitions> opened = new ArrayList<>();
        for (int i = 0; i < maps; i++) {
            String name = "shopping-" + (10 + i);
            Partitions.Builder builder = pool.cluster(node)
                    .partitions()
                    .onConflictKeepOlder()
                    .name(name)
                    .count(COUNT)
                    .onAcquire((partition, state) -> held.get(node).put(name + partition, state))
                    .onRelease(partition -> held.get(node).remove(name + partition));
            opened.add((amongHolders ? builder.amongHolders() : builder.amongAll()).build());
        }
        return opened;
    }
}
