package dev.hearsay.gossipsub.testing;

import static dev.hearsay.gossipsub.testing.PeerSuite.address;
import static dev.hearsay.gossipsub.testing.PeerSuite.subscribe;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.seeds.OneSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whom a peer dials, and when. All addresses are those of the virtual network. */
class DiscoveryTest implements OneSeed {
    private static final String ANY = "/ip4/0.0.0.0/tcp/4001";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SimulatedPeers network = SimulatedPeers.withSeed(seed());

    @ParameterizedTest
    @CsvSource({
        // seed, what it offers, what the user allows, whether that is dialed
        "/ip4/127.0.0.1, /ip4/127.0.0.2, , true",
        "/ip4/127.0.0.1, /ip4/10.9.9.9, , false",
        "/ip4/127.0.0.1, /ip4/44.0.0.2, , false",
        "/ip4/127.0.0.1, /ip4/44.0.0.2, 44.0.0.0/8, true",
        "/ip4/10.8.8.8, /ip4/192.168.0.1, , true",
        "/ip4/10.8.8.8, /ip4/192.168.0.1, 10.0.0.0/8, false",
        "/ip4/10.8.8.8, /ip4/10.9.9.9, none, false",
        "/ip4/10.8.8.8, /ip4/127.0.0.1, 0.0.0.0/0, false",
        "/ip4/10.8.8.8, /ip4/169.254.0.1, 0.0.0.0/0, false",
        "/ip4/10.8.8.8, /dns4/localhost, 0.0.0.0/0, false",
        "/ip4/44.0.0.1, /ip4/44.0.0.2, , true",
        "/ip4/44.0.0.1, /ip4/10.9.9.9, 0.0.0.0/0, false",
        "/ip4/44.0.0.1, /ip6/::ffff:10.9.9.9, , false",
        "/ip4/44.0.0.1, /ip6/::1, ::/0, false"
    })
    void onlyAllowedAddressesAreDialed(String seedHost, String offered, String allowed, boolean dialed) {
        Peer seed = network.peer().listen(seedHost + "/tcp/1").actAsSeed().start();
        subscribe(network.peer()
                .listen(ANY)
                .announce(offered + "/tcp/2")
                .seed(address(seed))
                .start()
                .topic("t")
                .join());
        Peer.Builder builder = network.peer().seed(address(seed));
        if (allowed != null) {
            builder.allow(allowed.equals("none") ? new String[0] : new String[] {allowed});
        }
        Peer peer = builder.start();
        subscribe(peer.topic("t").join());

        network.run(Duration.ofSeconds(5));

        assertEquals(dialed, peer.stats().get("dials") > 1);
        assertEquals(!dialed, peer.stats().get("dropped_address_not_allowed") > 0);
    }

    @Test
    void aSeedThatIsDownIsRedialedEverMoreRarelyAndNamedInFailures() {
        Peer peer = network.peer().seed("/ip4/10.9.9.9/tcp/1").start();
        PeerTopic topic = peer.topic("t").join();
        String failure = assertThrows(CompletionException.class, () -> network.await(topic.publish("x"), MINUTE))
                .getMessage();
        assertTrue(failure.endsWith("0 neighbors; /ip4/10.9.9.9/tcp/1: connection refused"), failure);

        network.run(Duration.ofMinutes(10));
        long dials = peer.stats().get("dials");
        assertTrue(dials >= 15 && dials <= 30, dials + " dials");

        network.peer().listen("/ip4/10.9.9.9/tcp/1").start();
        network.await(() -> peer.peers().size() == 1, MINUTE.plusSeconds(2));
    }

    @Test
    void aSeedThatReturnsWithAnotherKeyIsStillTheSeed() {
        Peer first = network.peer().listen("/ip4/10.9.9.9/tcp/1").actAsSeed().start();
        Peer alice = network.peer().listen(ANY).seed("/ip4/10.9.9.9/tcp/1").start();
        PeerTopic topic = alice.topic("t").publishTimeout(MINUTE).join();
        subscribe(topic);
        network.run(MINUTE);
        first.close();
        network.peer().listen("/ip4/10.9.9.9/tcp/1").actAsSeed().start();
        // Bob dials nobody, so Alice must take his address from the new seed.
        subscribe(network.peer()
                .listen(ANY)
                .seed("/ip4/10.9.9.9/tcp/1")
                .allow()
                .start()
                .topic("t")
                .join());

        network.await(topic.publish("x"), MINUTE);
    }

    @Test
    void aSeedThatHasDialedFirstStillAllowsAddresses() {
        Identity key = Identity.fromSeed(new byte[32]);
        Peer peer = network.peer()
                .listen(ANY)
                .seed("/ip4/10.9.9.9/tcp/1/p2p/" + key.peerId())
                .start();
        PeerTopic topic = peer.topic("t").join();
        network.run(Duration.ofMinutes(5));
        Peer seed = network.peer()
                .identity(key)
                .listen("/ip4/10.9.9.9/tcp/1")
                .actAsSeed()
                .seed(address(peer))
                .start();
        subscribe(network.peer()
                .listen(ANY)
                .seed(address(seed))
                .allow()
                .start()
                .topic("t")
                .join());

        network.await(topic.publish("x"), MINUTE);
    }

