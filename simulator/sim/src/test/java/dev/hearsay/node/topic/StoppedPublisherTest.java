package dev.hearsay.node.topic;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;

/** A publisher stops while a subscriber is away. The subscriber gets the messages or a gap, or the shutdown reports a loss. */
class StoppedPublisherTest {
    private static final Duration PATIENCE = ofSeconds(30);
    private static final Duration PROMISED = ofSeconds(10);
    private static final int STAYS = 0;
    private static final int SUBSCRIBER = 1;
    private static final int PUBLISHER = 2;

    private SimulatedClusters clusters;

    @Seeded(10)
    void aReturningSubscriberHearsOfTheGapWithinTenSeconds(long seed) {
        List<String> heard = start(SimulatedClusters.of(3).seed(seed));
        publish("a");
        clusters.pause(SUBSCRIBER).run(PATIENCE);
        publish("b");
        publish("c");
        assertFalse(stop(PUBLISHER).lostData());
        clusters.resume(SUBSCRIBER).run(PROMISED);
        assertEquals(List.of("a", "gap 2-3"), heard);
        clusters.run(ofMinutes(2));
        assertEquals(2, heard.size());
    }

    @Seeded(5)
    void aJobThatOnlyClosesLeavesAGapEvenIfItsClockIsBehind(long seed) {
        List<String> heard = start(SimulatedClusters.of(3).seed(seed));
        stop(PUBLISHER);
        clusters.pause(SUBSCRIBER)
                .run(ofSeconds(15))
                .setClock(PUBLISHER, ofSeconds(-55))
                .restart(PUBLISHER);
        publish("a");
        clusters.cluster(PUBLISHER).close();
        clusters.run(PATIENCE).resume(SUBSCRIBER).run(PROMISED);
        assertEquals(List.of("gap 1-1"), heard);
    }

    @Seeded(5)
    void aSubscriptionThatThePublisherCouldNotKnowCounts(long seed) {
        clusters = SimulatedClusters.of(3)
                .seed(seed)
                .together()
                .start()
                .isolate(SUBSCRIBER)
                .run(PATIENCE);
        List<String> heard = subscribe(SUBSCRIBER);
        publish("a");
        stop(PUBLISHER);
        clusters.heal().run(ofMinutes(1));
        assertEquals(List.of("gap 1-1"), heard);
    }

    @Seeded(3)
    void aSubscriptionAfterTheLastMessageGetsNoGap(long seed) {
        clusters = SimulatedClusters.of(3)
                .seed(seed)
                .together()
                .start()
                .isolate(SUBSCRIBER)
                .run(PATIENCE);
        publish("a");
        stop(PUBLISHER);
        List<String> heard = subscribe(SUBSCRIBER);
        clusters.heal().run(ofMinutes(1));
        assertEquals(List.of(), heard);
    }

    @Seeded(3)
    void anInstantSuccessorGetsNoGapForItsPredecessorsMessage(long seed) {
        List<String> heard = start(SimulatedClusters.of(3).seed(seed));
        clusters.network(Network.fixed(ofMillis(20)));
        publish("a");
        var _ = clusters.cluster(PUBLISHER).topic("news", Codec.TEXT).publish("b");
        clusters.run(ofMillis(25)).crash(PUBLISHER).restart(PUBLISHER);
        List<String> successor = listen(PUBLISHER);
        publish("c");
        clusters.run(PROMISED);
        assertEquals(List.of("c"), successor);
        assertEquals(List.of("a", "b", "c", "gap 3-2"), heard);
    }

    @Seeded(3)
    void aSuccessorWhoseClockIsBehindGetsNoGapForItsPredecessorsRecord(long seed) {
        start(SimulatedClusters.of(3).seed(seed));
        clusters.pause(SUBSCRIBER).run(PATIENCE);
        publish("a");
        stop(PUBLISHER);
        clusters.setClock(PUBLISHER, ofSeconds(-55)).restart(PUBLISHER);
        List<String> successor = subscribe(PUBLISHER);
        clusters.run(PROMISED);
        assertEquals(List.of(), successor);
    }

    @Seeded(10)
    void messagesThatAnotherSubscriberHoldsAreNoGap(long seed) {
        List<String> heard = start(SimulatedClusters.of(3).seed(seed));
        subscribe(STAYS);
        clusters.pause(SUBSCRIBER).run(PATIENCE);
        publish("a");
        stop(PUBLISHER);
        clusters.resume(SUBSCRIBER).run(PROMISED);
        assertEquals(List.of("a"), heard);
    }

    @Seeded(3)
    void aPublisherThatIsCutOffReportsTheLossDespiteAStateFile(long seed) {
        start(SimulatedClusters.of(3).seed(seed).durable());
        clusters.isolate(PUBLISHER).run(ofMinutes(1));
        publish("a");
        assertTrue(stop(PUBLISHER).lostData());
    }

    @Seeded
    void aRecordThatTheStateRefusesIsALoss(long seed) {
        start(SimulatedClusters.of(3).seed(seed).state(StateConfig.DEFAULTS.with(b -> b.maxValueBytes = 20)));
        clusters.pause(SUBSCRIBER).run(PATIENCE);
        publish("a");
        assertTrue(stop(PUBLISHER).lostData());
    }

    @Seeded(5)
    void nothingIsRecordedIfAllSubscribersHaveTheMessages(long seed) {
        start(SimulatedClusters.of(3).seed(seed));
        String entries = clusters.cluster(STAYS).stats().get("hearsay.state_entries");
        publish("a");
        stop(PUBLISHER);
        assertEquals(entries, clusters.cluster(STAYS).stats().get("hearsay.state_entries"));
    }

    @Seeded
    void theRecordIsNotTheApplicationsData(long seed) {
        start(SimulatedClusters.of(3).seed(seed));
        clusters.crash(SUBSCRIBER).run(PATIENCE);
        int size = clusters.cluster(STAYS).state().snapshot().size();
        publish("a");
        stop(PUBLISHER);
        assertEquals(size, clusters.cluster(STAYS).state().snapshot().size());
        assertEquals(0, stop(STAYS).entriesNotHandedOver());
    }

    @Seeded
    void aMemberThatHasLeftRefusesToPublish(long seed) {
        start(SimulatedClusters.of(3).seed(seed));
        clusters.await(clusters.cluster(PUBLISHER).leave(), PATIENCE);
        Throwable refusal =
                assertThrows(CompletionException.class, () -> publish("a")).getCause();
        assertInstanceOf(IllegalStateException.class, refusal);
    }

    private List<String> start(SimulatedClustersBuilder builder) {
        clusters = builder.seeds(STAYS).start().run(ofSeconds(15));
        return subscribe(SUBSCRIBER);
    }

    private List<String> subscribe(int member) {
        List<String> heard = listen(member);
        clusters.run(ofSeconds(2));
        return heard;
    }

    private List<String> listen(int member) {
        List<String> heard = new ArrayList<>();
        clusters.cluster(member).topic("news", Codec.TEXT).subscribe(new TopicListener<>() {
            @Override
            public void onMessage(TopicMessage<String> message) {
                heard.add(message.payload());
            }

            @Override
            public void onGap(Gap gap) {
                heard.add("gap " + gap.first() + "-" + gap.last());
            }
        });
        return heard;
    }

    private void publish(String text) {
        clusters.await(clusters.cluster(PUBLISHER).topic("news", Codec.TEXT).publish(text), PATIENCE);
    }

    private ShutdownReport stop(int member) {
        ShutdownReport report = clusters.await(clusters.cluster(member).shutdown(), PATIENCE);
        clusters.crash(member);
        return report;
    }
}
