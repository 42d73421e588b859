package dev.hearsay.node.arrival;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.node.presence.SilentMembers;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Machine 3 is the new pod of a rollout with {@code majority}. DNS lists all four pods, and a second name the ready ones. */
class CorrectedRolloutTest {
    private static final String SEED = "ready=orders-ready/orders";

    private SimulatedClusters clusters;
    private List<Integer> readyPods = List.of();

    @Seeded(3)
    void correctedPodIsReadyBesideBrokenOnes(long seed) {
        refuseAtOldPods(SimulatedClusters.of(4).seed(seed));
        CompletableFuture<Void> ready = start(3, SEED);
        clusters.run(ofSeconds(55));
        assertFalse(ready.isDone());
        assertTrue(clusters.cluster(3).lifecycle().reason().contains("DNS lists no ready member"));
        clusters.await(ready, ofSeconds(15));

        clusters.restart(2);
        clusters.await(start(2, SEED), ofSeconds(3));
    }

    /** To the new pod, a firewall that rejects looks like these machines without a process. */
    @Seeded
    void refusalsDoNotCountWhileAnyPodIsReady(long seed) {
        refuseAtOldPods(SimulatedClusters.of(4).seed(seed));
        readyPods = List.of(0);
        assertWaits(start(3, SEED));
    }

    @Seeded
    void readyPodThatDnsListsLateEndsTheCount(long seed) {
        refuseAtOldPods(SimulatedClusters.of(4).seed(seed));
        clusters.after(ofSeconds(45), () -> readyPods = List.of(0));
        assertWaits(start(3, SEED));
    }

    @Seeded
    void silenceNeverCounts(long seed) {
        begin(SimulatedClusters.of(4).seed(seed)).isolate(3);
        assertWaits(start(3, SEED));
    }

    /** Kubernetes calls a pod unready if its node is cut off. */
    @Seeded(3)
    void newPodWaitsForASilentOneAndGetsItsData(long seed) {
        CompletableFuture<Void> ready =
                waitBesideSilentPod(SimulatedClusters.of(4).seed(seed));
        clusters.heal();
        clusters.await(ready, ofMinutes(2));
        assertEquals("v", clusters.cluster(3).state().map("m", Codec.TEXT).get("k"));
    }

    @Seeded(3)
    void deletingTheSilentPodEndsTheWait(long seed) {
        CompletableFuture<Void> ready =
                waitBesideSilentPod(SimulatedClusters.of(4).seed(seed));
        clusters.dns(name -> name.equals("orders") ? List.of(1, 2, 3) : readyPods);
        clusters.await(ready, ofMinutes(2));
    }

    @Seeded
    void podWithAStateFileThatStartsLateBringsItsData(long seed) {
        begin(SimulatedClusters.of(4).seed(seed).durable(node -> node == 0))
                .crash(1)
                .crash(2);
        clusters.await(clusters.cluster(0).state().map("m", Codec.TEXT).put("k", "v"), ofSeconds(10));
        clusters.crash(0);
        clusters.await(start(3, SEED), ofSeconds(90));
        assertNull(clusters.cluster(3).state().map("m", Codec.TEXT).get("k"));

        clusters.restart(0);
        clusters.await(start(0, SEED), ofSeconds(10));
        clusters.run(ofSeconds(10));
        assertEquals("v", clusters.cluster(3).state().map("m", Codec.TEXT).get("k"));
    }

    private CompletableFuture<Void> waitBesideSilentPod(SimulatedClustersBuilder builder) {
        begin(builder).crash(1).crash(2).isolate(0);
        clusters.await(clusters.cluster(0).state().map("m", Codec.TEXT).put("k", "v"), ofSeconds(10));
        CompletableFuture<Void> ready = start(3, SEED);
        assertWaits(ready);
        String reason = clusters.cluster(3).lifecycle().reason();
        assertTrue(
                reason.contains(
                        "data: " + clusters.address(0) + ". First " + SilentMembers.ifStopped("delete that pod")),
                reason);
        return ready;
    }

    @Seeded
    void failingDnsEndsTheCount(long seed) {
        refuseAtOldPods(SimulatedClusters.of(4).seed(seed));
        clusters.after(ofSeconds(30), () -> clusters.failLookups(3, true));
        assertWaits(start(3, SEED));
    }

    @Seeded
    void refusalsDoNotCountWithoutAReadyName(long seed) {
        refuseAtOldPods(SimulatedClusters.of(4).seed(seed));
        assertWaits(start(3, "orders"));
    }

    @Seeded
    void readyNameSpeaksOnlyForItsOwnSeed(long seed) {
        refuseAtOldPods(SimulatedClusters.of(4).seed(seed));
        clusters.dns(name -> name.equals("orders") ? List.of(3) : List.of());
        assertWaits(start(3, SEED, clusters.address(0), clusters.address(1)));
    }

    @Seeded
    void readyMemberReportsANameThatListsNobody(long seed) {
        clusters =
                SimulatedClusters.of(1).seed(seed).start().dns(name -> name.equals("orders") ? List.of(0) : readyPods);
        clusters.await(start(0, SEED), ofSeconds(10));
        clusters.run(ofMinutes(7));
        assertEquals("1", clusters.cluster(0).stats().get("hearsay.condition_ready_name_empty"));
        readyPods = List.of(0);
        clusters.run(ofMinutes(2));
        assertEquals("0", clusters.cluster(0).stats().get("hearsay.condition_ready_name_empty"));
    }

    @Seeded
    void malformedReadyNameIsRefused(long seed) {
        Cluster member = SimulatedClusters.of(1).seed(seed).start().cluster(0);
        for (String name : List.of("ready=orders", "ready=/orders", "ready=a:7946/orders", "ready=10.0.0.1/orders")) {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> member.seeds(Seeds.of(name)))
                    .getMessage()
                    .contains("write ready=NAME/SEED"));
        }
    }

    private SimulatedClusters begin(SimulatedClustersBuilder builder) {
        clusters = builder.bootstrapWaits().start();
        return clusters.dns(name -> name.equals("orders") ? List.of(0, 1, 2, 3) : readyPods);
    }

    private void refuseAtOldPods(SimulatedClustersBuilder builder) {
        begin(builder).crash(0).crash(1).crash(2);
    }

    private CompletableFuture<Void> start(int node, String... seeds) {
        Cluster member = clusters.cluster(node);
        member.lifecycle().bootstrap(Bootstrap.MAJORITY);
        member.seeds(Seeds.of(seeds));
        return member.ready();
    }

    private void assertWaits(CompletableFuture<Void> ready) {
        clusters.run(ofMinutes(10));
        assertFalse(ready.isDone());
    }
}
