package dev.hearsay.node.shutdown;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.MemberEvent.Kind;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.QueryResult;
import dev.hearsay.core.Config;
import dev.hearsay.core.HeartbeatConfig;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** A node that says that it stops and will be back within a minute. */
class RestartAnnouncedTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration SOON = Duration.ofSeconds(10);

    /** What the others have heard of the node since it began to stop. */
    private final Set<Kind> heard = EnumSet.noneOf(Kind.class);

    @Seeded(50)
    void nobody_uses_it_at_once_and_nobody_has_called_it_failed_when_it_is_back(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(8).seed(seed).start();
        stop(clusters);
        clusters.await(
                () -> all(clusters, n0 -> n0.status() == Status.LEAVING && n0.restarting()), Duration.ofSeconds(1));

        clusters.run(Duration.ofSeconds(50));
        clusters.await(clusters.restart(0).join("n3"), SOON);
        clusters.await(() -> all(clusters, n0 -> n0.status() == Status.ALIVE && !n0.restarting()), SOON);
        clusters.run(MINUTE);

        assertEquals(EnumSet.of(Kind.UPDATED), heard);
    }

    @Seeded(50)
    void whoever_does_not_come_back_has_failed_when_the_time_is_over_and_no_sooner(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(8).seed(seed).start();
        assertFailsAfterAMinute(clusters, SOON);
    }

    @Seeded(10)
    void nor_where_heartbeats_are_counted(long seed) {
        HeartbeatConfig counted = HeartbeatConfig.DEFAULTS.withDetector(HeartbeatConfig.Detector.HEARTBEAT);
        Config config = Config.lan().toBuilder().heartbeats(counted).build();
        assertFailsAfterAMinute(
                SimulatedClusters.of(8).seed(seed).config(config).start(), Duration.ofSeconds(30));
    }

    private void assertFailsAfterAMinute(SimulatedClusters clusters, Duration within) {
        stop(clusters);
        clusters.run(Duration.ofSeconds(58));
        assertEquals(EnumSet.of(Kind.UPDATED), heard);
        clusters.await(() -> all(clusters, n0 -> n0.status() == Status.FAILED && !n0.restarting()), within);
    }

    /** Whether all others see the node like that. */
    private static boolean all(SimulatedClusters clusters, Predicate<ClusterMember> view) {
        return clusters.clusters().stream()
                .skip(1)
                .allMatch(cluster -> view.test(cluster.member("n0").orElseThrow()));
    }

    @Seeded(10)
    @SuppressWarnings("FutureReturnValueIgnored") // What comes of the answers is seen in the result.
    void a_query_does_not_wait_for_it(long seed) {
        SimulatedClusters clusters = SimulatedClusters.of(8).seed(seed).start();
        clusters.joinAll(SOON);
        for (int i = 1; i < clusters.size(); i++) {
            clusters.cluster(i).onQuery("load", query -> query.respond(new byte[] {1}));
        }
        CompletableFuture<QueryResult> asked = ask(clusters);
        clusters.run(Duration.ofSeconds(1));
        assertFalse(asked.isDone(), "it waits for n0");
        stop(clusters);
        assertEquals(Set.of(), clusters.await(asked, SOON).silent());
        assertEquals(Set.of(), clusters.await(ask(clusters), SOON).silent());
    }

    private static CompletableFuture<QueryResult> ask(SimulatedClusters clusters) {
        return clusters.cluster(1).query(QueryRequest.named("load").withTimeout(Duration.ofMinutes(10)));
    }

    /** All know each other, then the first one says that it will be back, and ends. */
    private void stop(SimulatedClusters clusters) {
        clusters.joinAll(SOON);
        clusters.clusters().stream()
                .skip(1)
                .forEach(cluster -> cluster.listen(event -> {
                    if (event.member().name().equals("n0")) {
                        heard.add(event.kind());
                    }
                }));
        clusters.await(clusters.cluster(0).announceRestart(MINUTE), SOON);
        clusters.cluster(0).close();
    }
}
