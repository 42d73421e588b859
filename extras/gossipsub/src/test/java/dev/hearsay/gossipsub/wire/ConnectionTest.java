package dev.hearsay.gossipsub.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.node.Reply;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.router.Version;
import dev.hearsay.gossipsub.wire.Recorder.Outcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two connections in memory and in virtual time: {@code a} dials {@code b}. */
class ConnectionTest {
    private static final String ECHO = "/echo/1";
    private static final Rpc GRAFT =
            new Rpc(List.of(), List.of(), List.of(), List.of(), List.of("t"), List.of(), List.of());

    private End a = new End(End.local(1, false), End.ADDRESS, true);
    private End b = new End(End.local(2, false), End.ADDRESS, false);
    private long now;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bothSidesLearnWhoTheOtherIs(boolean mplex) throws IOException {
        connect(mplex);

        assertTrue(a.log.containsAll(List.of("secured " + b.local.id(), "gossips V1_2")), a.log::toString);
        assertTrue(b.log.contains("identified a?1 [/ip4/192.0.2.1/tcp/1]"), b.log::toString);
        assertEquals(a.local.id(), PeerRecord.open(b.record).orElseThrow().peer());
    }

    @Test
    void aWrongIdIsNamedAndTheOtherSideDoesNotLearnOurs() {
        LocalPeer expected = End.local(3, false);
        a = new End(End.local(1, false), End.ADDRESS.withPeerId(expected.id()), true);

        assertFails("the peer there is " + b.local.id() + ", not " + expected.id(), this::settle);
        assertTrue(a.connection.output().isEmpty());
    }

    @Test
    void dialingOurselvesIsNamed() {
        b = new End(End.local(1, false), End.ADDRESS, false);
        assertFails("has our own id", this::settle);
    }

    @Test
    void anotherProtocolIsNamed() {
        assertFails(
                "does not speak libp2p: it began with \"SSH-2.0??\"",
                () -> a.connection.receive(ByteBuffer.wrap("SSH-2.0\r\n".getBytes(UTF_8))));
    }

    @Test
    void endlessProposalsEndTheConnection() {
        byte[] proposals = ("\u0013/multistream/1.0.0\n" + "\u0003/x\n".repeat(Bounds.MAX_PROPOSALS)).getBytes(UTF_8);
        assertFails("proposed 16 protocols", () -> b.connection.receive(ByteBuffer.wrap(proposals)));
    }

