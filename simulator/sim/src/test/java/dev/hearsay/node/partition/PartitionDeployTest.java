package dev.hearsay.node.partition;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.cluster.Operator;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** What a deploy does to partitions. Each state names its partition. */
@Tag("slow")
class PartitionDeployTest {
    private static final int COUNT = 128;

    private final Map<Integer, Integer> holders = new HashMap<>();
    private final Map<Integer, Partitions> maps = new HashMap<>();
    private SimulatedClusters clusters;
    private int begunEmpty;
    private int unreadableAt = -1;
    private int unwritableAt = -1;

    @Seeded
    void aDeployOfFortyLosesNoStateWithFiveSecondsForEachLeave(long seed) {
        begin(SimulatedClusters.of(80).seed(seed), 40).deploy(ofMillis(300), ofSeconds(5), Operator.Stop.LEAVE);
        assertAllHeld();
        assertTrue(holders.values().stream().allMatch(node -> node >= 40));
    }

    @Seeded(10)
    void aPausedBystanderDelaysOnlyItsOwnMoves(long seed) {
        begin(SimulatedClusters.of(6).seed(seed), 6);
        CompletableFuture<Void> left = clusters.pause(1).cluster(5).leave();
        clusters.run(ofMillis(500));
        for (int partition = 0; partition < COUNT; partition++) {
            String owner = maps.get(0).map().ownersOf(partition).get(0);
            assertTrue(owner.equals("n1") || owner.equals("n" + holders.get(partition)), "partition " + partition);
        }
        clusters.run(ofMillis(2500)).resume(1).await(left, ofSeconds(10));
        assertAllHeld();
    }

    @Seeded(2)
    void aCanaryThatCannotReadStatesPassesThemOnAtTheRollback(long seed) {
        startCanary(SimulatedClusters.of(2).seed(seed));
        assertEquals("1", clusters.cluster(1).stats().get("hearsay.condition_acquire_failing"));
        CompletableFuture<Void> left = clusters.cluster(1).leave();
        runPastCodecFailures();
        clusters.await(left, ofSeconds(7));
        assertAllHeld();
    }

    @Seeded
    void requestsFailUntilARepeatedOnAcquireSucceeds(long seed) {
        startCanary(SimulatedClusters.of(2).seed(seed));
        String key = IntStream.range(0, 100)
                .mapToObj(String::valueOf)
                .filter(maps.get(1)::isMine)
                .findFirst()
                .orElseThrow();
        CompletableFuture<byte[]> refused = maps.get(0).request(key, "echo", new byte[1]);
        runPastCodecFailures();
        assertTrue(refused.isCompletedExceptionally());
        unreadableAt = -1;
        clusters.run(ofSeconds(10)).await(maps.get(0).request(key, "echo", new byte[1]), ofSeconds(1));
        assertAllHeld();
    }

    @Seeded
    void aFailedOnReleaseIsCounted(long seed) {
        unwritableAt = 0;
        begin(SimulatedClusters.of(2).seed(seed), 1).scaleTo(2, Operator.Stop.LEAVE);
        runPastCodecFailures();
        assertTrue(begunEmpty > 0);
        assertEquals(begunEmpty, discarded());
        assertEquals("1", clusters.cluster(0).stats().get("hearsay.condition_release_failed"));
    }

    private void startCanary(SimulatedClustersBuilder builder) {
        unreadableAt = 1;
        begin(builder, 1).scaleTo(2, Operator.Stop.LEAVE);
        runPastCodecFailures();
    }

    /** The fixture reports each failure of the application, and can then go on. */
    private void runPastCodecFailures() {
        Duration end = clusters.now().plusSeconds(3);
        while (clusters.now().compareTo(end) < 0) {
            try {
                clusters.run(ofMillis(100));
            } catch (InvariantViolation reported) {
                assertTrue(reported.getMessage().contains("broken codec"), reported::getMessage);
            }
        }
    }

    private Operator begin(SimulatedClustersBuilder builder, int running) {
        clusters = builder.seeds(0).start();
        Operator operator = new Operator(clusters, this::start).scaleTo(running, Operator.Stop.KILL);
        clusters.awaitAgreement(ofMinutes(1));
        IntStream.range(0, running).forEach(this::start);
        clusters.await(() -> holders.size() == COUNT, ofMinutes(1));
        begunEmpty = 0;
        return operator;
    }

    private void start(int node) {
        maps.put(
                node,
                clusters.cluster(node)
                        .partitions()
                        .amongAll()
                        .onConflictKeepOlder()
                        .count(COUNT)
                        .leaveTimeout(ofSeconds(5))
                        .onAcquire(Codec.TEXT, (partition, state) -> {
                            assertNull(holders.put(partition, node), "a second holder");
                            failIf(node == unreadableAt);
                            state.ifPresentOrElse(text -> assertEquals("of " + partition, text), () -> begunEmpty++);
                        })
                        .onRelease(Codec.TEXT, partition -> {
                            holders.remove(partition);
                            failIf(node == unwritableAt);
                            return node == unreadableAt ? "nothing" : "of " + partition;
                        })
                        .onRequest("echo", request -> request.payload())
                        .build());
    }

    private static void failIf(boolean broken) {
        if (broken) {
            throw new IllegalArgumentException("broken codec");
        }
    }

    private void assertAllHeld() {
        clusters.run(ofSeconds(1));
        assertEquals(List.of(COUNT, 0, 0), List.of(holders.size(), begunEmpty, discarded()), "held, lost, discarded");
    }

    private int discarded() {
        return clusters.clusters().stream()
                .mapToInt(
                        node -> Integer.parseInt(node.stats().getOrDefault("hearsay.partition_states_discarded", "0")))
                .sum();
    }
}
