package dev.hearsay.gossipsub.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.Explanation;
import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerException;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.PeerInfo;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.gossipsub.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a peer does on every host: over sockets and in virtual time. */
abstract class PeerSuite {
    private static final String LOOPBACK = "/ip4/127.0.0.1/tcp/0";

    private final List<Peer> started = new ArrayList<>();

    abstract Peer.Builder builder();

    abstract void await(BooleanSupplier condition);

    @AfterEach
    void stop() {
        started.forEach(Peer::close);
    }

    @Test
    void aMessagePublishedRightAfterTheStartArrivesSigned() {
        Peer alice = listener();
        List<PeerMessage> heard = subscribe(alice.topic("news").join());
        Peer bob = dialing(alice);
        PeerTopic news = bob.topic("news").join();
        List<PeerMessage> own = subscribe(news);

        MessageId id = value(news.publish("hello"));

        await(() -> heard.size() == 1 && own.size() == 1);
        PeerMessage message = heard.get(0);
        assertEquals(List.of("news", "hello", id), List.of(message.topic(), message.text(), message.id()));
        assertEquals(Optional.of(bob.id()), message.author());
        assertEquals(List.of(bob.id()), message.forwarders());
        assertTrue(message.sequence().orElseThrow() > 1_700_000_000_000_000_000L, "starts at the clock");
    }

    @Test
    void theFirstMessageIsRelayedBeforeAnyHeartbeatHasBuiltAMesh() {
        Peer hub = listener();
        subscribe(hub.topic("news").join());
        List<PeerMessage> heard = subscribe(dialing(hub).topic("news").join());
        await(() -> hub.peers().stream().anyMatch(each -> each.topics().contains("news")));

        Peer author = dialing(hub);
        value(author.topic("news").join().publish("hello"));
        author.close();

        await(() -> heard.size() == 1);
        assertEquals(hub.id(), heard.get(0).forwarder());
        assertEquals(Optional.of(author.id()), heard.get(0).author());
    }

    @Test
    void strangersMeetThroughASeedAndLaterThroughTheirAddressBook(@TempDir Path folder) {
        Peer seed = start(builder().listen(LOOPBACK).actAsSeed());
        Peer alice = start(builder().listen(LOOPBACK).seed(address(seed)));
        List<PeerMessage> heard = subscribe(alice.topic("news").join());
        Peer bob = start(builder().seed(address(seed)).addressBook(folder.resolve("peers")));
        value(bob.topic("news").join().publish("one"));
        await(() -> heard.size() == 1);
        bob.close();
        seed.close();

        Peer later = start(builder().addressBook(folder.resolve("peers")));
        value(later.topic("news").join().publish("two"));

        await(() -> heard.size() == 2);
    }

    @Test
    void aPublishThatNobodyTakesFailsAndSaysWhy() {
        Peer seed = start(builder().listen(LOOPBACK).actAsSeed());
        Peer peer = dialing(seed);
        await(() -> peer.peers().size() == 1);
        PeerTopic news =
                peer.topic("news").publishTimeout(Duration.ofMillis(200)).join();

        assertEquals(
                "cannot publish to 'news': no neighbor took the message within 200ms: none subscribes; "
                        + "this peer has 1 neighbor",
                failure(news.publish("hello")));
        assertEquals(1, peer.stats().get("publishes_failed"));
    }

    @Test
    void unsignedMessagesAreKnownByTheirContent() {
        Peer alice = listener();
        List<PeerMessage> heard =
                subscribe(alice.topic("tx").unsigned(MessageIds.SHA_256).join());
        PeerTopic tx = dialing(alice).topic("tx").unsigned(MessageIds.SHA_256).join();

        MessageId id = value(tx.publish("abc"));

        assertEquals("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad", id.toString());
        assertTrue(failure(tx.publish("abc")).contains("has been seen already"));
        await(() -> heard.size() == 1);
        assertEquals(Optional.empty(), heard.get(0).author());
    }

