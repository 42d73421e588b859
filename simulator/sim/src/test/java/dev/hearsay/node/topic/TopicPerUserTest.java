package dev.hearsay.node.topic;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A back end publishes to each user's topic, and a gateway subscribes for every fifth user. */
@Tag("slow")
@SuppressWarnings("FutureReturnValueIgnored") // What the gateway hears is the result.
class TopicPerUserTest implements OneSeed {
    private static final int BACK_END = 0;
    private static final int GATEWAY = 1;
    private static final int MAX_TOPICS = 65_536;
    private static final int MAX_SUBSCRIPTIONS = 16_384;

    private SimulatedClusters clusters;
    private int received;

    @Test
    void topicsOfAFailedSubscriberOutlastAnyNumberOfOthers() {
        start(2_500);
        clusters.pause(GATEWAY).run(ofSeconds(30));
        publishToEach(MAX_TOPICS + 2_500);
        clusters.resume(GATEWAY).run(ofSeconds(10));
        assertEquals(500, received);
    }

    @Test
    void aMessageAmongFiftyThousandTopicsCostsAsMuchAsAmongTwoThousand() {
        long few = allocationPerMessage(2_000);
        long many = allocationPerMessage(50_000);
        assertTrue(many < 1.25 * few, many + " bytes against " + few);
    }

    @Test
    void aTopicBeyondTheLimitIsRefused() {
        clusters = SimulatedClusters.of(1 + MAX_TOPICS / MAX_SUBSCRIPTIONS)
                .seed(seed())
                .together()
                .start();
        for (int user = 0; user < MAX_TOPICS; user++) {
            topic(1 + user / MAX_SUBSCRIPTIONS, user).subscribe(message -> received++);
        }
        clusters.run(ofSeconds(10));
        publishToEach(MAX_TOPICS);
        CompletableFuture<Void> refused = topic(BACK_END, MAX_TOPICS).publish(new byte[0]);
        Throwable cause = assertThrows(CompletionException.class, () -> clusters.await(refused, ofSeconds(1)))
                .getCause();
        assertInstanceOf(OverloadedException.class, cause);
        assertTrue(cause.getMessage().contains("at most 65536 topics that have subscribers"), cause::getMessage);
        assertEquals(MAX_TOPICS, received);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void subscriptionsThatWereUsedOnceLeaveNoEntries(int members) {
        clusters = SimulatedClusters.of(members).seed(seed()).together().start();
        var orders = clusters.cluster(0).state().map("orders", Codec.BYTES);
        clusters.await(orders.put("old", new byte[1]).thenCompose(done -> orders.remove("old")), ofSeconds(1));
        topic(0, 0).subscribe(message -> received++);
        for (int user = 1; user <= 3_000; user++) {
            var subscription = topic(0, user).subscribe(message -> {});
            clusters.run(ofMillis(20));
            subscription.close();
        }
        clusters.run(Duration.ofMinutes(90));
        // The entry that names the process, the open subscription and the order's tombstone.
        clusters.clusters().forEach(each -> assertEquals("3", each.stats().get("hearsay.state_entries")));
        topic(members - 1, 0).publish(new byte[0]);
        clusters.await(() -> received == 1, ofSeconds(1));
    }

    private long allocationPerMessage(int users) {
        start(users);
        publishToEach(users);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        publishToEach(users);
        assertEquals(2 * users / 5, received);
        return (threads.getCurrentThreadAllocatedBytes() - before) / users;
    }

    private void start(int users) {
        clusters = SimulatedClusters.of(3).seed(seed()).together().start();
        received = 0;
        for (int user = 0; user < users; user += 5) {
            topic(GATEWAY, user).subscribe(message -> received++);
        }
        clusters.run(ofSeconds(5));
    }

    private void publishToEach(int users) {
        for (int user = 0; user < users; user++) {
            topic(BACK_END, user).publish(new byte[20]);
            if (user % 100 == 0) {
                clusters.run(ofMillis(10));
            }
        }
        clusters.run(ofMillis(10));
    }

    private Topic<byte[]> topic(int member, int user) {
        return clusters.cluster(member).topic("user/" + user);
    }
}
