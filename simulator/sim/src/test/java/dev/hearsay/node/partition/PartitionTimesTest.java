package dev.hearsay.node.partition;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Seeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** The times that the manual promises for partitions, with default settings. Each counts from its fault. */
class PartitionTimesTest {
    private static final Duration FAILOVER_DELAY = ofSeconds(15);

    private Shards shards;
    private SimulatedClusters pool;

    private void start(int nodes, long seed) {
        shards = new Shards(SimulatedClusters.of(nodes).seed(seed)).begin(nodes);
        pool = shards.clusters.run(ofMillis(seed * 1370 % 10_000));
    }

    @Seeded(4)
    void killedHolderIsReplacedWithinASecond(long seed) {
        start(5, seed);
        pool.crash(4);
        shards.lose(4);
        shards.assertSettlesWithoutFaults(ofSeconds(1));
    }

    @Seeded(4)
    void holderWithoutPowerIsReplacedAfter15To25Seconds(long seed) {
        start(5, seed);
        shards.lose(4);
        int others = heldBy(0, 1, 2, 3);
        pool.powerOff(4).run(FAILOVER_DELAY);
        assertEquals(others, heldBy(0, 1, 2, 3));
        shards.assertSettlesWithoutFaults(ofSeconds(10));
    }

    @Seeded(4)
    void pauseJustShortOfTheFailoverDelayDoublesNothing(long seed) {
        start(5, seed);
        pool.pause(4).run(FAILOVER_DELAY.minusMillis(1)).resume(4).run(ofSeconds(30));
        shards.assertSettlesWithoutFaults(Duration.ZERO);
    }

    @Seeded(4)
    void dampedHolderKeepsItsPartitionsBeyondTheFailoverDelay(long seed) {
        start(5, seed);
        for (int pause = 0; pause < 4; pause++) {
            pool.run(ofSeconds(10)).pause(4).run(ofSeconds(7)).resume(4);
        }
        assertTrue(pool.run(ofSeconds(25)).cluster(0).member("n4").orElseThrow().damped());
        assertTrue(shards.faults.isEmpty(), shards.faults::toString);
        shards.awaitSettled(Duration.ZERO);
    }

    /** The smaller side has few members to confirm a suspicion, so its verdicts take longer. */
    @Seeded(4)
    void eachSideOfASplitHoldsAllPartitionsWithinAMinute(long seed) {
        start(5, seed);
        pool.isolate(3, 4).await(() -> heldBy(0, 1, 2) == Shards.COUNT && heldBy(3, 4) == Shards.COUNT, ofMinutes(1));
    }

    @Seeded(4)
    void oneHolderRemainsWithinFiveSecondsOfTheEndOfASplit(long seed) {
        start(5, seed);
        pool.isolate(3, 4).run(ofMinutes(2));
        assertEquals(2 * Shards.COUNT, heldBy(0, 1, 2, 3, 4));
        pool.heal();
        shards.awaitSettled(ofSeconds(5));
    }

    @Seeded(4)
    void leaveHandsOverWithin14SecondsOfACutLink(long seed) {
        start(3, seed);
        pool.cutLink(1, 2);
        assertLeaveHandsOver(ofSeconds(14));
    }

    @Seeded(4)
    void leaveHandsOverWithinFourSecondsOfDroppedIdleConnections(long seed) {
        start(3, seed);
        pool.dropConnections(1);
        assertLeaveHandsOver(ofSeconds(4));
    }

    @Seeded(4)
    void ownerWithoutAHandoffIsNamedAfter15To25Seconds(long seed) {
        shards = new Shards(SimulatedClusters.of(3).seed(seed)).begin(2);
        pool = shards.clusters.run(ofMillis(seed * 3700 % 15_000));
        pool.cluster(2).seeds(Seeds.of("n0"));
        pool.run(ofSeconds(15));
        assertEquals(List.of(), shards.maps.get(0).warnings());
        pool.await(
                () -> shards.maps.values().stream()
                        .allMatch(map -> map.warnings().toString().contains("n2")),
                ofSeconds(10));
    }

    private void assertLeaveHandsOver(Duration within) {
        shards.maps.remove(1);
        var _ = pool.cluster(1).leave();
        shards.assertSettlesWithoutFaults(within);
    }

    private int heldBy(int... nodes) {
        return IntStream.of(nodes).map(node -> shards.held.get(node).size()).sum();
    }
}