    @Test
    void onlyAcceptedMessagesGoOnAndEachDropHasItsReason() {
        Peer hub = listener();
        List<PeerMessage> heard = subscribe(hub.topic("tx")
                .validateAsync(message -> CompletableFuture.completedFuture(
                        message.text().equals("null") ? null : Verdict.valueOf(message.text())))
                .join());
        List<PeerMessage> behind = subscribe(dialing(hub).topic("tx").join());
        await(() -> hub.stats().get("mesh_links") == 1);
        PeerTopic tx = dialing(hub).topic("tx").join();

        List.of("IGNORE", "throws", "null", "REJECT", "ACCEPT").forEach(text -> value(tx.publish(text)));

        await(() -> !heard.isEmpty() && !behind.isEmpty());
        assertEquals(List.of("ACCEPT"), texts(heard));
        assertEquals(List.of("ACCEPT"), texts(behind));
        assertEquals(
                List.of(1L, 2L, 1L),
                List.of("dropped_ignored", "dropped_validator_failed", "dropped_rejected").stream()
                        .map(hub.stats()::get)
                        .toList());
    }

    @Test
    void aVerdictThatNeverComesIsATimeoutAndNoPenalty() {
        Peer alice = listener();
        subscribe(alice.topic("tx")
                .validateAsync(message -> new CompletableFuture<>())
                .validationTimeout(Duration.ofMillis(50))
                .join());
        Peer bob = dialing(alice);

        value(bob.topic("tx").join().publish("x"));

        await(() -> alice.stats().get("dropped_validation_timeout") == 1);
        assertEquals(0, alice.stats().get("validating"));
        assertTrue(alice.explain(bob.id()).score() >= 0);
    }

    @Test
    void aPeerDoesNotPublishWhatItsOwnValidatorRefuses() {
        PeerTopic tx =
                listener().topic("tx").validate(message -> Verdict.REJECT).join();
        assertEquals("cannot publish to 'tx': this peer's validator rejected the message", failure(tx.publish("x")));
    }

    @Test
    void aLiarIsGraylistedAndStaysOut() {
        Peer alice = listener();
        subscribe(alice.topic("tx").validate(message -> Verdict.REJECT).join());
        Peer liar = start(builder());
        value(liar.connect(alice.addresses().get(0)));
        PeerTopic tx = liar.topic("tx").join();

        IntStream.range(0, 5).forEach(i -> {
            var _ = tx.publish("lie " + i);
        });

        await(() -> alice.explain(liar.id()).standing() == Explanation.Standing.GRAYLISTED
                && liar.peers().isEmpty());
        assertTrue(alice.explain(liar.id()).toString().contains("invalid"), alice.explain(liar.id())::toString);
        await(liar.connect(alice.addresses().get(0))::isDone);
        await(() -> liar.peers().isEmpty());
        assertEquals(List.of(), alice.peers());
    }

    @Test
    void aBurstArrivesWholeAndInOrder() {
        Peer alice = listener();
        List<PeerMessage> heard = subscribe(alice.topic("t")
                .unsigned(MessageIds.SHA_256)
                .validate(message -> Verdict.ACCEPT)
                .validationTimeout(Duration.ofMinutes(1))
                .join());
        PeerTopic topic = dialing(alice)
                .topic("t")
                .unsigned(MessageIds.SHA_256)
                .publishTimeout(Duration.ofMinutes(1))
                .join();
        // More than a lane holds without a pause, and more than a connection queues.
        List<String> texts =
                IntStream.range(0, 2_500).mapToObj(i -> i + " ".repeat(4_000)).toList();

        value(CompletableFuture.allOf(texts.stream().map(topic::publish).toArray(CompletableFuture<?>[]::new)));

        await(() -> heard.size() == texts.size());
        assertTrue(texts.equals(texts(heard)));
    }

    @Test
    void theLargestMessageArrivesAndALargerOneIsRefusedAtOnce() {
        Peer alice = start(builder().listen(LOOPBACK).maxMessageBytes(2048));
        List<PeerMessage> heard = subscribe(alice.topic("t").join());
        PeerTopic topic = start(builder().seed(address(alice)).maxMessageBytes(2048))
                .topic("t")
                .join();

        int size = 2048;
        CompletableFuture<MessageId> published = null;
        while (published == null) {
            try {
                published = topic.publish(new byte[size]);
            } catch (IllegalArgumentException e) {
                assertTrue(e.getMessage().contains("the limit is 2048"), e.getMessage());
                size--;
            }
        }

        value(published);
        await(() -> heard.size() == 1);
        assertTrue(size > 1900 && heard.get(0).data().length == size, size + " bytes");
    }

