package dev.hearsay.node.topic;

import static org.junit.jupiter.api.Assertions.fail;

import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.stream.IntStream;

class TopicNewcomersTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final TopicListener<byte[]> REFUSES_GAPS = new TopicListener<>() {
        @Override
        public void onMessage(TopicMessage<byte[]> message) {}

        @Override
        public void onGap(Gap gap) {
            fail(gap.toString());
        }
    };

    /** A newcomer may get the history from another newcomer, which cannot yet say where the history ends. */
    @Seeded(30)
    void historyOfARestartedPublisherIsNoGapToNewSubscribers(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(6).seed(seed).seeds(0, 1, 2, 3, 4, 5).start();
        IntStream.range(2, 6).forEach(clusters::crash);
        clusters.cluster(0).topic("news").subscribe(REFUSES_GAPS);
        clusters.run(Duration.ofSeconds(2));
        clusters.await(clusters.cluster(1).topic("news").publish(new byte[1]), PATIENCE);
        clusters.await(clusters.terminate(1), PATIENCE);

        clusters.restart(1).topic("news").subscribe(REFUSES_GAPS);
        clusters.run(Duration.ofMillis(10));
        IntStream.range(2, 6)
                .forEach(node -> clusters.restart(node).topic("news").subscribe(REFUSES_GAPS));
        clusters.await(clusters.cluster(1).topic("news").publish(new byte[1]), PATIENCE);
        clusters.run(Duration.ofSeconds(1));
    }
}
