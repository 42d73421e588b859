package dev.hearsay.node.topic;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.Codec;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/** A publish waits behind 8 MB of earlier messages, which the only other subscriber has to fetch first. */
class TopicCatchUpTest {
    private static final Duration PATIENCE = ofSeconds(30);
    private static final int PUBLISHER = 0;
    private static final int SUBSCRIBER = 1;
    private static final int PARTITIONS = 16;
    private static final RequestType<String, String> REPORT = RequestType.of("report", Codec.TEXT, Codec.TEXT);

    /** Bytes a second, at which those messages take 16 s and 64 s. */
    private static final int SLOW = 500_000;

    private static final int VERY_SLOW = 125_000;

    private final List<String> received = new ArrayList<>();

    @Seeded(10)
    void thePublishSucceedsWhenANewSubscriberHasTheHistory(long seed) {
        assertSucceedsAfterTheTimeout(roll(SimulatedClusters.of(3).seed(seed), SLOW));
    }

    @Seeded(10)
    void thePublishSucceedsWhenAReturningSubscriberHasWhatItMissed(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(3).seed(seed).together().start();
        subscribe(clusters);
        clusters.run(ofSeconds(5)).pause(SUBSCRIBER).run(ofSeconds(30));
        publishFourMegabytes(clusters);
        publishFourMegabytes(clusters);

        clusters.network(Network.lan().withBandwidth(SLOW)).resume(SUBSCRIBER);
        clusters.await(
                () -> clusters.cluster(PUBLISHER).member("n1").orElseThrow().status() == Status.ALIVE, PATIENCE);

        assertSucceedsAfterTheTimeout(clusters.run(ofSeconds(1)));
    }

    @Seeded(10)
    void thePublishTimesOutWhenTheTransferHasStalledForTheTimeout(long seed) {
        SimulatedClusters clusters = roll(SimulatedClusters.of(3).seed(seed), SLOW);
        CompletableFuture<Void> published = publish(clusters);

        clusters.run(ofSeconds(5)).pause(SUBSCRIBER).run(ofSeconds(11));

        assertTimedOut(published);
    }

    @Seeded(10)
    void thePublishWaitsAtMostThirtySecondsLonger(long seed) {
        SimulatedClusters clusters = roll(SimulatedClusters.of(3).seed(seed), VERY_SLOW);
        CompletableFuture<Void> published = publish(clusters);
        clusters.run(ofSeconds(39));
        assertFalse(published.isDone());

        clusters.run(ofSeconds(2));

        assertTimedOut(published);
    }

    @Seeded(10)
    void aShutdownWaitsNoLongerThanTheTimeout(long seed) {
        SimulatedClusters clusters = roll(SimulatedClusters.of(3).seed(seed), VERY_SLOW);
        CompletableFuture<Void> published = publish(clusters);

        clusters.await(clusters.terminate(PUBLISHER), ofSeconds(15));

        assertTimedOut(published);
    }

    @Seeded(5)
    void aHandlerThatAwaitsItsPublishDoesNotCostTheShutdownItsPartitions(long seed) {
        assertShutdownLosesNothing(SimulatedClusters.of(3).seed(seed), 1);
    }

    @Seeded(3)
    void twentyWaitsInARowDoNotCostTheShutdownItsPartitions(long seed) {
        assertShutdownLosesNothing(SimulatedClusters.of(3).seed(seed), 20);
    }

    private void assertShutdownLosesNothing(SimulatedClustersBuilder builder, int publishes) {
        SimulatedClusters clusters = roll(builder.callbackThreads(), VERY_SLOW);
        Partitions own = partitions(clusters, PUBLISHER);
        partitions(clusters, SUBSCRIBER);
        partitions(clusters, 2);
        clusters.run(ofSeconds(15));
        String key = IntStream.range(0, 1000)
                .mapToObj(Integer::toString)
                .filter(own::isMine)
                .findFirst()
                .orElseThrow();
        CompletableFuture<String> reply = own.request(key, REPORT, Integer.toString(publishes));
        clusters.run(ofSeconds(1));
        assertFalse(reply.isDone());

        ShutdownReport report = clusters.await(clusters.cluster(PUBLISHER).shutdown(), PATIENCE);

        assertFalse(report.lostData(), report.toString());
    }

    /** The handler waits as {@code join()} would, which ignores interrupts. */
    private static Partitions partitions(SimulatedClusters clusters, int member) {
        return clusters.cluster(member)
                .partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(PARTITIONS)
                .onRelease(Codec.TEXT, partition -> "state")
                .onRequest(REPORT, request -> {
                    for (int left = Integer.parseInt(request.payload()); left > 0; left--) {
                        CompletableFuture<Void> published = publish(clusters);
                        while (!published.isDone()) {
                            Thread.interrupted();
                            clusters.sleep(Duration.ofMillis(50));
                        }
                    }
                    return "done";
                })
                .build();
    }

    /** Leaves 4 MB of history from each of two processes of the publisher, and then restarts the subscriber. */
    private SimulatedClusters roll(SimulatedClustersBuilder builder, int bytesPerSecond) {
        SimulatedClusters clusters = builder.seeds(0, 1, 2).start();
        clusters.cluster(SUBSCRIBER).topic("news").subscribe(message -> {});
        publishFourMegabytes(clusters);
        clusters.await(clusters.terminate(PUBLISHER), PATIENCE);
        clusters.restart(PUBLISHER).topic("news").subscribe(message -> {});
        publishFourMegabytes(clusters);
        clusters.await(clusters.terminate(SUBSCRIBER), PATIENCE);

        clusters.network(Network.lan().withBandwidth(bytesPerSecond));
        clusters.restart(SUBSCRIBER);
        subscribe(clusters);
        return clusters.run(ofSeconds(2));
    }

    private void subscribe(SimulatedClusters clusters) {
        clusters.cluster(SUBSCRIBER).topic("news", Codec.TEXT).subscribe(message -> received.add(message.payload()));
    }

    private void assertSucceedsAfterTheTimeout(SimulatedClusters clusters) {
        CompletableFuture<Void> published = publish(clusters);
        clusters.run(ofSeconds(11));
        assertFalse(published.isDone());
        clusters.await(published, PATIENCE);
        assertTrue(received.contains("report"));
    }

    private static void publishFourMegabytes(SimulatedClusters clusters) {
        clusters.run(ofSeconds(15));
        for (int message = 0; message < 100; message++) {
            clusters.await(clusters.cluster(PUBLISHER).topic("news").publish(new byte[40_000]), PATIENCE);
        }
    }

    private static CompletableFuture<Void> publish(SimulatedClusters clusters) {
        return clusters.cluster(PUBLISHER).topic("news", Codec.TEXT).publish("report");
    }

    private static void assertTimedOut(CompletableFuture<Void> published) {
        CompletionException failure = assertThrows(CompletionException.class, () -> published.getNow(null));
        assertInstanceOf(TimeoutException.class, failure.getCause());
    }
}