    @Test
    void aChangedOrRepeatedRecordEndsTheConnection() throws IOException {
        connect(false);
        a.session.send(GRAFT);
        Buffer out = a.connection.output();
        byte[] record = out.take(out.size());
        b.connection.receive(ByteBuffer.wrap(record));

        assertFails("was changed on its way", () -> b.connection.receive(ByteBuffer.wrap(record)));
        assertEquals(List.of(GRAFT), b.rpcs);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void messagesOfAnySizeArriveInOrder(boolean mplex) throws IOException {
        connect(mplex);
        List<Rpc> sent = new ArrayList<>();
        for (int size : new int[] {0, 1, 65_500, End.MAX_MESSAGE_BYTES - 11, 127, 300_000}) {
            sent.add(Rpc.of(message(size)));
            assertTrue(a.session.send(id(size), message(size), null));
        }
        settle();

        assertEquals(sent, b.rpcs);
        assertEquals(0, b.session.heldBytes());
    }

    @Test
    void controlOvertakesQueuedMessagesAndAQueuedCopyCanBeCancelled() throws IOException {
        connect(false);
        for (int i = 0; i < 3; i++) {
            a.session.send(id(i), message(100_000 + i), new Outcome<>());
        }
        a.sendTo(b);
        a.session.send(GRAFT);
        a.session.cancel("t", id(0));
        a.session.cancel("t", id(1));
        assertEquals(1, a.session.takeSent().size(), "the first has begun, and is not out yet");
        settle();

        assertEquals(List.of(Rpc.of(message(100_000)), GRAFT, Rpc.of(message(100_002))), b.rpcs);
        assertEquals(2, a.session.takeSent().size());
    }

    @Test
    void aFullQueueRefusesMessagesButNotControlAndFailsItsRepliesAtTheClose() throws IOException {
        connect(false);
        Rpc.Message large = message(1_000_000);
        List<Outcome<Void>> queued = new ArrayList<>();
        for (Outcome<Void> next = new Outcome<>();
                a.session.send(id(queued.size()), large, next);
                next = new Outcome<>()) {
            queued.add(next);
        }
        assertEquals(Bounds.SEND_QUEUE_BYTES / 1_000_000, queued.size());
        assertTrue(a.session.send(GRAFT));
        assertFalse(IntStream.range(0, Bounds.CONTROL_QUEUE_BYTES / 100).allMatch(i -> a.session.send(GRAFT)));

        a.sendTo(b);
        a.connection.close("gone");
        queued.forEach(reply -> assertEquals("failed: gone", reply.soFar()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPausedReaderHoldsLittleAndLosesNothing(boolean mplex) throws IOException {
        connect(mplex);
        b.local.pause(true);
        IntStream.range(0, 20).forEach(i -> a.session.send(id(i), message(100_000), null));
        settle();
        Outcome<Bytes> answer = request(Bytes.of("hi"));
        settle();

        assertEquals(List.of(), b.rpcs);
        assertTrue(b.session.heldBytes() < Bounds.STREAM_WINDOW_BYTES + 65_536);
        assertEquals(mplex ? "pending" : "hi", answer.soFar());

        b.local.pause(false);
        b.session.resume();
        settle();
        assertEquals(20, b.rpcs.size());
    }

    @Test
    void whatCameDuringAPauseIsReadWhenTheSocketCloses() throws IOException {
        connect(false);
        b.local.pause(true);
        a.session.send(GRAFT);
        settle();
        b.session.readRest();
        assertEquals(List.of(GRAFT), b.rpcs);
    }

    @Test
    void anOversizedRpcIsSkippedWithoutBeingHeld() throws IOException {
        connect(false);
        writeFrame(Collections.nCopies(21, message(200_000)));
        a.session.send(id(1), message(1), null);
        a.sendTo(b);
        assertEquals(0, b.session.heldBytes());
        settle();

        assertEquals(List.of(DropReason.OVERSIZED), b.drops);
        assertEquals(List.of(Rpc.of(message(1))), b.rpcs);
    }

    @Test
    void aFrameOfJsLibp2pLosesOnlyItsOversizedMessage() throws IOException {
        connect(false);
        List<Rpc.Message> messages = new ArrayList<>(Collections.nCopies(15, message(200_000)));
        messages.add(3, message(End.MAX_MESSAGE_BYTES));
        writeFrame(messages);
        settle();

        assertEquals(15, received(Rpc::messages).size());
        assertEquals(List.of(DropReason.OVERSIZED), b.drops);
    }

    @Test
    void shortEntriesAreSplitAtTheCountsThatRustAndGoAccept() throws IOException {
        connect(false);
        List<Rpc.Subscription> topics = IntStream.range(0, 300)
                .mapToObj(i -> new Rpc.Subscription("t" + i, true))
                .toList();
        List<MessageId> ids = IntStream.range(0, 1_000).mapToObj(i -> id(i)).toList();
        a.session.send(new Rpc(topics, List.of(), List.of(), List.of(), List.of(), List.of(), ids));
        settle();

        assertEquals(topics, received(Rpc::subscriptions));
        assertEquals(ids, received(Rpc::idontwant));
        for (Rpc rpc : b.rpcs) {
            assertTrue(rpc.subscriptions().size() <= 100 && rpc.idontwant().size() <= 10);
        }
    }

    @Test
    void aMalformedRpcIsSkippedAndAFloodOfThemEndsTheConnection() throws IOException {
        connect(false);
        Stream gossip = a.session.muxer().find(3, true);
        write(gossip, "0100");
        a.session.send(GRAFT);
        settle();
        assertEquals(List.of(DropReason.MALFORMED), b.drops);
        assertEquals(List.of(GRAFT), b.rpcs);

        write(gossip, "0100".repeat(1_000));
        assertFails("keeps sending malformed input", this::settle);
        assertEquals(Bounds.MAX_MALFORMED_PER_TICK + 1, b.drops.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptyAnswerARefusalAndAnUnknownProtocolAreToldApart(boolean mplex) throws IOException {
        connect(mplex);
        b.handler = (body, answer) -> {
            if (body.length() == 0) {
                answer.done(body);
            } else {
                answer.failed("no");
            }
        };
        Outcome<Bytes> empty = request(Bytes.EMPTY);
        Outcome<Bytes> refused = request(Bytes.of("x"));
        Outcome<Bytes> unknown = new Outcome<>();
        a.session.request("/other/1", Bytes.EMPTY, unknown);
        settle();

        assertEquals("", empty.soFar());
        assertEquals("failed: the peer refused the request", refused.soFar());
        assertEquals("failed: the peer does not support /other/1", unknown.soFar());
    }

    @Test
    void oversizedRequestsAndAnswersFail() throws IOException {
        connect(false);
        Bytes huge = Bytes.adopt(new byte[End.MAX_MESSAGE_BYTES + 1]);
        b.handler = (body, answer) -> answer.done(huge);
        Outcome<Bytes> large = request(huge);
        Outcome<Bytes> small = request(Bytes.EMPTY);
        settle();

        assertEquals("failed: the peer refused the request", large.soFar());
        assertEquals("failed: the answer has more than 1048576 bytes, which is the limit", small.soFar());
        assertEquals(List.of(DropReason.OVERSIZED), b.drops);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void manyRequestsTakeTurnsUpToABound(boolean mplex) throws IOException {
        connect(mplex);
        List<Outcome<Bytes>> answers = IntStream.range(0, Bounds.MAX_REQUESTS + Bounds.MAX_WAITING_REQUESTS)
                .mapToObj(i -> request(Bytes.of("" + i)))
                .toList();
        assertNull(a.session.request(ECHO, Bytes.EMPTY, new Outcome<>()));
        settle();

        IntStream.range(0, answers.size())
                .forEach(i -> assertEquals("" + i, answers.get(i).soFar()));
        assertEquals(List.of(), b.drops);
    }

    @Test
    void resettingRequestsDoesNotMakeRoomWhileTheApplicationWorksOnThem() throws IOException {
        connect(false);
        List<Reply<Bytes>> working = new ArrayList<>();
        b.handler = (body, answer) -> working.add(answer);
        for (int i = 0; i < Bounds.MAX_REQUESTS + 2; i++) {
            Call call = a.session.request(ECHO, Bytes.EMPTY, new Outcome<>());
            settle();
            call.fail("timeout");
        }
        assertEquals(Bounds.MAX_REQUESTS, working.size());
        assertEquals(Collections.nCopies(2, DropReason.STREAM_LIMIT), b.drops);

        working.get(0).done(Bytes.EMPTY);
        a.session.request(ECHO, Bytes.EMPTY, new Outcome<>());
        settle();
        assertEquals(Bounds.MAX_REQUESTS + 1, working.size());
    }

    @Test
    void theCloseFailsRunningAndWaitingRequests() throws IOException {
        connect(false);
        List<Outcome<Bytes>> answers =
                IntStream.range(0, 20).mapToObj(i -> request(Bytes.EMPTY)).toList();
        a.connection.close("gone");
        answers.forEach(answer -> assertEquals("failed: gone", answer.soFar()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void streamsBeyondTheLimitAreResetAndSilentOnesTimeOut(boolean mplex) throws IOException {
        connect(mplex);
        List<Stream> streams = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            streams.add(a.session.muxer().open());
            streams.get(i).mayIdle = true;
            streams.get(i).wake();
        }
        settle();
        // GossipSub has one.
        assertEquals(
                Bounds.MAX_INBOUND_STREAMS - 1,
                streams.stream().filter(s -> !s.closed).count());
        assertEquals(Collections.nCopies(9, DropReason.STREAM_LIMIT), b.drops);

        pass(50);
        assertTrue(streams.stream().allMatch(stream -> stream.closed));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anIdleConnectionLastsAndASilentOneEnds(boolean mplex) throws IOException {
        connect(mplex);
        pass(600);
        a.session.send(GRAFT);
        settle();
        assertEquals(List.of(GRAFT), b.rpcs);

        assertFails("not responded for 45 s", () -> {
            for (int second = 0; second < 47; second++) {
                b.connection.tick(now + SECONDS.toNanos(second));
            }
        });
    }

    @Test
    void aPeerThatAnswersPingsAndNeverReadsRpcsIsGivenUp() throws IOException {
        connect(false);
        b.local.pause(true);
        a.session.send(id(0), message(900_000), null);
        assertFails("our GossipSub stream ended: the stream made no progress for 45 s", () -> pass(50));
    }

    @Test
    void aPushChangesOnlyWhatItNamesAndPushesAreBounded() throws IOException {
        connect(false);
        for (int i = 0; i < Bounds.MAX_PUSHES_PER_TICK + 1; i++) {
            new Call(Identify.PUSH_PROTOCOL, Bytes.of(new byte[] {3, 0x32, 1, 'x'}), 0, new Outcome<>())
                    .start(a.session.muxer());
        }
        settle();

        assertEquals(4, Collections.frequency(b.log, "identified x [/ip4/192.0.2.1/tcp/1]"));
        assertEquals(List.of(DropReason.STREAM_LIMIT), b.drops);
    }

    @Test
    void aSecondGossipStreamReplacesTheFirst() throws IOException {
        connect(false);
        Stream first = a.session.muxer().find(3, true);
        new Call(Version.V1_1.protocol(), Bytes.EMPTY, 0, new Outcome<>()).start(a.session.muxer());
        settle();

        assertTrue(first.closed);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void streamThatThePeerEndsIsReopenedWithItsQueue(boolean mplex, boolean reset) throws IOException {
        connect(mplex);
        b.session.endInbound(reset);
        b.sendTo(a);
        a.session.send(id(1), message(1), null);
        settle();

        assertEquals(List.of(Rpc.of(message(1))), b.rpcs);
        assertEquals(1, Collections.frequency(a.log, "reopened"));
    }

    @Test
    void peerThatKeepsEndingOurStreamIsGivenUp() throws IOException {
        connect(false);
        for (int minute = 0; minute < 2; minute++) {
            pass(60);
            for (int i = 0; i < Bounds.MAX_REOPENINGS; i++) {
                b.session.endInbound(true);
                settle();
            }
        }
        b.session.endInbound(true);

        assertFails("our GossipSub stream ended: the peer reset the stream", this::settle);
    }

    @Test
    void largeControlArrivesWholeInFramesThatRustAccepts() throws IOException {
        connect(false);
        List<MessageId> ids =
                IntStream.range(0, 5_000).mapToObj(i -> id(1_000_000 + i)).toList();
        List<String> topics =
                IntStream.range(0, 1_000).mapToObj(i -> "ä".repeat(100) + i).toList();
        List<Rpc.PeerInfo> peers = Collections.nCopies(16, new Rpc.PeerInfo(a.local.id(), Bytes.of(new byte[4_096])));
        a.session.send(new Rpc(
                topics.stream().map(topic -> new Rpc.Subscription(topic, true)).toList(),
                List.of(),
                List.of(new Rpc.IHave("t", ids)),
                ids,
                topics,
                List.of(new Rpc.Prune("t", peers, 60)),
                ids));
        settle();

        for (Rpc rpc : b.rpcs) {
            Buffer frame = new Buffer();
            RpcCodec.write(rpc, frame);
            assertTrue(frame.readVarint() <= 16_384);
        }
        assertEquals(
                topics,
                received(Rpc::subscriptions).stream()
                        .map(Rpc.Subscription::topic)
                        .toList());
        assertEquals(topics, received(Rpc::graft));
        assertEquals(
                ids,
                received(Rpc::ihave).stream()
                        .flatMap(each -> each.ids().stream())
                        .toList());
        assertEquals(ids, received(Rpc::iwant));
        assertEquals(ids, received(Rpc::idontwant));
        assertEquals(List.of(new Rpc.Prune("t", peers.subList(0, 3), 60)), received(Rpc::prune));
    }

    @ParameterizedTest
    @CsvSource({
        "false, 010000000000000100000000, 1, version 1",
        "false, 000100010000000200000000, 1, not its to open",
        "false, 000100010000000300000000, 1, opened stream 3 twice",
        "false, 000000000000000300080001, 1, more than a stream's window",
        "false, 000300000000000000000001, 1, yamux error 1",
        "false, 000200010000000000000007, 6000, does not read",
        "true, 0700, 1, flag 7",
        "true, 0a818040, 1, 1048577 bytes",
        "true, ffffffffffffffffff, 1, varint is longer"
    })
    void aBrokenFrameEndsTheConnection(boolean mplex, String hex, int times, String cause) throws IOException {
        connect(mplex);
        a.session.muxer().control.write(HexFormat.of().parseHex(hex.repeat(times)));
        a.wantsWrite();
        assertFails(cause, () -> {
            a.sendTo(b);
            a.sendTo(b);
        });
    }

    /** Two of ours would agree on yamux, so for mplex the dialling side forgets it. */
    private void connect(boolean mplex) throws IOException {
        if (mplex) {
            a = new End(End.local(1, true), End.ADDRESS, true);
            b = new End(End.local(2, true), End.ADDRESS, false);
            a.local.muxers.remove(Yamux.PROTOCOL);
        }
        b.local.serve(ECHO);
        settle();
        assertEquals(mplex, b.session.muxer() instanceof Mplex);
    }

    private void settle() throws IOException {
        End.settle(a, b);
    }

    private void pass(int seconds) throws IOException {
        for (int i = 0; i < seconds; i++) {
            now += SECONDS.toNanos(1);
            a.connection.tick(now);
            b.connection.tick(now);
            settle();
        }
    }

    private Outcome<Bytes> request(Bytes body) {
        Outcome<Bytes> answer = new Outcome<>();
        a.session.request(ECHO, body, answer);
        return answer;
    }

    /** Sends several messages in one frame, which our own peers never do. */
    private void writeFrame(List<Rpc.Message> messages) {
        Stream gossip = a.session.muxer().find(3, true);
        RpcCodec.write(new Rpc(List.of(), messages, List.of(), List.of(), List.of(), List.of(), List.of()), gossip.out);
        gossip.wake();
    }

    private static void write(Stream stream, String hex) {
        stream.out.write(HexFormat.of().parseHex(hex));
        stream.wake();
    }

    private static MessageId id(int number) {
        return MessageId.of(Bytes.of("" + number));
    }

    private static Rpc.Message message(int size) {
        byte[] data = new byte[size];
        new Random(size).nextBytes(data);
        return new Rpc.Message("t", Bytes.adopt(data), null, null, null, null);
    }

    private static void assertFails(String cause, Executable action) {
        String message = assertThrows(WireException.class, action).getMessage();
        assertTrue(message.contains(cause), message);
    }

    private <T> List<T> received(Function<Rpc, List<T>> part) {
        return b.rpcs.stream().flatMap(rpc -> part.apply(rpc).stream()).toList();
    }
}
