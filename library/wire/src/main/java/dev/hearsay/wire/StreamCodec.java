package dev.hearsay.wire;

import dev.hearsay.core.Message;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.wire.compression.Compressor;
import dev.hearsay.wire.message.ClaimStates;
import dev.hearsay.wire.message.Kind;
import dev.hearsay.wire.message.MessageCodec;
import dev.hearsay.wire.message.SerfCodec;
import dev.hearsay.wire.message.SerfPushPullCodec;
import dev.hearsay.wire.msgpack.Field;
import dev.hearsay.wire.msgpack.RawWriter;
import java.util.List;
import java.util.function.Supplier;

/**
 * Streams (TCP): messages to bytes, and the decoders for the way back. The layers, from inside out:
 *
 * <pre>
 *   message - compression - encryption - label
 * </pre>
 *
 * <p>The label's header stands only in front of what the opener of a stream sends.
 *
 * <p>Not thread-safe: one codec per event loop. Its decoders belong to the same loop.
 */
public final class StreamCodec {
    /** The kind and the length in front of an encrypted message. */
    static final int FRAME_HEADER = 5;

    private static final MemberlistSizes SIZES = new MemberlistSizes();

    private final Supplier<WireConfig> configs;
    private final DropCounters drops;
    private final Encryption encryption;

    /**
     * Makes a codec.
     *
     * @param configs asked for each message and each new decoder, so that keys can change while a node runs
     * @param drops where its decoders count what they drop
     */
    public StreamCodec(Supplier<WireConfig> configs, DropCounters drops) {
        this(configs, drops, new Encryption());
    }

    StreamCodec(Supplier<WireConfig> configs, DropCounters drops, Encryption encryption) {
        this.configs = configs;
        this.drops = drops;
        this.encryption = encryption;
    }

    /**
     * Encodes a message from the side that opened the stream.
     *
     * @throws ArithmeticException if they are 2 GiB or more
     */
    public byte[] request(StreamMessage message) {
        return wrap(encode(message), true);
    }

    /**
     * Encodes a message from the side that accepted the stream.
     *
     * @throws ArithmeticException if they are 2 GiB or more
     */
    public byte[] reply(StreamMessage message) {
        return wrap(encode(message), false);
    }

    /** Returns a decoder for the request on one stream that was accepted. */
    public StreamDecoder requestDecoder() {
        return new StreamDecoder(configs.get(), true, encryption, drops);
    }

    /** Returns a decoder for the reply on one stream that was opened. */
    public StreamDecoder replyDecoder() {
        return new StreamDecoder(configs.get(), false, encryption, drops);
    }

    /** Puts the layers around a message: the one place that knows their order. */
    byte[] wrap(byte[] message, boolean opener) {
        WireConfig config = configs.get();
        return label(config, opener, encrypt(config, compress(config, message)));
    }

    /** Compresses if that is configured, even if the result is longer, as memberlist does with streams. */
    private static byte[] compress(WireConfig config, byte[] message) {
        return config.compress() ? new Compressor().compress(message) : message;
    }

    private byte[] encrypt(WireConfig config, byte[] content) {
        Keyring keyring = config.encrypting();
        if (keyring == null) {
            return content;
        }
        byte[] bytes = new byte[Math.addExact(FRAME_HEADER + Encryption.OVERHEAD, content.length)];
        RawWriter header = new RawWriter(bytes, 0);
        header.octet(Kind.ENCRYPT);
        header.u32At(header.position(), bytes.length - FRAME_HEADER);
        int plain = FRAME_HEADER + Encryption.HEAD;
        System.arraycopy(content, 0, bytes, plain, content.length);
        encryption.encrypt(keyring, bytes, FRAME_HEADER, plain + content.length, FRAME_HEADER, config.labelBytes());
        return bytes;
    }

    private static byte[] label(WireConfig config, boolean opener, byte[] content) {
        int header = opener ? LabelHeader.size(config) : 0;
        if (header == 0) {
            return content;
        }
        byte[] bytes = new byte[Math.addExact(header, content.length)];
        System.arraycopy(content, 0, bytes, LabelHeader.write(config, bytes, 0), content.length);
        return bytes;
    }

    /**
     * Encodes the message alone, without any layer. Thread-safe.
     *
     * @throws ArithmeticException if they are 2 GiB or more
     */
    public static byte[] encode(StreamMessage message) {
        return encode(message, SIZES.of(message));
    }

