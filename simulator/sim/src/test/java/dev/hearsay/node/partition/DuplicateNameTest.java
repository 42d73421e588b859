package dev.hearsay.node.partition;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Seeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;

/** A second process has the name of a member that holds partitions. */
class DuplicateNameTest {
    @Seeded
    void newcomerThatListsTheDuplicateLeavesThePartitionsWithTheNamesHolder(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(4).seed(seed)).begin(2);
        SimulatedClusters clusters = shards.clusters;
        clusters.crash(2).restartAs(2, 1).seeds(Seeds.of("n0"));
        shards.start(2);
        clusters.run(ofSeconds(5));
        assertTrue(clusters.cluster(2).lifecycle().reason().contains("name is taken"));

        // The newcomer meets the duplicate first, and cannot ask the name's holder.
        clusters.cutLink(1, 3).await(clusters.cluster(3).join("n2"), Shards.LONG);
        clusters.cluster(3).seeds(Seeds.of("n0"));
        shards.start(3);
        clusters.run(ofSeconds(10));

        assertEquals(List.of(), shards.faults);
    }
}
