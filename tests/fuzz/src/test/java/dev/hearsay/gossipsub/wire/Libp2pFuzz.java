package dev.hearsay.gossipsub.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.hearsay.core.Bytes;
import dev.hearsay.fuzz.Allocation;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.AddressLimits;
import dev.hearsay.gossipsub.node.Host;
import dev.hearsay.gossipsub.node.HostSettings;
import dev.hearsay.gossipsub.node.Reply;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.router.Version;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.params.provider.MethodSource;

/** Everything that a GossipSub peer decodes. Where a target covers several decoders, the first byte chooses one. */
class Libp2pFuzz {
    private static final Identity IDENTITY = Identity.fromSeed(new byte[32]);
    private static final Multiaddr ADDRESS = Multiaddr.parse("/ip6/2001:db8::1/tcp/1");
    private static final LocalPeer LOCAL = new LocalPeer(
            new HostSettings(IDENTITY, List.of(), List.of(), true, 1_024, 10, AddressLimits.DEFAULTS, "fuzz"),
            List.of(ADDRESS),
            1,
            new Random(1)::nextLong);
    private static final Bytes RECORD = new PeerRecord(IDENTITY.peerId(), 1, List.of(ADDRESS)).seal(IDENTITY);
    private static final List<MessageId> IDS = List.of(MessageId.of(new byte[3]));
    private static final Rpc RPC = new Rpc(
            List.of(new Rpc.Subscription("t", true)),
            List.of(Signatures.sign(IDENTITY, "t", Bytes.of("data"), 1)),
            List.of(new Rpc.IHave("t", IDS)),
            IDS,
            List.of("t"),
            List.of(new Rpc.Prune("t", List.of(new Rpc.PeerInfo(IDENTITY.peerId(), RECORD)), 60)),
            IDS);
    private static final String HEADER = "\u0013/multistream/1.0.0\n";

    /** Bytes allocated for any RPC, and for each of its bytes. */
    private static final long FREE_BYTES = 8 << 10;

    private static final int BYTES_PER_BYTE = 400;

    static {
        LOCAL.serve("/echo");
    }

    static List<byte[]> someValues() throws GeneralSecurityException {
        Buffer identify = new Buffer();
        LOCAL.identify().writeTo(identify, IDENTITY.peerId(), ADDRESS);
        return List.of(
                choice(0, ADDRESS.withPeerId(IDENTITY.peerId()).toString().getBytes(UTF_8)),
                choice(0, "/dns4/example.org/tcp/1".getBytes(UTF_8)),
                choice(0, "10.0.0.1:1".getBytes(UTF_8)),
                choice(1, ADDRESS.withPeerId(IDENTITY.peerId()).bytes().toArray()),
                choice(2, IDENTITY.peerId().toString().getBytes(UTF_8)),
                choice(1, Multiaddr.parse("/ip4/10.0.0.1/tcp/1").bytes().toArray()),
                choice(1, Multiaddr.parse("/dns/a/tcp/1").bytes().toArray()),
                choice(2, "bafzaaaij".getBytes(UTF_8)),
                choice(3, PublicKey.inlinedIn(IDENTITY.peerId()).toArray()),
                choice(3, HexFormat.of().parseHex("0802122102" + "00".repeat(31) + "01")),
                choice(3, publicKey(EncodedKey.Type.ECDSA, "EC", 256)),
                choice(3, publicKey(EncodedKey.Type.RSA, "RSA", 512)),
                choice(4, RECORD.toArray()),
                choice(5, identify.take(identify.size())),
                choice(6, LOCAL.proof()),
                choice(7, PeerQuery.answer(RPC.prune()).toArray()));
    }

    static List<byte[]> someRpcs() throws WireException {
        return List.of(Buffer.wrap(frame(RPC)).readFrame(Integer.MAX_VALUE));
    }