    /** Encodes the message for a link, which has its own label and encryption. Thread-safe. */
    public static byte[] encode(StreamMessage message, boolean compress) {
        return compress ? new Compressor().compress(encode(message)) : encode(message);
    }

    /** Encodes the message into an array of that size. */
    static byte[] encode(StreamMessage message, long size) {
        byte[] bytes = new byte[Math.toIntExact(size)];
        RawWriter out = new RawWriter(bytes, 0);
        switch (message) {
            case StreamMessage.PushPull state -> pushPull(state, out);
            case StreamMessage.StreamPing ping -> MessageCodec.ping(ping.ping(), out);
            case StreamMessage.StreamAck ack -> MessageCodec.ack(new Message.Ack(ack.sequence(), null), out);
            case StreamMessage.StreamUser user -> user(user, out);
            case StreamMessage.StateExchange state ->
                user(new StreamMessage.StreamUser(new Message.State(state.frame())), out);
            case StreamMessage.Guard guard -> guard(guard, out);
            case StreamMessage.Digest digest -> digest(digest, out);
            case StreamMessage.Delta delta -> {
                frame(Kind.EXTENSION_DELTA, MemberlistSizes.deltaFrame(delta), 1, out);
                out.key(Field.PARTS).bytes(delta.parts());
                pushPull(delta.content(), out);
            }
            case StreamMessage.Refusal refusal -> {
                out.octet(Kind.REFUSAL);
                out.map(1);
                out.key(Field.ERROR).text(refusal.reason());
            }
        }
        return bytes;
    }

    /** Writes a user message as in a packet, but with its length after the kind. */
    private static void user(StreamMessage.StreamUser user, RawWriter out) {
        userHeader(SIZES.of(user.message()) - 1, out);
        SerfCodec.write(user.message(), out);
    }

    private static void userHeader(int length, RawWriter out) {
        out.octet(Kind.USER);
        out.map(1);
        out.key(Field.USER_MESSAGE_LENGTH).number(length);
    }

    private static void guard(StreamMessage.Guard guard, RawWriter out) {
        frame(Kind.EXTENSION_GUARD, MemberlistSizes.guardFrame(guard), 2, out);
        out.key(Field.INCARNATION).number(guard.incarnation());
        out.key(Field.NODE).text(guard.node());
    }

    private static void digest(StreamMessage.Digest digest, RawWriter out) {
        frame(Kind.EXTENSION_DIGEST, MemberlistSizes.digestFrame(digest), 6, out);
        out.key(Field.EVENT_TIME).number(digest.eventTime());
        out.key(Field.EVENTS).u64(digest.events());
        out.key(Field.TIME).number(digest.time());
        out.key(Field.PARTS).bytes(digest.parts());
        out.key(Field.QUERY_TIME).number(digest.queryTime());
        out.key(Field.SUM).u64(digest.sum());
    }

    /** Writes the headers of a user message that is an extension frame of that length, up to the entries of its map. */
    private static void frame(int kind, int length, int entries, RawWriter out) {
        userHeader(length, out);
        SerfCodec.extension(Kind.EXTENSION_VERSION, kind, out);
        out.map(entries);
    }

    private static void pushPull(StreamMessage.PushPull state, RawWriter out) {
        List<MemberClaim> claims = state.claims();
        StreamMessage.UpperState upper = state.upper();
        out.octet(Kind.PUSH_PULL);
        out.map(3);
        out.key(Field.JOIN).bool(state.join());
        out.key(Field.NODES).number(claims.size());
        out.key(Field.USER_STATE_LENGTH).number(MemberlistSizes.upper(upper));
        for (MemberClaim claim : claims) {
            claim(claim, out);
        }
        switch (upper) {
            case StreamMessage.SerfState intents -> SerfPushPullCodec.write(intents, out);
            case StreamMessage.UserState user -> out.octets(user.content());
            case null -> {}
        }
    }

    private static void claim(MemberClaim claim, RawWriter out) {
        out.map(7);
        out.key(Field.ADDR).ip(claim.address());
        out.key(Field.INCARNATION).number(claim.incarnation());
        out.key(Field.META).bytes(claim.meta());
        out.key(Field.NAME).text(claim.node());
        out.key(Field.PORT).number(claim.address().port());
        out.key(Field.STATE).number(ClaimStates.number(claim.state()));
        out.key(Field.VERSIONS).versions(claim.versions());
    }
}
