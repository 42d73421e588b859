package dev.hearsay.node.partition;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.sim.cluster.SimulatedClusters;
import org.junit.jupiter.api.Test;

/** What the handover sends when members arrive. */
class NewcomerCostTest {
    private static final String REQUESTS = "hearsay.requests_out";
    private static final String BYTES = "hearsay.link_bytes_out";

    @Test
    void newcomersInQuickSuccessionCostAboutOneRequestForEachMember() {
        int old = 40;
        int all = 52;
        Shards shards = new Shards(SimulatedClusters.of(all).seed(1)).begin(old);
        long before = sum(shards, REQUESTS);
        for (int node = old; node < all; node++) {
            int newcomer = node;
            Cluster member = shards.clusters.cluster(node);
            member.seeds(Seeds.of("n0"));
            var unused = member.ready().thenRun(() -> shards.start(newcomer));
            shards.clusters.run(ofMillis(8));
        }
        shards.clusters.run(ofSeconds(10));
        shards.assertSettlesWithoutFaults(ofSeconds(1));
        long each = (sum(shards, REQUESTS) - before) / (all - old);
        assertTrue(each <= all * 5 / 4, each + " requests for each newcomer");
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
    private static long costOfNewcomer(int replicas, String figure) {
        Shards shards = new Shards(SimulatedClusters.of(9).seed(1)).begin(8);
        long before = sum(shards, figure);
        shards.clusters
                .await(shards.clusters.cluster(8).join("n0"), Shards.LONG)
                .orThrow();
        shards.start(8, settings -> settings.replicas(replicas));
        shards.clusters.run(ofSeconds(10));
        shards.assertSettlesWithoutFaults(ofSeconds(1));
        return sum(shards, figure) - before;
    }

    private static long sum(Shards shards, String figure) {
        return shards.clusters.clusters().stream()
                .mapToLong(member -> Long.parseLong(member.stats().getOrDefault(figure, "0")))
                .sum();
    }
}
