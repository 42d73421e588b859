package dev.hearsay.node.partition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.partition.PartitionChange;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;

/** The state of a partition is a token that each release replaces, so a lost or stale state shows. */
@Tag("slow")
class PartitionsTest {
    private static final Duration LONG = Duration.ofMinutes(20);
    private static final Map<String, String> ORDERS = Map.of("role", "orders");

    private final Map<Integer, Partitions> maps = new TreeMap<>();
    private final Map<Integer, Set<Integer>> held = new TreeMap<>();
    private final Map<Integer, String> tokens = new TreeMap<>();
    private SimulatedClusters clusters;
    private int count = 24;
    private int releases;

    /** Off while members may count as failed. */
    private boolean exclusive = true;

    @Seeded(50)
    void afterLossSplitsAndFlappingThereIsOneMapAndOneHolder(long seed) {
        begin(SimulatedClusters.of(5).seed(seed).loss(0.05).together(), 5);
        PartitionMap first = maps.get(0).map();
        exclusive = false;
        Random random = new Random(seed);
        for (int fault = 0; fault < 5; fault++) {
            int node = random.nextInt(5);
            Duration time = Duration.ofMillis(random.nextInt(25_000));
            switch (random.nextInt(3)) {
                case 0 -> clusters.isolate(node, (node + 1) % 5).run(time).heal();
                case 1 -> flap(node, time.dividedBy(2));
                default -> {
                    clusters.crash(node).run(time).restart(node);
                    start(node);
                    var _ = clusters.cluster(node).join("n" + (node + 1) % 5, "n" + (node + 3) % 5);
                }
            }
            clusters.run(Duration.ofMillis(random.nextInt(3000)));
        }
        clusters.loss(0);
        awaitSettled(5);
        assertEquals(first, maps.get(0).map());
    }

    @Seeded(3)
    void aMemberWithAnotherMapDoesNotStopATakeover(long seed) {
        begin(SimulatedClusters.of(4).seed(seed).together(), 4);
        exclusive = false;
        // Another filter gives n2 a lastingly different map, as flap damping can.
        maps.get(2).close();
        clusters.cluster(2)
                .partitions()
                .among("role", "^none$")
                .count(count)
                .onAcquire((partition, state) -> {})
                .build();
        List<Integer> before = maps.get(0).mine();
        clusters.crash(3).run(Duration.ofMinutes(1));
        assertNotEquals(before, maps.get(0).mine());
        assertTrue(held.get(0).containsAll(maps.get(0).mine()));
    }

    private void flap(int node, Duration time) {
        for (int i = 0; i < 3; i++) {
            clusters.pause(node).run(time).resume(node).run(Duration.ofSeconds(1));
        }
    }

