package dev.hearsay.node.topic;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.topic.Topic;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A publisher and three subscribers of many topics, each of which has had one message. */
@SuppressWarnings("FutureReturnValueIgnored") // What the subscribers hear is the result.
class IdleTopicsTest implements OneSeed {
    private static final int TOPICS = 300;
    private static final int MEMBERS = 4;
    private static final int PUBLISHER = 0;

    private final SimulatedClusters clusters =
            SimulatedClusters.of(MEMBERS).seed(seed()).together().start();
    private final int[] received = new int[MEMBERS];

    @BeforeEach
    void publishAndRest() {
        IntStream.range(1, MEMBERS).forEach(member -> subscribe(member, 0));
        clusters.run(ofSeconds(5));
        publishToEach();
        clusters.run(ofMinutes(1));
    }

    @AfterEach
    void close() {
        clusters.close();
    }

    @Test
    void idleTopicsCostOneReminderForEachLink() {
        List<Long> before =
                IntStream.range(0, MEMBERS).mapToObj(this::linkBytes).toList();
        clusters.run(ofMinutes(5));
        for (int member = 0; member < MEMBERS; member++) {
            // Ten sweeps, three links, and less than 100 bytes each for a reminder and for an answer.
            long bytes = linkBytes(member) - before.get(member);
            assertTrue(bytes < 10 * 3 * 200, "n" + member + " has sent " + bytes + " bytes");
        }
    }

    @Test
    void remindersKeepTheLinksOpen() {
        long opened = figure(PUBLISHER, "links_opened");
        clusters.run(ofMinutes(20));
        publishToEach();
        assertEquals(2 * TOPICS, received[1]);
        assertEquals(opened, figure(PUBLISHER, "links_opened"));
    }

    @Test
    void aRestartedSubscriberGetsTheHistoryOfEachIdleTopic() {
        clusters.powerOff(1).restart(1);
        subscribe(1, 1);
        clusters.await(() -> received[1] == 2 * TOPICS, ofSeconds(30));
    }

    @Test
    void aSubscriberThatWasCutOffGetsWhatItMissedOfEachIdleTopic() {
        clusters.isolate(1);
        publishToEach();
        clusters.run(ofMinutes(3)).heal();
        clusters.await(() -> received[1] == 2 * TOPICS, ofMinutes(1));
    }

    private void subscribe(int member, int history) {
        IntStream.range(0, TOPICS)
                .forEach(user -> topic(member, user).subscribe(history, message -> received[member]++));
    }

    private void publishToEach() {
        IntStream.range(0, TOPICS).forEach(user -> topic(PUBLISHER, user).publish(new byte[20]));
        clusters.run(ofMillis(500));
    }

    private Topic<byte[]> topic(int member, int user) {
        return clusters.cluster(member).topic("user/" + user);
    }

    private long linkBytes(int member) {
        return figure(member, "link_bytes_out");
    }

    private long figure(int member, String name) {
        return Long.parseLong(clusters.cluster(member).stats().get("hearsay." + name));
    }
}
