package dev.hearsay.gossipsub.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.seeds.OneSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VirtualPeerTest extends PeerSuite implements OneSeed {
    private final SimulatedPeers network = SimulatedPeers.withSeed(seed());

    @Override
    Peer.Builder builder() {
        return network.peer();
    }

    @Override
    void await(BooleanSupplier condition) {
        network.await(condition, Duration.ofSeconds(30));
    }

    @Test
    void equalSeedsGiveEqualRuns() {
        assertEquals(trace(5), trace(5));
        assertNotEquals(trace(5), trace(6));
    }

    @Test
    void blockingIsRefused() {
        PeerTopic news = listener().topic("news").join();
        assertThrows(IllegalStateException.class, news.publish("x")::join);
    }

    @Test
    void aPublisherThatNeverWaitsIsRefusedAtTheBound() {
        PeerTopic topic = listener().topic("t").unsigned(MessageIds.SHA_256).join();
        for (int i = 0; i < 16_384; i++) {
            var _ = topic.publish("" + i);
        }
        assertTrue(failure(topic.publish("more")).contains("too many messages are waiting"));
        network.run(Duration.ofSeconds(11));
        assertTrue(failure(topic.publish("later")).contains("none subscribes"));
    }

    /** Without a mesh, each message that the hub relays takes an IHAVE and an IWANT. */
    @Test
    void hubGossipsWithEachNeighborInTheIdsThatItShows() {
        Peer hub = start(builder().listen("/ip4/127.0.0.1/tcp/0").mesh(0, 0, 0));
        subscribe(hub.topic("t").join());
        List<Peer> peers = List.of(dialing(hub), dialing(hub), dialing(hub));
        List<MessageIds> presets = List.of(MessageIds.GO, MessageIds.JAVASCRIPT, MessageIds.RUST);
        List<PeerTopic> topics = IntStream.range(0, 3)
                .mapToObj(i -> peers.get(i)
                        .topic("t")
                        .ids(HonestNetwork.untranslated(presets.get(i)))
                        .join())
                .toList();
        List<List<PeerMessage>> heard =
                topics.stream().map(PeerSuite::subscribe).toList();
        for (int i = 0; i < 30; i++) {
            topics.forEach(topic -> value(topic.publish("x")));
            network.run(Duration.ofSeconds(1));
        }

        await(() -> heard.stream().allMatch(each -> each.size() == 90));
        for (Peer peer : peers) {
            assertTrue(
                    hub.explain(peer.id()).score() > 0 && peer.explain(hub.id()).score() > 0);
        }
    }

    @Test
    void idsAreRememberedForTheChosenTime() {
        Peer alice = listener();
        subscribe(alice.topic("t").unsigned(MessageIds.SHA_256).join());
        PeerTopic topic = start(builder()
                        .seed(address(alice))
                        .heartbeat(Duration.ofMillis(700))
                        .rememberIds(Duration.ofMinutes(6)))
                .topic("t")
                .unsigned(MessageIds.SHA_256)
                .join();
        value(topic.publish("x"));
        network.run(Duration.ofMinutes(5));
        assertTrue(failure(topic.publish("x")).contains("has been seen already"));
        network.run(Duration.ofMinutes(2));
        value(topic.publish("x"));
    }

    private static List<String> trace(long seed) {
        SimulatedPeers network = SimulatedPeers.withSeed(seed);
        String first =
                address(network.peer().listen("/ip4/0.0.0.0/tcp/1").actAsSeed().start());
        List<String> trace = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            Peer peer = network.peer().listen("/ip4/0.0.0.0/tcp/1").seed(first).start();
            PeerTopic topic = peer.topic("t").join();
            topic.subscribe(message -> trace.add(network.now() + " " + peer + " " + message));
            var _ = topic.publish("x");
        }
        // All start and publish in one instant, and still each hears all.
        network.await(() -> trace.size() == 36, Duration.ofSeconds(10));
        return trace;
    }
}
