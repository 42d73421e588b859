package dev.hearsay.wire;

import static dev.hearsay.wire.msgpack.ValueSizes.bytes;
import static dev.hearsay.wire.msgpack.ValueSizes.ip;
import static dev.hearsay.wire.msgpack.ValueSizes.number;
import static dev.hearsay.wire.msgpack.ValueSizes.raw;
import static dev.hearsay.wire.msgpack.ValueSizes.sequence;
import static dev.hearsay.wire.msgpack.ValueSizes.text;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Message;
import dev.hearsay.core.Sizes;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.coordinate.Coordinate;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.core.state.Entry;
import dev.hearsay.wire.message.CompactAckCodec;
import dev.hearsay.wire.message.CoordinateCodec;
import dev.hearsay.wire.message.SerfPushPullCodec;
import dev.hearsay.wire.message.SerfSizes;
import dev.hearsay.wire.message.StateCodec;
import dev.hearsay.wire.msgpack.Field;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes the exact size of messages in memberlist's format, without encoding or allocating anything. It also runs in
 * a browser, where the simulator needs it. Thread-safe.
 */
public final class MemberlistSizes implements Sizes {
    /** A kind byte and the header of a map with less than 16 entries. */
    private static final int HEAD = 2;

    private static final int BOOL = 1;
    private static final int NIL = 1;
    private static final int VERSIONS = 7;

    private static final int PING = HEAD + Field.NODE.size() + Field.SEQUENCE.size();
    private static final int INDIRECT_PING = PING + Field.NACK.size() + BOOL + Field.PORT.size() + Field.TARGET.size();
    private static final int ACK = HEAD + Field.PAYLOAD.size() + Field.SEQUENCE.size();
    private static final int NACK = HEAD + Field.SEQUENCE.size();
    private static final int ACCUSATION = HEAD + Field.FROM.size() + Field.INCARNATION.size() + Field.NODE.size();
    private static final int ALIVE = HEAD
            + Field.ADDR.size()
            + Field.INCARNATION.size()
            + Field.META.size()
            + Field.NODE.size()
            + Field.PORT.size()
            + Field.VERSIONS.size()
            + VERSIONS;
    /** Memberlist's kind byte and ours, version, kind. */
    private static final int EXTENSION = 4;

    /** Without memberlist's kind byte; the map's header is one byte. */
    private static final int GUARD = EXTENSION - 1 + 1 + Field.INCARNATION.size() + Field.NODE.size();

    /** A digest without memberlist's kind byte. Each of the two sums has eight bytes and a header of one. */
    private static final int DIGEST = EXTENSION
            + Field.EVENT_TIME.size()
            + Field.TIME.size()
            + Field.PARTS.size()
            + Field.QUERY_TIME.size()
            + Field.EVENTS.size()
            + Field.SUM.size()
            + 2 * (1 + Long.BYTES);

    private static final int DELTA = EXTENSION + Field.PARTS.size();

    private static final int PUSH_PULL =
            HEAD + Field.JOIN.size() + BOOL + Field.NODES.size() + Field.USER_STATE_LENGTH.size();
    /** Like {@code alive}, without a kind byte, with "Name" for "Node" and a state of one byte. */
    private static final int CLAIM = ALIVE - 1 + Field.STATE.size() + 1;

    private static final int REFUSAL = HEAD + Field.ERROR.size();
    private static final int STREAM_USER = HEAD + Field.USER_MESSAGE_LENGTH.size();

    private final Supplier<WireConfig> configs;

    /** Sizes without encryption and label. */
    public MemberlistSizes() {
        this(() -> WireConfig.PLAIN);
    }

    /** Sizes with the layers of that configuration, which is asked for each packet. */
    public MemberlistSizes(Supplier<WireConfig> configs) {
        this.configs = configs;
    }

    @Override
    public int of(Message message) {
        return switch (message) {
            case Message.Ping ping -> ping(ping);
            case Message.Ack ack ->
                ACK
                        + sequence(ack.sequence())
                        + (ack.compact() ? raw(CompactAckCodec.size(ack)) : coordinate(ack.coordinate()));
            case Message.Compound compound -> {
                int total = perCompound();
                for (Message part : compound.parts()) {
                    total += perPart() + of(part);
                }
                yield total;
            }
            case Message.Alive alive ->
                ALIVE + member(alive.node(), alive.incarnation(), alive.address(), alive.meta());
            case Message.Suspect suspect -> accusation(suspect, suspect.accuser());
            case Message.Dead dead -> accusation(dead, dead.accuser());
            case Message.IndirectPing request -> indirectPing(request);
            case Message.Nack nack -> NACK + sequence(nack.sequence());
            case Message.Upper upper -> 1 + SerfSizes.of(upper);
        };
    }

