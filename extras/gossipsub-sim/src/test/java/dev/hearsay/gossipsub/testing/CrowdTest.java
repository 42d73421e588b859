package dev.hearsay.gossipsub.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.NeighborEvent;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.gossipsub.Verdict;
import dev.hearsay.gossipsub.testing.HonestNetwork.Member;
import dev.hearsay.seeds.OneSeed;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Many peers, topics or messages at once, in virtual time. */
@Tag("slow")
class CrowdTest implements OneSeed {
    private static final String SEED = HonestNetwork.SEED;

    private final HonestNetwork honest = new HonestNetwork(seed());
    private final SimulatedPeers network = honest.network;

    @ParameterizedTest
    @CsvSource({
        // address, exempt network, limit, peers, how many of them get in
        "192.168.0.7, , , 50, 50",
        "192.168.0.7, 44.0.0.0/8, , 20, 16",
        "44.0.0.7, , , 20, 16",
        "2002::7, , , 20, 16",
        "44.0.0.7, , 18, 20, 18",
        "44.0.0.7, 44.0.0.0/8, , 20, 20"
    })
    void allThatGetInFromOneAddressHearEverything(String ip, String exempt, Integer limit, int peers, int admitted) {
        Peer.Builder builder = network.peer().listen(SEED);
        if (exempt != null) {
            builder.exempt(exempt);
        }
        if (limit != null) {
            builder.maxConnectionsPerAddress(limit);
        }
        Peer hub = builder.start();
        PeerSuite.subscribe(hub.topic("t").join());
        PeerTopic author =
                network.peerAt("44.1.1.1").seed(SEED).start().topic("t").join();
        List<List<PeerMessage>> heard = IntStream.range(0, peers)
                .mapToObj(i -> PeerSuite.subscribe(
                        network.peerAt(ip).seed(SEED).start().topic("t").join()))
                .toList();
        network.run(Duration.ofSeconds(5));
        for (int i = 0; i < 5; i++) {
            network.await(author.publish("x"), Duration.ofSeconds(1));
            network.run(Duration.ofSeconds(1));
        }
        network.run(Duration.ofSeconds(5));

        assertEquals(admitted + 1, hub.peers().size());
        assertEquals(admitted, heard.stream().filter(each -> each.size() == 5).count());
    }

    @Test
    void fullSeedHasFewVisitsAndStillJoinsRoomsAndNewcomers() {
        Peer.Builder small = network.peer().listen(SEED).actAsSeed().maxConnections(20);
        Peer seed = small.start();
        for (int i = 0; i < 40; i++) {
            honest.start(SEED).join("lobby");
            network.run(Duration.ofMillis(500));
        }
        network.run(Duration.ofMinutes(5));
        List<NeighborEvent> events = new ArrayList<>();
        seed.watchNeighbors(events::add);
        network.run(Duration.ofMinutes(4));
        long visits = events.stream().filter(event -> !event.connected()).count();
        assertTrue(visits > 0 && visits <= 40, visits + " visits");

        for (int i = 0; i < 40; i++) {
            honest.members.get(i).join("room-" + i % 20);
            network.run(Duration.ofMillis(500));
        }
        honest.run(10);
        honest.checkConnected();

        seed.close();
        honest.run(5);
        small.start();
        honest.start(SEED).join("lobby");
        honest.run(60);
        honest.checkConnected();
    }

    @Test
    void lateTopicOfAPeerWithManyFindsItsSubscriber() {
        network.peer().listen(SEED).actAsSeed().start();
        Member other = honest.start(SEED);
        Peer many = network.peer().seed(SEED).start();
        for (int i = 0; i < 999; i++) {
            other.join("t" + i);
            PeerSuite.subscribe(many.topic("t" + i).join());
        }
        honest.run(5);
        honest.start(SEED).join("late");

        network.await(many.topic("late").join().publish("x"), Duration.ofSeconds(10));
        assertEquals("one more", many.topic("one more").join().name());
    }

    /** 120 MB are more than all queues hold. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void publisherWaitsForASlowSubscriberButNotForAStuckOne(boolean stuck) {
        Member author = honest.start(SEED);
        author.join("hash");
        List<List<MessageId>> heard = List.of(new ArrayList<>(), new ArrayList<>());
        List<VirtualHost> hosts = new ArrayList<>();
        for (List<MessageId> ids : heard) {
            Peer peer = network.peer()
                    .listen("/ip4/0.0.0.0/tcp/1")
                    .seed(PeerSuite.address(author.peer))
                    .allow()
                    .start();
            peer.topic("hash").unsigned(MessageIds.SHA_256).join().subscribe(message -> ids.add(message.id()));
            hosts.add(network.network.listeners.get(peer.addresses().get(0).withoutPeerId()));
        }
        honest.run(2);
        hosts.get(1).pauseReading(true);
        for (int i = 0; i < 800 && !stuck; i++) {
            network.after(Duration.ofMillis(300L * i), () -> hosts.get(1).pauseReading(false));
            network.after(Duration.ofMillis(300L * i + 1), () -> hosts.get(1).pauseReading(true));
        }

        for (int i = 0; i < 1_200; i++) {
            network.await(
                    author.topics
                            .get("hash")
                            .publish(ByteBuffer.allocate(100_000).putInt(i).array()),
                    Duration.ofSeconds(1));
        }

        network.await(
                () -> heard.get(0).size() == 1_200 && (stuck || heard.get(1).size() == 1_200), Duration.ofMinutes(1));
        assertEquals(stuck, author.peer.stats().get("dropped_send_queue_full") > 0);
    }

    @Test
    void peerAmongSilentNeighborsReplacesThemUntilOneDelivers() {
        network.peer().listen(SEED).actAsSeed().start();
        Supplier<PeerTopic.Builder> passive = () -> network.peer()
                .listen("/ip4/0.0.0.0/tcp/1")
                .seed(SEED)
                .allow()
                .start()
                .topic("t");
        IntStream.range(0, 15)
                .forEach(i -> PeerSuite.subscribe(
                        passive.get().validate(message -> Verdict.IGNORE).join()));
        PeerTopic author = passive.get().join();
        for (int i = 0; i < 40; i++) {
            network.after(Duration.ofSeconds(i), () -> {
                var _ = author.publish("x");
            });
        }
        network.run(Duration.ofSeconds(1));
        List<Peer> peers = IntStream.range(0, 10)
                .mapToObj(i -> network.peer().seed(SEED).start())
                .toList();
        List<List<PeerMessage>> heard = peers.stream()
                .map(peer -> PeerSuite.subscribe(peer.topic("t").join()))
                .toList();
        network.run(Duration.ofSeconds(45));

        heard.forEach(each -> assertTrue(each.size() >= 35, each.size() + " of 40"));
        peers.forEach(peer -> assertEquals(11, peer.peers().size()));
    }
}
