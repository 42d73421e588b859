package dev.hearsay.node.partition;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.api.Codec;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

/** Which state survives when a partition has two. A state is the name of the phase in which it began. */
class PartitionConflictTest {
    private static final int COUNT = 64;

    private final List<Map<Integer, String>> held = new ArrayList<>();
    private SimulatedClusters clusters;
    private String phase = "first";
    private UnaryOperator<Partitions.Builder> settings = builder -> builder;

    @Seeded(3)
    void aNewcomerWithASlowClockDoesNotWin(long seed) {
        begin(SimulatedClusters.of(4).seed(seed));
        clusters.crash(3).setClock(3, ofHours(-1)).isolate(3).restart(3);
        start(3);
        clusters.run(ofSeconds(20)).heal().setClock(3, Duration.ZERO).joinAll(ofSeconds(30));
        assertSettlesOn(Map.of("first", COUNT));
        assertEquals(COUNT, sum("discarded"));
    }

    @Seeded(2)
    void aMemberThatWasFrozenForAnHourDoesNotWin(long seed) {
        int frozen = begin(SimulatedClusters.of(3).seed(seed));
        clusters.pause(2).run(ofHours(1)).resume(2);
        assertSettlesOn(Map.of("first", COUNT - frozen, "second", frozen));
        assertEquals(frozen, sum("discarded"));
    }

    @Seeded(2)
    void aPauseJustBeyondTheFailoverDelayDoesNotCostTheState(long seed) {
        int paused = begin(SimulatedClusters.of(3).seed(seed));
        clusters.pause(2).run(ofSeconds(45)).resume(2);
        assertSettlesOn(Map.of("first", COUNT));
        assertEquals(paused, sum("discarded"));
    }

    @Seeded(2)
    void aHolderThatReturnsToNobodyKeepsItsState(long seed) {
        int paused = begin(SimulatedClusters.of(3).seed(seed));
        clusters.pause(2).run(ofHours(1)).crash(0).crash(1).resume(2).run(ofSeconds(60));
        held.subList(0, 2).clear();
        assertSettlesOn(Map.of("first", paused, "second", COUNT - paused));
    }

    @Seeded(5)
    void onConflictMergesEachPairOnceWithTheOlderFirst(long seed) {
        settings = each -> each.onConflict(Codec.TEXT, (ours, theirs) -> ours + "+" + theirs);
        begin(SimulatedClusters.of(3).seed(seed));
        clusters.isolate(2).run(ofSeconds(90)).heal();
        assertSettlesOn(Map.of("first+second", COUNT));
        assertEquals(0, sum("discarded"));
        assertEquals(COUNT, sum("merged"));
    }

    @Seeded
    void aMergeThatThrowsKeepsTheOlderStateAndCountsTheOther(long seed) {
        AtomicBoolean first = new AtomicBoolean(true);
        settings = each -> each.onConflict(Codec.TEXT, (ours, theirs) -> {
            if (first.getAndSet(false)) {
                throw new ArithmeticException();
            }
            return "merged";
        });
        begin(SimulatedClusters.of(3).seed(seed));
        clusters.isolate(2).run(ofSeconds(90)).heal();
        // The fixture reports the application's failure once, and can then go on.
        assertThrows(InvariantViolation.class, () -> clusters.run(ofSeconds(10)));
        assertSettlesOn(Map.of("first", 1, "merged", COUNT - 1));
        assertEquals(1, sum("discarded"));
        assertEquals(
                1,
                clusters.clusters().stream()
                        .filter(node -> "1".equals(node.stats().get("hearsay.condition_release_failed")))
                        .count());
    }

    @Seeded
    void aLeaveDiscardsNothingAndACloseWithoutASuccessorCountsWhatItDiscards(long seed) {
        begin(SimulatedClusters.of(3).seed(seed));
        clusters.await(clusters.cluster(1).leave(), ofSeconds(30));
        assertEquals(0, sum("discarded"));
        int lost = held.get(2).size();
        clusters.pause(0).cluster(2).close();
        clusters.await(clusters.cluster(2).closed(), ofSeconds(25));
        clusters.resume(0).run(ofSeconds(20));
        assertSettlesOn(Map.of("first", COUNT - lost, "second", lost));
        assertEquals(lost, sum("discarded"));
    }

    /** Lets three members work for a minute. Returns how many partitions the last one holds. */
    private int begin(SimulatedClustersBuilder builder) {
        clusters = builder.start();
        start(0);
        for (int node = 1; node < 3; node++) {
            clusters.await(clusters.cluster(node).join("n0"), ofSeconds(5));
            start(node);
        }
        clusters.run(ofSeconds(60));
        phase = "second";
        return held.get(2).size();
    }

    private void start(int node) {
        Map<Integer, String> mine = new TreeMap<>();
        held.add(mine);
        settings.apply(clusters.cluster(node).partitions().amongAll().onConflictKeepOlder())
                .count(COUNT)
                .onAcquire(Codec.TEXT, (partition, state) -> mine.put(partition, state.orElse(phase)))
                .onRelease(Codec.TEXT, mine::remove)
                .build();
    }

    private void assertSettlesOn(Map<String, Integer> expected) {
        clusters.run(ofSeconds(10));
        Map<String, Integer> states = new TreeMap<>();
        held.forEach(mine -> mine.values().forEach(state -> states.merge(state, 1, Integer::sum)));
        assertEquals(expected, states);
    }

    private int sum(String figure) {
        return clusters.clusters().stream()
                .mapToInt(node -> Integer.parseInt(node.stats().get("hearsay.partition_states_" + figure)))
                .sum();
    }
}