    @Override
    public int packet(Message message) {
        int checksum = ChecksumHeader.isSentWith(message) ? 0 : ChecksumHeader.SIZE;
        return of(message) + packetOverhead() - checksum;
    }

    /** Returns what encryption, the label and a checksum header add. Not every packet has the checksum. */
    @Override
    public int packetOverhead() {
        return configs.get().packetOverhead();
    }

    /** Returns the bytes of a part's length. */
    @Override
    public int perPart() {
        return 2;
    }

    /** Returns the bytes of the kind and of the number of parts. */
    @Override
    public int perCompound() {
        return 2;
    }

    @Override
    public int entry(Entry entry) {
        return StateCodec.size(entry);
    }

    @Override
    public long of(StreamMessage message) {
        return switch (message) {
            case StreamMessage.PushPull state -> pushPull(state);
            case StreamMessage.StreamPing ping -> ping(ping.ping());
            case StreamMessage.StreamAck ack -> (long) ACK + sequence(ack.sequence()) + NIL;
            case StreamMessage.StreamUser user -> userMessage(of(user.message()) - 1);
            case StreamMessage.Guard guard -> userMessage(guardFrame(guard));
            case StreamMessage.Digest digest -> userMessage(digestFrame(digest));
            case StreamMessage.Delta delta -> userMessage(deltaFrame(delta)) + pushPull(delta.content());
            case StreamMessage.StateExchange state -> userMessage(of(new Message.State(state.frame())) - 1);
            case StreamMessage.Refusal refusal -> (long) REFUSAL + text(refusal.reason());
        };
    }

    /**
     * Returns a guard's size after the header of its user message: an extension frame without memberlist's kind, and a
     * map.
     */
    static int guardFrame(StreamMessage.Guard guard) {
        return GUARD + number(guard.incarnation()) + text(guard.node());
    }

    /** Returns a digest's size, as {@link #guardFrame} does. */
    static int digestFrame(StreamMessage.Digest digest) {
        return DIGEST
                + number(digest.time())
                + number(digest.eventTime())
                + number(digest.queryTime())
                + bytes(digest.parts());
    }

    /** Returns a delta's size, without the push/pull that follows. */
    static int deltaFrame(StreamMessage.Delta delta) {
        return DELTA + bytes(delta.parts());
    }

    private static long userMessage(int length) {
        return (long) STREAM_USER + number(length) + length;
    }

    private static long pushPull(StreamMessage.PushPull state) {
        List<MemberClaim> claims = state.claims();
        long userState = upper(state.upper());
        long total = userState + PUSH_PULL + number(claims.size()) + number(userState);
        for (int i = 0; i < claims.size(); i++) {
            MemberClaim claim = claims.get(i);
            total += CLAIM + member(claim.node(), claim.incarnation(), claim.address(), claim.meta());
        }
        return total;
    }

    static long upper(StreamMessage.@Nullable UpperState upper) {
        return switch (upper) {
            case StreamMessage.SerfState intents -> SerfPushPullCodec.size(intents);
            case StreamMessage.UserState user -> user.content().length();
            case null -> 0;
        };
    }

    private static int ping(Message.Ping ping) {
        return PING + text(ping.target()) + sequence(ping.sequence()) + source(ping.source(), ping.sourceAddress());
    }

    private static int indirectPing(Message.IndirectPing request) {
        return INDIRECT_PING
                + text(request.target())
                + sequence(request.sequence())
                + ip(request.targetAddress())
                + number(request.targetAddress().port())
                + source(request.source(), request.sourceAddress());
    }

    private static int accusation(Message.News news, String accuser) {
        return ACCUSATION + text(accuser) + number(news.incarnation()) + text(news.node());
    }

    private static int member(String name, long incarnation, Address address, Bytes meta) {
        return text(name) + number(incarnation) + ip(address) + number(address.port()) + bytes(meta);
    }

    private static int source(String source, @Nullable Address address) {
        int total = source.isEmpty() ? 0 : Field.SOURCE_NODE.size() + text(source);
        if (address != null) {
            total += Field.SOURCE_ADDR.size() + ip(address);
            total += address.port() == 0 ? 0 : Field.SOURCE_PORT.size() + number(address.port());
        }
        return total;
    }

    private static int coordinate(@Nullable Coordinate coordinate) {
        return coordinate == null ? NIL : raw(CoordinateCodec.size(coordinate));
    }
}