    @Test
    void aDirectPeerIsRedialedAndOutlastsReports() {
        Identity key = Identity.fromSeed(new byte[32]);
        Peer peer =
                network.peer().direct("/ip4/10.9.9.9/tcp/1/p2p/" + key.peerId()).start();
        List<PeerMessage> heard = subscribe(peer.topic("t").join());
        for (int run = 1; run <= 2; run++) {
            Peer friend =
                    network.peer().identity(key).listen("/ip4/10.9.9.9/tcp/1").start();
            for (int i = 0; i < 10; i++) {
                peer.report(friend.id(), "a test");
            }
            network.await(friend.topic("t").join().publish("x"), MINUTE);
            int wanted = run;
            network.await(() -> heard.size() == wanted, MINUTE);
            friend.close();
            network.run(Duration.ofSeconds(1));
        }
    }

    @Test
    void aSmallSeedServesMorePeersThanItHolds() {
        Peer seed = network.peer().listen(ANY).actAsSeed().maxConnections(12).start();
        List<List<PeerMessage>> heard = new ArrayList<>();
        List<Peer> peers = new ArrayList<>();
        PeerTopic last = null;
        for (int i = 0; i < 25; i++) {
            peers.add(network.peer().listen(ANY).seed(address(seed)).start());
            last = peers.get(i).topic("t").unsigned(MessageIds.SHA_256).join();
            heard.add(subscribe(last));
            network.run(Duration.ofMillis(500));
        }
        network.run(Duration.ofSeconds(3));
        seed.close();

        network.await(last.publish("x"), MINUTE);

        network.await(() -> heard.stream().allMatch(each -> each.size() == 1), Duration.ofSeconds(5));
        peers.forEach(peer ->
                assertTrue(peer.peers().stream().filter(each -> each.outbound()).count() <= 16));
    }

    @ParameterizedTest
    @CsvSource({
        "10.7.7.7, ",
        "127.0.0.1, dropped_address_not_allowed",
        "44.0.0.1, dropped_address_not_allowed",
        "none, dropped_name_not_resolved"
    })
    void announcedNameIsDialedIfItsAddressIsAllowed(String record, String drop) {
        network.dns("alice.example", record);
        Peer seed = network.peer().listen(ANY).actAsSeed().start();
        subscribe(network.peerAt("10.7.7.7")
                .listen(ANY)
                .announce("/dns4/alice.example/tcp/4001")
                .seed(address(seed))
                .start()
                .topic("t")
                .join());
        Peer bob = network.peer().seed(address(seed)).start();
        subscribe(bob.topic("t").join());
        network.run(Duration.ofSeconds(5));

        assertEquals(drop == null ? 2 : 1, bob.peers().size());
        assertEquals(drop == null ? 2 : 1, bob.stats().get("dials"));
        assertTrue(drop == null || bob.stats().get(drop) > 0);
    }

    @Test
    void dnsaddrSeedIsFollowedThroughNestedRecordsAndMoves() {
        Peer first = network.peerAt("10.7.7.7").listen(ANY).start();
        Peer second = network.peer().listen(ANY).start();
        network.dns("_dnsaddr.example.org", "v=other", "dnsaddr=/dnsaddr/example.org", "dnsaddr=/dnsaddr/a.example.org")
                .dns(
                        "_dnsaddr.a.example.org",
                        "dnsaddr=/ip4/10.7.7.7/udp/1/quic-v1",
                        "dnsaddr=/dns/a.example.org/tcp/4001/p2p/" + first.id())
                .dns("a.example.org", "10.7.7.7");
        network.peer().seed(" /DNSADDR/Example.org ").start();
        network.await(() -> first.peers().size() == 1, MINUTE);

        network.dns("_dnsaddr.example.org", "dnsaddr=" + address(second));
        first.close();

        network.await(() -> second.peers().size() == 1, MINUTE);
    }

    @ParameterizedTest
    @CsvSource({
        "other.org, no TXT records for _dnsaddr.other.org",
        "example.org, /ip4/10.7.7.7/tcp/1 is not in an allowed network",
        "example.org/p2p/ID, no matching TCP address"
    })
    void unusableDnsaddrSeedIsNamedInFailures(String name, String cause) {
        network.dns("_dnsaddr.example.org", "dnsaddr=/ip4/10.7.7.7/tcp/1");
        String id = Identity.fromSeed(new byte[32]).peerId().toString();
        Peer peer = network.peer()
                .seed("/dnsaddr/" + name.replace("ID", id))
                .allow("44.0.0.0/8")
                .start();
        CompletableFuture<MessageId> published = peer.topic("t").join().publish("x");

        String failure = assertThrows(CompletionException.class, () -> network.await(published, MINUTE))
                .getMessage();

        assertTrue(failure.contains(cause), failure);
        assertEquals(0, peer.stats().get("dials"));
    }

    @Test
    void bannedSeedIsNotDialedUntilItsBanEnds() {
        Peer seed = network.peer().listen(ANY).start();
        Peer peer = network.peer().seed(address(seed)).start();
        peer.ban(seed.id(), MINUTE);
        network.run(MINUTE.minusSeconds(1));
        assertEquals(0, peer.stats().get("dials"));

        network.await(() -> peer.peers().size() == 1, Duration.ofSeconds(3));
    }
}