    static List<byte[]> someConnections() {
        byte[] noise = (HEADER + "\u0007/noise\n").getBytes(UTF_8);
        return List.of(
                choice(0, noise, new byte[] {0, 32, 9}, new byte[31], new byte[] {0, 64}, new byte[64]),
                choice(1, noise, new byte[] {0, 96, 9}, new byte[95]),
                choice(2, conversation(new Yamux(true, new Silent()))),
                choice(3, conversation(new Mplex(new Silent()))));
    }

    /** A value is refused in the documented way, or is the same after writing and reading it. */
    @MethodSource("someValues")
    @FuzzTest
    void value(byte[] input) {
        byte[] bytes = rest(input);
        try {
            switch (chosen(input, 8)) {
                case 0 -> parse(() -> Multiaddr.parse(new String(bytes, UTF_8))).ifPresent(Libp2pFuzz::check);
                case 1 -> Multiaddr.fromBytes(Bytes.of(bytes)).ifPresent(Libp2pFuzz::check);
                case 2 ->
                    parse(() -> PeerId.parse(new String(bytes, UTF_8)))
                            .ifPresent(id -> assertEquals(id, PeerId.parse(id.toString())));
                case 3 -> PublicKey.decode(Bytes.of(bytes)).verify(bytes, bytes);
                case 4 ->
                    PeerRecord.open(Bytes.of(bytes))
                            .ifPresent(record -> assertEquals(PeerRecord.open(RECORD), Optional.of(record)));
                case 5 ->
                    assertTrue(Identify.UNKNOWN
                            .updatedBy(Buffer.wrap(bytes))
                            .agent()
                            .chars()
                            .allMatch(c -> c >= ' '));
                case 6 -> LocalPeer.proven(bytes, new byte[32]);
                default -> assertTrue(PeerQuery.readAnswer(Bytes.of(bytes)).size() <= PeerQuery.MAX_TOPICS);
            }
        } catch (IOException refused) {
            // As documented.
        }
    }

    /** An RPC costs memory in proportion to its size, is the same after writing and reading it, and forges nothing. */
    @MethodSource("someRpcs")
    @FuzzTest
    void rpc(byte[] input) throws WireException {
        Allocation.atMost(FREE_BYTES + (long) BYTES_PER_BYTE * input.length, () -> decode(input));
        Optional<Rpc> rpc = decode(input);
        if (rpc.isPresent()) {
            assertEquals(rpc, decode(Buffer.wrap(frame(rpc.get())).readFrame(Integer.MAX_VALUE)));
            for (Rpc.Message message : rpc.get().messages()) {
                assertTrue(!Signatures.verify(message, new KeyCache())
                        || message.payload().text().equals("data"));
            }
        }
    }

    /** Multistream and Noise in either role, and all that runs on yamux or mplex. Only a WireException ends them. */
    @MethodSource("someConnections")
    @FuzzTest
    void connection(byte[] input) {
        int choice = chosen(input, 4);
        try {
            if (choice < 2) {
                Connection connection = new Connection(LOCAL, ADDRESS, choice == 1, new Silent(), new Silent());
                connection.receive(ByteBuffer.wrap(rest(input)));
                connection.output().clear();
            } else {
                session(choice == 2 ? Yamux.PROTOCOL : Mplex.PROTOCOL, Buffer.wrap(rest(input)));
            }
        } catch (IOException refused) {
            // The driver closes the socket.
        }
    }

    private static void session(String muxer, Buffer input) throws IOException {
        Session session = new Session(LOCAL, IDENTITY.peerId(), ADDRESS, muxer, false, () -> {}, new Silent());
        session.start();
        Buffer in = new Buffer();
        try {
            for (int step = 0; !input.isEmpty(); step++) {
                input.moveTo(in, Math.min(input.size(), 1 + input.peek(0)));
                session.read(in);
                session.send(RPC);
                session.muxer().write(new Buffer(), 200);
                session.tick(TimeUnit.SECONDS.toNanos(step / 2));
            }
        } finally {
            session.close("over");
            assertEquals(0, session.heldBytes());
        }
    }

