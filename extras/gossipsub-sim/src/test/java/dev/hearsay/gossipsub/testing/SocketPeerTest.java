package dev.hearsay.gossipsub.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.PeerTopic;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The suite over sockets, and what only real threads can do: block. */
@Tag("slow")
class SocketPeerTest extends PeerSuite {
    @Override
    Peer.Builder builder() {
        return Peer.builder();
    }

    @Override
    void await(BooleanSupplier condition) {
        Awaitility.await()
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(60))
                .until(condition::getAsBoolean);
    }

    @Test
    void aListenerThatHangsMissesMessagesAndHoldsUpNobody() {
        Peer alice = listener();
        PeerTopic mine = alice.topic("t").unsigned(MessageIds.SHA_256).join();
        CompletableFuture<Void> release = new CompletableFuture<>();
        mine.subscribe(message -> release.join());
        List<PeerMessage> heard = subscribe(mine);
        PeerTopic topic = dialing(alice)
                .topic("t")
                .unsigned(MessageIds.SHA_256)
                .publishTimeout(Duration.ofMinutes(1))
                .join();
        try {
            for (int batch = 0; batch < 17; batch++) {
                value(CompletableFuture.allOf(IntStream.range(batch * 1000, batch * 1000 + 1000)
                        .mapToObj(i -> topic.publish("" + i))
                        .toArray(CompletableFuture<?>[]::new)));
            }
            await(() -> heard.size() == 17_000);
            assertTrue(alice.stats().get("dropped_listener_behind") > 0);
        } finally {
            release.complete(null);
        }
    }

    @Test
    void applicationCodeMayWaitForThePeerAndCloseIt() {
        Peer alice = listener();
        alice.serve("/echo/1", (from, body) -> body);
        PeerTopic news = alice.topic("news").join();
        subscribe(news);
        Peer bob = dialing(alice);
        PeerTopic topic = bob.topic("news").join();
        CompletableFuture<Integer> closed = new CompletableFuture<>();
        topic.subscribe(message -> {
            if (message.text().equals("close")) {
                int length = bob.request(alice.id(), "/echo/1", message.data()).join().length;
                bob.close();
                closed.complete(length);
            }
        });

        value(topic.publish("one").thenRun(() -> topic.publish("two").join()));
        value(news.publish("close"));

        assertEquals(5, value(closed));
    }
}
