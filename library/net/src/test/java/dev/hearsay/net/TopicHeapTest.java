package dev.hearsay.net;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.topic.Topic;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TopicHeapTest {
    @Test
    void deliveredMessagesFitASmallHeapAndAFullWindowIsAccepted() throws Exception {
        String output = Child.run("export JAVA_TOOL_OPTIONS=-XX:+ExitOnOutOfMemoryError", Pair.class);

        assertTrue(output.contains("all delivered"), output);
    }

    /** A publisher and a subscriber with default settings, which share a heap of 128 MiB. */
    static final class Pair {
        private static final int WINDOW_MESSAGES = 16;

        private Pair() {}

        public static void main(String[] arguments) throws Exception {
            try (Cluster publisher = start("publisher");
                    Cluster subscriber = start("subscriber")) {
                Semaphore delivered = new Semaphore(0);
                subscriber.topic("models").subscribe(message -> delivered.release());
                subscriber.join(List.of(Nodes.address(publisher))).get();
                for (int i = 0; i < 100; i++) {
                    publishAtOnce(1, publisher.topic("models"), delivered);
                }
                publishAtOnce(WINDOW_MESSAGES, publisher.topic("models"), delivered);
                System.out.println("all delivered");
            }
        }

        private static Cluster start(String name) {
            return Hearsay.builder().name(name).bind("127.0.0.1", 0).start();
        }

        private static void publishAtOnce(int messages, Topic<byte[]> topic, Semaphore delivered) throws Exception {
            Stream.generate(() -> topic.publish(new byte[Topic.MAX_BYTES]))
                    .limit(messages)
                    .toList()
                    .forEach(CompletableFuture::join);
            assertTrue(delivered.tryAcquire(messages, 30, SECONDS), "a message is missing");
        }
    }
}
