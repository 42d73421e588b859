package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.seeds.OneSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@Tag("slow")
class TopicSocketsTest implements OneSeed {
    private static final int MESSAGES = 12;

    private static Cluster start(String name) {
        return Hearsay.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .encrypt("AAAAAAAAAAAAAAAAAAAAAA==")
                .messages(MessageConfig.DEFAULTS.withMaxBufferedBytes(16 << 20))
                .start();
    }

    @Test
    void futuresOfOneBatchAreIndependent() throws Exception {
        Topic<byte[]> topic;
        try (Cluster a = start("a")) {
            topic = a.topic("prices");
            List<CompletableFuture<Void>> kept = new ArrayList<>();
            for (int i = 0; i < 3_000; i++) {
                topic.publish(new byte[1]).cancel(false);
                kept.add(topic.publish(new byte[1]));
                kept.add(topic.publish(new byte[1]).thenRun(() -> {}));
            }
            CompletableFuture.allOf(kept.toArray(CompletableFuture<?>[]::new)).get();
        }
        assertTrue(topic.publish(new byte[1]).isCompletedExceptionally());
    }

    /** The frames of one round share records and one buffer. */
    @Test
    void aBurstOfAllSizesArrivesWholeOnOneLink() throws Exception {
        try (Cluster a = start("a");
                Cluster b = start("b")) {
            BlockingQueue<TopicMessage<byte[]>> received = new LinkedBlockingQueue<>();
            b.topic("files").subscribe(received::add);
            b.join(List.of("127.0.0.1:" + a.self().address().getPort())).get();
            Random random = new Random(seed());
            for (int burst = 0; burst < 10; burst++) {
                List<byte[]> sent = new ArrayList<>();
                for (int i = 0; i < 30; i++) {
                    byte[] payload = new byte[random.nextInt(1 << random.nextInt(19))];
                    random.nextBytes(payload);
                    sent.add(payload);
                }
                CompletableFuture.allOf(
                                sent.stream().map(a.topic("files")::publish).toArray(CompletableFuture<?>[]::new))
                        .get();
                for (byte[] payload : sent) {
                    assertArrayEquals(payload, received.take().payload());
                }
            }
            assertEquals("0", a.stats().get("hearsay.links_failed"));
        }
    }

    @Test
    void aBlockedListenerDelaysNobodyAndHearsWhatItMissed() throws Exception {
        CompletableFuture<Boolean> unblocked = new CompletableFuture<>();
        try (Cluster a = start("a");
                Cluster b = start("b");
                Cluster c = start("c")) {
            BlockingQueue<Long> accounted = new LinkedBlockingQueue<>();
            b.topic("models").subscribe(new TopicListener<>() {
                @Override
                public void onMessage(TopicMessage<byte[]> message) {
                    unblocked.join();
                    accounted.add(message.sequence());
                }

                @Override
                public void onGap(Gap gap) {
                    LongStream.rangeClosed(gap.first(), gap.last()).forEach(accounted::add);
                }
            });
            BlockingQueue<TopicMessage<byte[]>> prompt = new LinkedBlockingQueue<>();
            for (Cluster node : List.of(b, c)) {
                node.topic("models").subscribe(prompt::add);
                node.join(List.of("127.0.0.1:" + a.self().address().getPort())).get();
            }
            byte[] payload = new byte[Topic.MAX_BYTES];
            for (int i = 0; i < MESSAGES; i++) {
                new Random(i).nextBytes(payload);
                a.topic("models").publish(payload).get();
                assertArrayEquals(payload, prompt.take().payload());
                assertArrayEquals(payload, prompt.take().payload());
            }
            unblocked.complete(true);
            for (long sequence = 1; sequence <= MESSAGES; sequence++) {
                assertEquals(sequence, accounted.take());
            }
            assertNotEquals("0", b.stats().getOrDefault("hearsay.topic_missed", "0"));
        } finally {
            unblocked.complete(true);
        }
    }
}