    /** Returns what a dialling peer sends: it accepts our two streams, and opens one for each protocol. */
    private static byte[] conversation(Muxer muxer) {
        Buffer identify = new Buffer();
        LOCAL.identify().writeTo(identify, IDENTITY.peerId(), ADDRESS);
        byte[] described = identify.take(identify.size());
        try {
            for (String protocol : List.of(Identify.PROTOCOL, Version.V1_2.protocol())) {
                int number = protocol.equals(Identify.PROTOCOL) ? 0 : 1;
                Stream stream = new Stream(muxer, muxer instanceof Yamux ? 2 * number + 2 : number, false, 1_000);
                send(stream, protocol, number == 0 ? described : new byte[0]);
            }
            send(muxer.open(), Version.V1_1.protocol(), frame(RPC));
            send(muxer.open(), Identify.PUSH_PROTOCOL, described);
            send(muxer.open(), Identify.PROTOCOL, new byte[0]);
            send(muxer.open(), "/ipfs/ping/1.0.0", new byte[32]);
            send(muxer.open(), "/echo", new byte[2]);
        } catch (WireException e) {
            throw new AssertionError(e);
        }
        Buffer out = new Buffer();
        muxer.write(out, 4_000);
        return out.take(out.size());
    }

    private static void send(Stream stream, String protocol, byte[] bytes) {
        Multistream.proposing(List.of(protocol), stream.out);
        stream.out.write(bytes);
        stream.finish();
    }

    private static void check(Multiaddr address) {
        assertEquals(address, Multiaddr.parse(address.toString()));
        assertEquals(Optional.of(address), Multiaddr.fromBytes(address.bytes()));
    }

    private static <T> Optional<T> parse(Supplier<T> parser) {
        try {
            return Optional.of(parser.get());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Optional<Rpc> decode(byte[] bytes) {
        try {
            return Optional.of(new RpcDecoder(new ProtoReader(bytes), 1 << 20, (reason, cause) -> {}).read());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static byte[] frame(Rpc rpc) {
        Buffer out = new Buffer();
        RpcCodec.write(rpc, out);
        return out.take(out.size());
    }

    private static byte[] publicKey(EncodedKey.Type type, String algorithm, int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        SecureRandom seeded = SecureRandom.getInstance("SHA1PRNG");
        seeded.setSeed(1);
        generator.initialize(bits, seeded);
        return new EncodedKey(
                        type, Bytes.of(generator.generateKeyPair().getPublic().getEncoded()))
                .encode()
                .toArray();
    }

    private static byte[] choice(int choice, byte[]... parts) {
        Buffer out = new Buffer();
        out.writeByte(choice);
        List.of(parts).forEach(out::write);
        return out.take(out.size());
    }

    private static int chosen(byte[] input, int choices) {
        return input.length == 0 ? 0 : (input[0] & 0xFF) % choices;
    }

    private static byte[] rest(byte[] input) {
        return Arrays.copyOfRange(input, Math.min(1, input.length), input.length);
    }

    /** Echoes requests, and ignores the rest. */
    private static final class Silent implements Host.Events, Connection.Listener, Muxer.Listener {
        private boolean gossips;

        @Override
        public void gossips(PeerId peer, Version version) {
            assertFalse(gossips, "twice");
            gossips = true;
        }

        @Override
        public void received(PeerId peer, Rpc rpc) {
            assertTrue(gossips, "an RPC came too early");
        }

        @Override
        public void requested(PeerId peer, String protocol, Bytes body, Reply<Bytes> answer) {
            answer.done(body);
        }

        @Override
        public void secured(PeerId peer) {
            throw new AssertionError("a handshake succeeded without a key");
        }

        @Override
        public void connected(PeerId peer, Multiaddr remote, boolean outbound) {}

        @Override
        public void identified(
                PeerId peer, String agent, List<String> protocols, List<Multiaddr> listen, Bytes record) {}

        @Override
        public void dropped(PeerId peer, DropReason reason) {}

        @Override
        public void disconnected(PeerId peer, String cause) {}

        @Override
        public void opened(Session session) {}

        @Override
        public void accepted(Stream stream) {}

        @Override
        public void refused() {}

        @Override
        public void wantsWrite() {}
    }
}
