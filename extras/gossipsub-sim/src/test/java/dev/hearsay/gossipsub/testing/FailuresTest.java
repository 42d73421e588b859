package dev.hearsay.gossipsub.testing;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.HearsayFailure;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.gossipsub.Verdict;
import dev.hearsay.seeds.OneSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Fails each call that returns a future, and compares the two answers of {@link HearsayFailure} with what follows. */
class FailuresTest implements OneSeed {
    private final SimulatedPeers network = SimulatedPeers.withSeed(seed());
    private final Peer witness = network.peer().listen("/ip4/0.0.0.0/tcp/1").start();
    private final Multiaddr address = witness.addresses().get(0);
    private final Peer caller = network.peer().start();
    private final List<PeerMessage> heard =
            PeerSuite.subscribe(witness.topic("t").unsigned(MessageIds.SHA_256).join());
    private final List<byte[]> handled = new ArrayList<>();
    private final PeerTopic topic = caller.topic("t")
            .unsigned(MessageIds.SHA_256)
            .validate(message -> message.text().equals("invalid") ? Verdict.REJECT : Verdict.ACCEPT)
            .join();

    FailuresTest() {
        witness.serve("/count/1", (from, body) -> {
            handled.add(body);
            return body;
        });
    }

    @Test
    void callsBeforeAConnectionHaveNoEffectAndSucceedAfterIt() {
        List<Supplier<CompletableFuture<?>>> calls =
                List.of(() -> topic.publish("x"), () -> caller.ping(witness.id()), this::request);
        calls.forEach(call -> assertEquals("no effect, retry", verdict(call.get())));

        connect();
        assertEquals(0, effects());
        calls.forEach(call -> network.await(call.get(), ofSeconds(5)));
        assertEquals(2, effects());
    }

    @Test
    void connectionSucceedsWhenTheBanHasEnded() {
        caller.ban(witness.id(), ofMinutes(1));
        assertEquals("no effect, retry", verdict(caller.connect(address)));
        assertEquals(0, effects());
        assertEquals(List.of(), caller.peers());
        connect();
    }

    @Test
    void invalidOrRepeatedMessageIsRefusedForGood() {
        connect();
        network.await(topic.publish("x"), ofSeconds(5));
        for (String text : List.of("invalid", "x", "invalid", "x")) {
            assertEquals("no effect, no retry", verdict(topic.publish(text)));
        }
        assertEquals(1, effects());
    }

    @Test
    void publishBeyondTheBoundSucceedsLater() {
        CompletableFuture<?> last = topic.publish("first");
        for (int i = 0; i < 16_384; i++) {
            last = topic.publish("" + i);
        }
        assertEquals("no effect, retry", verdict(last));
        assertEquals(0, effects());
        connect();
        network.await(topic.publish("16383"), ofSeconds(5));
    }

    @Test
    void requestThatTimesOutMayHaveBeenHandled() {
        connect();
        Duration roundTrip = network.await(caller.ping(witness.id()), ofSeconds(5));
        // One round trip agrees on the protocol. The time ends while the response is on its way.
        var call = caller.request(
                witness.id(), "/count/1", new byte[1], roundTrip.multipliedBy(7).dividedBy(4));
        assertEquals("effect, retry", verdict(call));
        assertEquals(1, effects());
    }

    @Test
    void closedTopicRefusesWhatWaitsAndWhatFollows() {
        var waiting = topic.publish("x");
        network.run(ofSeconds(1));
        assertFalse(waiting.isDone());
        topic.close();
        assertEquals("no effect, no retry", verdict(waiting));
        connect();
        assertEquals("no effect, no retry", verdict(topic.publish("y")));
        assertEquals(0, effects());
    }

    @Test
    void closedPeerRefusesEveryCallButMayHaveMadeAnEarlierOne() {
        connect();
        var earlier = request();
        network.await(() -> !handled.isEmpty(), ofSeconds(5));
        caller.close();
        assertEquals("effect, no retry", verdict(earlier));
        for (var call : List.of(caller.connect(address), caller.ping(witness.id()), request(), topic.publish("x"))) {
            assertEquals("no effect, no retry", verdict(call));
        }
        assertEquals(1, effects());
    }

    private void connect() {
        network.await(caller.connect(address), ofSeconds(5));
        network.run(ofSeconds(2));
    }

    private CompletableFuture<byte[]> request() {
        return caller.request(witness.id(), "/count/1", new byte[1]);
    }

    private int effects() {
        network.run(ofMinutes(1));
        return heard.size() + handled.size();
    }

    private String verdict(CompletableFuture<?> call) {
        network.await(call::isDone, ofMinutes(1));
        assertTrue(call.isCompletedExceptionally());
        HearsayFailure failure =
                call.handle((value, thrown) -> HearsayFailure.of(thrown)).join().orElseThrow();
        return (failure.mayHaveTakenEffect() ? "effect" : "no effect")
                + (failure.retryMayHelp() ? ", retry" : ", no retry");
    }
}
