package dev.hearsay.node.topic;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Codec;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A session that breaks off ends with an empty gap, and one that ends in order or goes on does not. */
class CrashedPublisherTest implements OneSeed {
    private static final Duration MINUTE = ofMinutes(1);
    private static final int SUBSCRIBER = 1;
    private static final int PUBLISHER = 2;

    private final SimulatedClusters clusters =
            SimulatedClusters.of(3).seed(seed()).seeds(0).start().run(ofSeconds(15));
    private final List<String> heard = new ArrayList<>();

    @BeforeEach
    void subscribeAndPublish() {
        clusters.cluster(SUBSCRIBER).topic("news", Codec.TEXT).subscribe(new TopicListener<>() {
            @Override
            public void onMessage(TopicMessage<String> message) {
                heard.add(message.payload());
            }

            @Override
            public void onGap(Gap gap) {
                heard.add(gap.count() + " from " + gap.first());
            }
        });
        clusters.run(ofSeconds(2));
        publish("a");
    }

    @AfterEach
    void close() {
        clusters.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "instant restart", "force-leave", "stop while cut off", "crash during a pause"})
    void sessionThatBreaksOffEndsWithOneEmptyGap(String end) {
        switch (end) {
            case "crash" -> clusters.crash(PUBLISHER);
            case "instant restart" -> clusters.crash(PUBLISHER).restart(PUBLISHER);
            case "force-leave" -> {
                clusters.powerOff(PUBLISHER).run(MINUTE);
                clusters.await(clusters.cluster(0).forceLeave("n2", false), MINUTE);
            }
            case "stop while cut off" -> {
                clusters.isolate(PUBLISHER).run(MINUTE).await(clusters.terminate(PUBLISHER), MINUTE);
                clusters.heal();
            }
            default -> {
                clusters.pause(SUBSCRIBER).run(MINUTE);
                publish("b");
                clusters.crash(PUBLISHER).run(MINUTE).resume(SUBSCRIBER);
            }
        }
        clusters.run(ofMinutes(3));

        assertEquals(List.of("a", "0 from 2"), heard);
    }

    @ParameterizedTest
    @ValueSource(strings = {"leave", "announced restart", "pause", "split"})
    void sessionThatEndsInOrderOrGoesOnHasNoGap(String event) {
        switch (event) {
            case "leave" -> clusters.await(clusters.terminate(PUBLISHER), MINUTE);
            case "announced restart" ->
                clusters.await(clusters.cluster(PUBLISHER).announceRestart(MINUTE), MINUTE);
            case "pause" -> clusters.pause(PUBLISHER).run(MINUTE).resume(PUBLISHER);
            default -> clusters.isolate(SUBSCRIBER).run(MINUTE).heal();
        }
        if (event.equals("announced restart")) {
            clusters.run(ofSeconds(1)).crash(PUBLISHER);
        }
        if (event.equals("leave") || event.equals("announced restart")) {
            clusters.run(ofSeconds(1)).restart(PUBLISHER);
        }
        clusters.run(MINUTE);
        publish("b");
        clusters.run(MINUTE);

        assertEquals(List.of("a", "b"), heard);
    }

    @Test
    void subscriberThatOutstaysAStoppedPublishersRecordStillGetsAGap() {
        clusters.isolate(SUBSCRIBER).run(MINUTE);
        publish("b");
        clusters.await(clusters.terminate(PUBLISHER), MINUTE);

        clusters.run(ofMinutes(70)).heal().run(ofMinutes(3));

        assertEquals(List.of("a", "0 from 2"), heard);
    }

    private void publish(String text) {
        clusters.await(clusters.cluster(PUBLISHER).topic("news", Codec.TEXT).publish(text), MINUTE);
    }
}
