package dev.hearsay.node.topic;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who hears of a session whose publisher has stopped. */
@Tag("slow")
class EndedSessionsTest implements OneSeed {
    private static final Duration LIMIT = ofMinutes(1);

    private final List<String> heard = new ArrayList<>();
    private SimulatedClusters clusters;
    private int restarts;

    private void subscribe(int node) {
        clusters.cluster(node).topic("news", Codec.TEXT).subscribe(new TopicListener<>() {
            @Override
            public void onMessage(TopicMessage<String> message) {
                heard.add(message.payload());
            }

            @Override
            public void onGap(Gap gap) {
                heard.add("a gap");
            }
        });
    }

    /** Three members restart in turn, one every two minutes, and each process subscribes and publishes once. */
    @Test
    void newSubscribersInheritNeitherGapsNorAGrowingCost() {
        clusters = SimulatedClusters.of(3).seed(seed()).seeds(0, 1, 2).start().run(ofSeconds(15));
        IntStream.range(0, 3).forEach(this::subscribe);
        long[] bytes = new long[5];
        for (int round = 0; round < bytes.length; round++) {
            long before = bytesSent();
            IntStream.range(0, 15).forEach(any -> restartNext());
            bytes[round] = bytesSent() - before;
        }
        // The first rounds fill the history of ten minutes, and the hour of the records of ended sessions.
        assertTrue(bytes[4] < 1.2 * bytes[2], bytes[2] + " bytes have become " + bytes[4]);
    }

    private void restartNext() {
        int node = restarts++ % 3;
        clusters.await(clusters.terminate(node), LIMIT);
        clusters.await(clusters.restart(node).ready(), LIMIT);
        subscribe(node);
        clusters.run(ofSeconds(1));
        clusters.await(clusters.cluster(node).topic("news", Codec.TEXT).publish("hello"), LIMIT);
        clusters.run(ofMinutes(2));
        assertEquals(List.of("hello", "hello", "hello"), heard);
        heard.clear();
    }

    private long bytesSent() {
        return clusters.simulation().nodes().stream()
                .mapToLong(SimNode::streamBytesSent)
                .sum();
    }

    /** These are the cases that the guide names. The subscriber is beyond a split for the publisher's first message. */
    @ParameterizedTest
    @CsvSource({"true, 30, [a gap]", "true, 70, []", "false, 1, []"})
    void subscriberGetsAGapOnlyFromARecordOfTheSessionsEnd(boolean graceful, int minutes, String expected) {
        clusters = SimulatedClusters.of(5).seed(seed()).seeds(0, 1, 2).start().run(ofSeconds(30));
        subscribe(4);
        clusters.run(ofSeconds(5)).isolate(3, 4).run(LIMIT);
        clusters.await(clusters.cluster(0).topic("news", Codec.TEXT).publish("hello"), LIMIT);
        if (graceful) {
            clusters.await(clusters.terminate(0), LIMIT);
        } else {
            clusters.crash(0);
        }
        clusters.restart(0);
        clusters.run(ofMinutes(minutes)).heal().run(ofMinutes(5));
        assertEquals(expected, heard.toString());
    }
}