    @Test
    void requestsAreAnsweredOrRefused() {
        Peer alice = listener();
        alice.serve("/echo/1", (from, body) -> switch (new String(body, UTF_8)) {
            case "refuse" -> null;
            case "throw" -> throw new IllegalStateException("a secret");
            case "who" -> from.toString().getBytes(UTF_8);
            default -> body;
        });
        Peer bob = start(builder());
        assertTrue(failure(bob.request(alice.id(), "/echo/1", new byte[0])).contains("not connected"));
        value(bob.connect(alice.addresses().get(0)));

        assertArrayEquals(new byte[0], value(bob.request(alice.id(), "/echo/1", new byte[0])));
        assertEquals(
                bob.id().toString(),
                new String(value(bob.request(alice.id(), "/echo/1", "who".getBytes(UTF_8))), UTF_8));
        assertTrue(failure(bob.request(alice.id(), "/echo/1", "refuse".getBytes(UTF_8)))
                .endsWith(" failed: the peer refused the request"));
        assertFalse(failure(bob.request(alice.id(), "/echo/1", "throw".getBytes(UTF_8)))
                .contains("secret"));
        assertTrue(failure(bob.request(alice.id(), "/other/1", new byte[0])).contains("does not"));
    }

    @Test
    void neighborsDescribeThemselves() {
        Peer alice = listener();
        alice.serve("/echo/1", (from, body) -> body);
        subscribe(alice.topic("news").join());
        Peer bob = start(builder());

        assertEquals(alice.id(), value(bob.connect(alice.addresses().get(0).withoutPeerId())));

        await(() -> bob.peers().stream()
                .anyMatch(each -> !each.agent().isEmpty() && !each.topics().isEmpty()));
        PeerInfo info = bob.peers().get(0);
        assertTrue(info.outbound()
                && info.agent().startsWith("hearsay")
                && info.protocols().contains("/echo/1"));
        assertEquals(List.of("news"), info.topics());
        assertEquals(List.of(alice.addresses().get(0).withoutPeerId()), info.listenAddresses());
        assertFalse(value(bob.ping(alice.id())).isZero());
    }

    @Test
    void aWrongIdOrATakenPortIsNamed() {
        Peer alice = listener();
        Multiaddr place = alice.addresses().get(0).withoutPeerId();
        PeerId other = Identity.fromSeed(new byte[32]).peerId();

        String failure = failure(start(builder()).connect(place.withPeerId(other)));

        assertTrue(failure.contains(alice.id().toString()), failure);
        String taken = assertThrows(PeerException.class, builder().listen(place.toString())::start)
                .getMessage();
        assertTrue(taken.contains(place.toString()) && taken.contains("in use"), taken);
    }

    @Test
    void aClosedTopicIsLeftAndCanBeJoinedAgain() {
        Peer alice = listener();
        PeerTopic first = alice.topic("news").join();
        List<PeerMessage> before = subscribe(first);
        assertThrows(IllegalStateException.class, alice.topic("news")::join);
        Peer bob = dialing(alice);
        await(() -> bob.peers().stream().anyMatch(each -> !each.topics().isEmpty()));

        first.close();

        await(() -> bob.peers().get(0).topics().isEmpty());
        assertTrue(failure(first.publish("x")).contains("closed"));
        List<PeerMessage> after = subscribe(alice.topic("news").join());
        value(bob.topic("news").join().publish("hello"));
        await(() -> after.size() == 1);
        assertEquals(List.of(), before);
    }

    @Test
    void closingFailsWhatWaits() {
        Peer peer = listener();
        PeerTopic news = peer.topic("news").join();
        CompletableFuture<MessageId> waiting = news.publish("x");

        peer.close();

        assertTrue(failure(waiting).contains("closed"));
        assertTrue(failure(news.publish("y")).contains("closed"));
        assertThrows(IllegalStateException.class, peer.topic("other")::join);
        assertEquals(List.of(), peer.peers());
        assertEquals(0, peer.stats().get("published"));
    }

    @Test
    void onePayloadArrivesOnBothOfItsTopics() {
        Peer alice = listener();
        Peer bob = dialing(alice);
        List<List<PeerMessage>> heard = new ArrayList<>();
        List<PeerTopic> topics = new ArrayList<>();
        for (String name : List.of("a", "b")) {
            heard.add(subscribe(alice.topic(name).unsigned(MessageIds.SHA_256).join()));
            topics.add(bob.topic(name).unsigned(MessageIds.SHA_256).join());
        }
        for (int i = 0; i < 100; i++) {
            for (PeerTopic topic : topics) {
                var _ = topic.publish(i + " ".repeat(10_000));
            }
        }

        await(() -> heard.stream().allMatch(each -> each.size() == 100));
    }

