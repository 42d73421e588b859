package dev.hearsay.node.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.core.Reach;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Programs hear that their node is alone, and that it has found the others again. */
class AloneClusterTest implements OneSeed {
    @Test
    @SuppressWarnings("ReferenceEquality")
    void who_is_cut_off_hears_it_within_ten_seconds_and_nobody_else_does() {
        SimulatedClusters clusters =
                SimulatedClusters.of(12).seed(seed()).together().start();
        clusters.run(Duration.ofSeconds(20));
        Cluster lonely = clusters.cluster(3);
        List<Reach> heard = new ArrayList<>();
        List<Reach> heardByOthers = new ArrayList<>();
        for (Cluster cluster : clusters.clusters()) {
            List<Reach> here = cluster == lonely ? heard : heardByOthers;
            cluster.onReach(here::add);
        }
        clusters.isolate(3);
        clusters.await(() -> heard.equals(List.of(Reach.ALONE)), Duration.ofSeconds(10));
        clusters.run(Duration.ofSeconds(1));
        assertEquals("alone", lonely.stats().get("hearsay.reach"));
        assertEquals("0", lonely.stats().get("hearsay.reached"));
        assertTrue(lonely.stats().get("hearsay.reach_advice").startsWith("no other member answers"));

        clusters.heal();
        clusters.await(() -> heard.equals(List.of(Reach.ALONE, Reach.REACHED)), Duration.ofMinutes(1));
        clusters.awaitAgreement(Duration.ofMinutes(5));
        assertEquals(List.of(), heardByOthers);
    }
}
