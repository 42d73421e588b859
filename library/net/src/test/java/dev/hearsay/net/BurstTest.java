package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Default limits in a heap of 128 MB. */
@Tag("slow")
class BurstTest {
    /** Together a tenth of the heap, which exceeds the shares of requests and of listeners. */
    private static final int COUNT = 50;

    private static final byte[] IMAGE = new byte[256 << 10];

    @Test
    void aBurstUsesTheRoomThatOtherBuffersLeaveEmpty() throws Exception {
        String said = Child.run("true", Bursts.class);
        assertTrue(said.contains(": 0 requests were refused, and 0 messages were lost"), said);
    }

    static final class Bursts {
        private Bursts() {}

        public static void main(String[] arguments) throws Exception {
            try (Nodes nodes = Nodes.onOneLoop()) {
                Cluster a = nodes.start("a");
                Cluster b = nodes.start("b");
                Nodes.join(a, b);
                System.out.println("of " + COUNT + ": " + refusedRequests(a, b) + " requests were refused, and "
                        + lostMessages(a) + " messages were lost");
            }
        }

        private static long refusedRequests(Cluster from, Cluster to) {
            CompletableFuture<Void> burstOver = new CompletableFuture<>();
            to.onRequest("resize", request -> {
                burstOver.join();
                return new byte[1];
            });
            List<CompletableFuture<Boolean>> refused = new ArrayList<>();
            for (int i = 0; i < COUNT; i++) {
                refused.add(from.request("b", "resize", IMAGE).handle((reply, failure) -> failure != null));
            }
            burstOver.complete(null);
            return refused.stream().filter(CompletableFuture::join).count();
        }

        private static long lostMessages(Cluster member) {
            CompletableFuture<Void> burstOver = new CompletableFuture<>();
            AtomicLong heard = new AtomicLong();
            AtomicLong lost = new AtomicLong();
            member.topic("images").subscribe(new TopicListener<>() {
                @Override
                public void onMessage(TopicMessage<byte[]> message) {
                    burstOver.join();
                    heard.incrementAndGet();
                }

                @Override
                public void onGap(Gap gap) {
                    lost.addAndGet(gap.count());
                }
            });
            for (int i = 0; i < COUNT; i++) {
                member.topic("images").publish(IMAGE).join();
            }
            burstOver.complete(null);
            Await.until("the listener has caught up", () -> heard.get() + lost.get() == COUNT);
            return lost.get();
        }
    }
}