    @Test
    void presetSetsTheIdsThatTheApplicationSees() {
        Peer alice = listener();
        List<PeerMessage> heard =
                subscribe(alice.topic("t").ids(MessageIds.RUST).join());
        Peer bob = dialing(alice);
        MessageId id = value(bob.topic("t").ids(MessageIds.RUST).join().publish("x"));
        await(() -> heard.size() == 1);

        assertEquals(id, heard.get(0).id());
        assertEquals(
                bob.id().toString() + heard.get(0).sequence().orElseThrow(),
                id.bytes().text());
        assertThrows(IllegalStateException.class, bob.topic("u").unsigned(MessageIds.RUST)::join);
    }

    @Test
    void subscriberThatServesAsSeedIntroducesItsNeighbors() {
        Peer hub = listener();
        subscribe(hub.topic("t").join());
        Peer alice = start(builder().listen(LOOPBACK).seed(address(hub)));
        subscribe(alice.topic("t").join());
        await(() -> hub.stats().get("mesh_links") == 1);
        subscribe(dialing(hub).topic("t").join());

        await(() -> alice.peers().size() == 2);
    }

    @Test
    void applicationHearsOfNeighborsAndDisconnectsOrBansThem() {
        Peer alice = listener();
        Peer bob = listener();
        Multiaddr address = bob.addresses().get(0);
        value(alice.connect(address));
        List<String> events = new CopyOnWriteArrayList<>();
        alice.watchNeighbors(
                event -> events.add(event.connected() ? event.peer().toString() : event.cause()));
        alice.disconnect(bob.id());
        await(() -> events.size() == 2 && bob.peers().isEmpty());
        value(alice.connect(address));

        alice.ban(bob.id(), Duration.ofSeconds(Long.MAX_VALUE));
        await(() -> events.size() == 4 && bob.peers().isEmpty());
        assertTrue(failure(alice.connect(address)).endsWith("it is banned"));
        await(() -> alice.stats().get("neighbors") == 0 && bob.peers().isEmpty());
        alice.unban(bob.id());
        value(alice.connect(address));

        await(() -> events.size() == 5);
        String id = bob.id().toString();
        assertEquals(List.of(id, "the application disconnected it", id, "it is banned", id), events);
    }

    @Test
    void bannedPeerCannotDialIn() {
        Peer alice = listener();
        Peer bob = start(builder());
        alice.ban(bob.id(), Duration.ofHours(1));
        await(bob.connect(alice.addresses().get(0))::isDone);

        await(() -> alice.stats().get("dropped_banned") == 1 && bob.peers().isEmpty());
    }

    @Test
    void neighborsLearnOfAProtocolThatIsServedLater() {
        Peer alice = listener();
        Peer bob = dialing(alice);
        await(() -> bob.peers().stream().anyMatch(each -> !each.protocols().isEmpty()));
        alice.serve("/late/1", (from, body) -> body);

        await(() -> bob.peers().get(0).protocols().contains("/late/1"));
    }

    Peer start(Peer.Builder builder) {
        Peer peer = builder.start();
        started.add(peer);
        return peer;
    }

    Peer listener() {
        return start(builder().listen(LOOPBACK));
    }

    Peer dialing(Peer seed) {
        return start(builder().seed(address(seed)));
    }

    static String address(Peer peer) {
        return peer.addresses().get(0).toString();
    }

    static List<PeerMessage> subscribe(PeerTopic topic) {
        List<PeerMessage> heard = new CopyOnWriteArrayList<>();
        topic.subscribe(heard::add);
        return heard;
    }

    static List<String> texts(List<PeerMessage> messages) {
        return messages.stream().map(PeerMessage::text).toList();
    }

    <T> T value(CompletableFuture<T> future) {
        await(future::isDone);
        return future.join();
    }

    String failure(CompletableFuture<?> future) {
        Throwable cause =
                assertThrows(CompletionException.class, () -> value(future)).getCause();
        return assertInstanceOf(PeerException.class, cause).getMessage();
    }
}
