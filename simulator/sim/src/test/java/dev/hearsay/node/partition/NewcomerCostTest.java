package dev.hearsay.node.partition;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the handoff sends when members arrive. */
class NewcomerCostTest implements OneSeed {
    private static final int COUNT = 128;
    private static final String REQUESTS = "hearsay.requests_out";
    private static final String BYTES = "hearsay.link_bytes_out";

    @Test
    void newcomersInQuickSuccessionCostAboutOneRequestForEachMember() {
        int old = 40;
        int all = 52;
        SimulatedClusters pool = SimulatedClusters.of(all).seed(seed()).start();
        Set<Integer> held = new TreeSet<>();
        IntStream.range(0, old).forEach(node -> start(pool, node, held));
        pool.run(ofSeconds(10));
        long before = sum(pool, REQUESTS);
        IntStream.range(old, all).forEach(node -> start(pool, node, held));
        pool.run(ofSeconds(10));
        assertEquals(COUNT, held.size());
        long each = (sum(pool, REQUESTS) - before) / (all - old);
        assertTrue(each <= all * 3 / 2, each + " requests for each newcomer");
    }

    /** Members start faster than their maps follow. */
    private static void start(SimulatedClusters pool, int node, Set<Integer> held) {
        Cluster member = pool.cluster(node);
        member.seeds(Seeds.of("n0"));
        var _ = member.ready()
                .thenRun(() -> member.partitions()
                        .amongAll()
                        .onConflictKeepOlder()
                        .count(COUNT)
                        .onAcquire((partition, state) -> assertTrue(held.add(partition)))
                        .onRelease(partition -> {
                            held.remove(partition);
                            return new byte[1];
                        })
                        .build());
        pool.run(ofMillis(8));
    }

    @Test
    void peersWithAnotherMapAreNotAskedAgain() {
        assertEquals(costOfNewcomer(1, REQUESTS), costOfNewcomer(2, REQUESTS));
    }

    @Test
    void peersWithAnotherMapDoNotListTheMembersThatBothMapsHave() {
        assertEquals(costOfNewcomer(1, BYTES), costOfNewcomer(2, BYTES));
    }

    /** A newcomer with two replicas has the same owners as the others, but its map has another version, as in a deploy. */
    private long costOfNewcomer(int replicas, String figure) {
        Shards shards = new Shards(SimulatedClusters.of(9).seed(seed())).begin(8);
        long before = sum(shards.clusters, figure);
        shards.clusters
                .await(shards.clusters.cluster(8).join("n0"), Shards.LONG)
                .orThrow();
        shards.start(8, settings -> settings.replicas(replicas).load(1.25));
        shards.clusters.run(ofSeconds(10));
        shards.assertSettlesWithoutFaults(ofSeconds(1));
        return sum(shards.clusters, figure) - before;
    }

    private static long sum(SimulatedClusters pool, String figure) {
        return pool.clusters().stream()
                .mapToLong(member -> Long.parseLong(member.stats().getOrDefault(figure, "0")))
                .sum();
    }
}
