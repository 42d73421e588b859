package dev.hearsay.node.topic;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.Codec;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/** The only subscriber is declared failed while a publish waits. That verdict confirms nothing. */
class FailedSubscriberTest {
    private static final Duration PATIENCE = ofSeconds(30);

    private final List<String> received = new ArrayList<>();

    @Seeded(10)
    void aJobThatAwaitsItsPublishReachesASubscriberThatReturns(long seed) {
        SimulatedClusters clusters =
                start(SimulatedClusters.of(3).seed(seed)).pause(1).run(ofSeconds(2));
        CompletableFuture<Void> published = publish(clusters);
        awaitVerdict(clusters);
        assertFalse(published.isDone());

        clusters.resume(1).await(published, PATIENCE);
        clusters.crash(0).run(PATIENCE);

        assertEquals(List.of("report"), received);
    }

    @Seeded(10)
    void onlyTheWaitingPublishTimesOutIfTheSubscriberStaysAway(long seed) {
        SimulatedClusters clusters = start(SimulatedClusters.of(3).seed(seed)).isolate(1);
        CompletableFuture<Void> published = publish(clusters);
        awaitVerdict(clusters);

        clusters.await(publish(clusters), Duration.ofMillis(10));
        clusters.run(ofSeconds(10));

        CompletionException failure = assertThrows(CompletionException.class, () -> published.getNow(null));
        assertInstanceOf(TimeoutException.class, failure.getCause());
    }

    @Seeded(10)
    void aPublishDoesNotWaitForAKilledSubscriber(long seed) {
        SimulatedClusters clusters = start(SimulatedClusters.of(3).seed(seed)).crash(1);
        CompletableFuture<Void> published = publish(clusters);
        awaitVerdict(clusters);

        assertTrue(published.isDone() && !published.isCompletedExceptionally());
    }

    private SimulatedClusters start(SimulatedClustersBuilder builder) {
        SimulatedClusters clusters = builder.together().start();
        clusters.cluster(1).topic("news", Codec.TEXT).subscribe(message -> received.add(message.payload()));
        return clusters.run(ofSeconds(5));
    }

    private static CompletableFuture<Void> publish(SimulatedClusters clusters) {
        return clusters.cluster(0).topic("news", Codec.TEXT).publish("report");
    }

    private static void awaitVerdict(SimulatedClusters clusters) {
        clusters.await(() -> clusters.cluster(0).member("n1").orElseThrow().status() == Status.FAILED, PATIENCE);
        clusters.run(Duration.ofMillis(100));
    }
}
