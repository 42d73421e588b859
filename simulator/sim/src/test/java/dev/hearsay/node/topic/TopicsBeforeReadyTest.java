package dev.hearsay.node.topic;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Topics at a member that is still joining. Machine 0 runs the cluster, and machine 1 the joining member. */
class TopicsBeforeReadyTest implements OneSeed {
    private static final Duration PATIENCE = ofSeconds(60);

    private final SimulatedClusters clusters =
            SimulatedClusters.of(2).seed(seed()).start();
    private final List<String> received = new ArrayList<>();

    enum Stop {
        CLOSE_AFTER_THE_FUTURE,
        LEAVE_AT_ONCE,
        CLOSE_AT_ONCE
    }

    private Topic<String> news(int node) {
        return clusters.cluster(node).topic("news", Codec.TEXT);
    }

    private void subscribe(int node) {
        news(node).subscribe(message -> received.add(message.payload()));
        clusters.run(ofSeconds(1));
    }

    private CompletableFuture<Void> publishAtStart() {
        clusters.cluster(1).seeds(Seeds.of("n0"));
        return news(1).publish("early");
    }

    private void publishAndStop(Stop stop, Duration within) {
        CompletableFuture<Void> published = publishAtStart();
        switch (stop) {
            case CLOSE_AFTER_THE_FUTURE -> clusters.await(published, within);
            case LEAVE_AT_ONCE -> clusters.await(clusters.cluster(1).leave(), within);
            case CLOSE_AT_ONCE -> {}
        }
        clusters.cluster(1).close();
        clusters.await(published, within);
        clusters.run(ofSeconds(1));
    }

    @ParameterizedTest
    @EnumSource
    void earlyMessageOutlivesItsPublisher(Stop stop) {
        subscribe(0);
        clusters.pause(0).after(ofSeconds(1), () -> clusters.resume(0));
        publishAndStop(stop, PATIENCE);
        assertEquals(List.of("early"), received);
    }

    @ParameterizedTest
    @EnumSource
    void earlyMessageWithoutSubscribersDoesNotDelayTheStop(Stop stop) {
        publishAndStop(stop, ofSeconds(3));
    }

    @Test
    void earlyMessageCompletesWhenItsPublisherBootstrapsBesideASilentSeed() {
        clusters.powerOff(0);
        clusters.await(publishAtStart(), PATIENCE);
    }

    @Test
    void ownListenerDoesNotWaitForTheJoin() {
        subscribe(1);
        clusters.pause(0);
        CompletableFuture<Void> published = publishAtStart();
        clusters.run(ofMillis(10));
        assertEquals(List.of("early"), received);
        assertFalse(published.isDone());
    }

    @Test
    void publishFailsWithTheReasonIfTheMemberIsNeverReady() {
        clusters.wrongKey(1, true);
        Throwable cause = assertThrows(CompletionException.class, () -> clusters.await(publishAtStart(), PATIENCE))
                .getCause();
        assertInstanceOf(TimeoutException.class, cause);
        assertTrue(cause.getMessage().contains(clusters.cluster(1).lifecycle().reason()), cause::getMessage);
    }
}
