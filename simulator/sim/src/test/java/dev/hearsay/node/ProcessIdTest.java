package dev.hearsay.node;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.wire.Tags;
import java.util.List;
import java.util.Map;

/** Members tell a restart from other changes by the id that a process announces. */
class ProcessIdTest {
    private static ClusterMember seen(SimulatedClusters clusters) {
        return clusters.run(ofSeconds(3)).cluster(0).member("n1").orElseThrow();
    }

    @Seeded(3)
    void onlyARestartMakesAnotherProcess(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed).together().start();
        ClusterMember first = seen(clusters);
        for (int i = 0; i < 10; i++) {
            clusters.await(clusters.cluster(1).tag("load", "" + i), ofSeconds(5));
        }
        clusters.pause(1).run(ofSeconds(20)).resume(1);
        assertEquals(ClusterMember.Status.ALIVE, seen(clusters).status());
        assertTrue(seen(clusters).isSameProcess(first));

        clusters.await(clusters.crash(1).restart(1).join("n0"), ofSeconds(5));
        assertFalse(seen(clusters).isSameProcess(first));
    }

    @Seeded
    void theIdStaysBesideTheLongestTagsAndTheAnnouncementOfARestart(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(2).seed(seed).together().start();
        Cluster node = clusters.cluster(1);
        clusters.await(node.services().register(Service.of("web", 80)), ofSeconds(5));
        ClusterMember first = seen(clusters);
        int longest = 300 + 487 - (int) Tags.encodedSize(Map.of("a", "x".repeat(300)));

        clusters.await(node.tag("a", "x".repeat(longest)), ofSeconds(5));
        assertTrue(seen(clusters).isSameProcess(first));
        assertEquals(1, clusters.cluster(0).services().instances("web").size());

        clusters.await(node.announceRestart(ofSeconds(60)), ofSeconds(10));
        assertTrue(seen(clusters).restarting());
        assertTrue(seen(clusters).isSameProcess(first));
    }

    @Seeded(3)
    void aNewProcessIsNeverListedWithTheServicesOfTheOldOne(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed).together().start();
        clusters.await(clusters.cluster(1).services().register(Service.of("web", 80)), ofSeconds(5));
        ClusterMember first = seen(clusters);
        var _ = clusters.crash(1).restart(1).join("n0");
        clusters.await(() -> !clusters.cluster(0).member("n1").orElseThrow().isSameProcess(first), ofSeconds(5));
        assertEquals(List.of(), clusters.cluster(0).services().instances("web"));
    }
}