    @Seeded(50)
    void overlappingJoinsAndLeavesLoseNoStateAndNeverHaveTwoHolders(long seed) {
        begin(SimulatedClusters.of(8).seed(seed).loss(0.05), 4);
        Random random = new Random(seed);
        List<CompletableFuture<Void>> steps = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            int joiner = 4 + i;
            Cluster old = clusters.cluster(i);
            steps.add(clusters.cluster(joiner).join("n" + (i < 2 ? 0 : 1)).thenRun(() -> start(joiner)));
            if (i > 0) {
                maps.remove(i);
                steps.add(i == 1 ? old.tags(Map.of()) : old.leave().thenRun(old::close));
            }
            clusters.run(Duration.ofNanos(1000L << random.nextInt(19)));
        }
        steps.forEach(step -> clusters.await(step, LONG));
        awaitSettled(5);
    }

    @Seeded
    void aRollingReplacementInALargePoolLosesNoState(long seed) {
        count = 1024;
        begin(SimulatedClusters.of(60).seed(seed).loss(0.01), 50);
        for (int old = 1; old <= 10; old++) {
            clusters.await(clusters.cluster(49 + old).join("n0"), LONG).orThrow();
            start(49 + old);
            maps.remove(old);
            clusters.await(clusters.cluster(old).leave(), LONG);
            clusters.cluster(old).close();
        }
        awaitSettled(50);
    }

    @Seeded(3)
    void aSuspectKeepsItsPartitions(long seed) {
        begin(SimulatedClusters.of(4).seed(seed).together(), 4);
        clusters.pause(3)
                .await(
                        () -> clusters.cluster(0).member("n3").orElseThrow().status() == ClusterMember.Status.SUSPECT,
                        LONG);
        clusters.run(Duration.ofMillis(100));
        assertEquals(4, maps.get(0).map().members().size());
        assertEquals(0, releases);
    }

    @Seeded(5)
    void aNodeThatStartedAloneGetsTheStateOfTheCluster(long seed) {
        begin(SimulatedClusters.of(2).seed(seed), 1);
        clusters.run(Duration.ofSeconds(10));
        Map<Integer, String> states = new TreeMap<>();
        Partitions late = orders(1)
                .onConflictKeepOlder()
                .onAcquire((partition, state) -> states.put(partition, new String(state, UTF_8)))
                .onRelease(partition -> states.remove(partition).getBytes(UTF_8))
                .build();
        clusters.await(() -> states.size() == count, LONG);
        clusters.joinAll(LONG).run(Duration.ofSeconds(5));
        assertEquals(late.mine(), List.copyOf(states.keySet()));
        tokens.keySet().retainAll(late.mine());
        assertEquals(tokens, states);
    }

    @Seeded
    void aLeaverWorksOnUntilItsTimeIsUpIfNobodyTakesOver(long seed) {
        begin(SimulatedClusters.of(2).seed(seed), 1);
        clusters.joinAll(LONG);
        orders(1)
                .count(count + 1)
                .onAcquire((partition, state) -> assertEquals(Set.of(), held.get(0)))
                .build();
        CompletableFuture<Void> left = clusters.cluster(0).leave();
        clusters.run(Duration.ofSeconds(19));
        assertEquals(count, held.get(0).size());
        clusters.await(left, Duration.ofSeconds(10));
        assertEquals(Set.of(), held.get(0));
    }

    @Seeded(5)
    void allCanLeaveAtOnce(long seed) {
        begin(SimulatedClusters.of(3).seed(seed).together(), 3);
        List<CompletableFuture<Void>> left = maps.keySet().stream()
                .map(node -> clusters.cluster(node).leave())
                .toList();
        left.forEach(leave -> clusters.await(leave, Duration.ofSeconds(10)));
        assertTrue(held.values().stream().allMatch(Set::isEmpty));
    }

    @Seeded
    void closingReleasesThePartitionsAndTheName(long seed) {
        begin(SimulatedClusters.of(2).seed(seed), 1);
        Partitions.Builder second = orders(0).onAcquire((partition, state) -> {});
        assertTrue(assertThrows(IllegalStateException.class, second::build)
                .toString()
                .contains("its own name"));
        maps.get(0).close();
        assertTrue(second.build().isMine("key"));
        clusters.await(() -> releases == count, LONG);
    }

    private void begin(SimulatedClustersBuilder builder, int nodes) {
        clusters = builder.tags(node -> ORDERS).start();
        for (int node = 0; node < nodes; node++) {
            if (node > 0) {
                clusters.await(clusters.cluster(node).join("n0"), LONG).orThrow();
            }
            start(node);
        }
        awaitSettled(nodes);
    }

    private Partitions.Builder orders(int node) {
        return clusters.cluster(node).partitions().among("role", "^orders$").count(count);
    }

    private void start(int node) {
        Set<Integer> mine = new TreeSet<>();
        held.put(node, mine);
        Partitions partitions = orders(node)
                .onConflictKeepOlder()
                .onAcquire((partition, state) -> {
                    if (exclusive) {
                        assertFalse(held.values().stream().anyMatch(other -> other.contains(partition)), "two holders");
                        assertEquals(tokens.getOrDefault(partition, ""), new String(state, UTF_8));
                    }
                    assertTrue(mine.add(partition), "acquired twice");
                })
                .onRelease(partition -> {
                    assertTrue(mine.remove(partition), "released twice");
                    tokens.put(partition, "token " + ++releases);
                    return tokens.get(partition).getBytes(UTF_8);
                })
                .build();
        AtomicReference<PartitionMap> last = new AtomicReference<>(((LivePartitions) partitions).current());
        partitions.listen(change -> {
            assertEquals(last.getAndSet(change.after()), change.before());
            assertLeastMovement(change);
        });
        maps.put(node, partitions);
    }

    private static void assertLeastMovement(PartitionChange change) {
        if (change.before().members().isEmpty() || change.after().members().isEmpty()) {
            return;
        }
        for (int partition : change.moved()) {
            String from = change.before().ownersOf(partition).get(0);
            String to = change.after().ownersOf(partition).get(0);
            assertTrue(absentOrFull(change.after(), from) || absentOrFull(change.before(), to), from + " to " + to);
        }
    }

    private static boolean absentOrFull(PartitionMap map, String member) {
        return !map.members().contains(member)
                || map.ownedBy(member).size()
                        == (int) (1.25 * map.count() / map.members().size());
    }

    private void awaitSettled(int members) {
        // await would compare the maps after every packet.
        for (int second = 0; !settled(members); second++) {
            assertTrue(second < LONG.toSeconds(), () -> "maps or holders differ: " + held);
            clusters.run(Duration.ofSeconds(1));
        }
    }

    private boolean settled(int members) {
        if (maps.keySet().stream()
                .anyMatch(node -> clusters.cluster(node).lifecycle().phase().arriving())) {
            return false;
        }
        PartitionMap map = maps.values().iterator().next().map();
        return map.members().size() == members
                && maps.values().stream().allMatch(other -> other.map().version() == map.version())
                && held.keySet().stream()
                        .allMatch(node -> map.ownedBy("n" + node).equals(List.copyOf(held.get(node))));
    }
}
