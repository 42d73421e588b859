package dev.hearsay.wire.message;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Message;
import dev.hearsay.core.coordinate.Coordinate;
import dev.hearsay.wire.DropCounters;
import dev.hearsay.wire.DropReason;
import dev.hearsay.wire.Limits;
import dev.hearsay.wire.WireException;
import dev.hearsay.wire.msgpack.Field;
import dev.hearsay.wire.msgpack.Fields;
import dev.hearsay.wire.msgpack.RawReader;
import dev.hearsay.wire.msgpack.RawWriter;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The innermost layer: one message, which is a {@link Kind} byte and one map. A user message has its own bytes after
 * the kind instead. Bytes after the map are ignored, as in memberlist, so that a later version may put something there.
 */
public final class MessageCodec {
    private static final long PING_FIELDS = Field.NODE.bit()
            | Field.SEQUENCE.bit()
            | Field.SOURCE_ADDR.bit()
            | Field.SOURCE_NODE.bit()
            | Field.SOURCE_PORT.bit();
    private static final long INDIRECT_FIELDS = PING_FIELDS | Field.NACK.bit() | Field.PORT.bit() | Field.TARGET.bit();
    private static final long ACK_FIELDS = Field.PAYLOAD.bit() | Field.SEQUENCE.bit();
    private static final long ACCUSATION_FIELDS = Field.FROM.bit() | Field.INCARNATION.bit() | Field.NODE.bit();
    private static final long ALIVE_FIELDS = Field.ADDR.bit()
            | Field.INCARNATION.bit()
            | Field.META.bit()
            | Field.NODE.bit()
            | Field.PORT.bit()
            | Field.VERSIONS.bit();
    private final RawReader in = new RawReader();
    private final Fields fields = new Fields(in);
    private final SerfCodec serf = new SerfCodec(in, fields);
    private final CoordinateCodec coordinates = new CoordinateCodec();
    private final DropCounters drops;

    /** Creates a codec that counts the parts that it drops. It throws if a whole message is unusable. */
    public MessageCodec(DropCounters drops) {
        this.drops = drops;
    }

    /** Writes a message that is not a compound. */
    public static void write(Message message, RawWriter out) {
        Form.of(message).write(message, out);
    }

    /** Reads a message that is not a compound. There must be at least one byte. */
    public Message read(byte[] source, int from, int to, boolean serfAbove) throws WireException {
        in.reset(source, from + 1, to);
        return Form.of(source[from] & 0xFF).read(this, fields, to, serfAbove);
    }

    /**
     * How each kind is written and read. With a virtual call, the JIT compiles each kind separately when it is hot. It
     * would inline all branches of a switch, twice for compounds, and spend more time on that than an idle node does on
     * its work.
     */
    private enum Form {
        PING {
            @Override
            void write(Message message, RawWriter out) {
                ping((Message.Ping) message, out);
            }

            @Override
            Message read(MessageCodec codec, Fields fields, int to, boolean serfAbove) throws WireException {
                return readPing(fields);
            }
        },
        INDIRECT_PING {
            @Override
            void write(Message message, RawWriter out) {
                Message.IndirectPing request = (Message.IndirectPing) message;
                out.octet(Kind.INDIRECT_PING);
                out.map(5 + sourceFields(request.source(), request.sourceAddress()));
                out.key(Field.NACK).bool(request.nack());
                out.key(Field.NODE).text(request.target());
                out.key(Field.PORT).number(request.targetAddress().port());
                sequence(request.sequence(), out);
                source(request.source(), request.sourceAddress(), out);
                out.key(Field.TARGET).ip(request.targetAddress());
            }

            @Override
            Message read(MessageCodec codec, Fields fields, int to, boolean serfAbove) throws WireException {
                fields.read(INDIRECT_FIELDS);
                return new Message.IndirectPing(
                        readSequence(fields),
                        fields.name(Field.NODE),
                        fields.address(Field.TARGET, Field.PORT),
                        fields.flag(Field.NACK),
                        fields.name(Field.SOURCE_NODE),
                        fields.optionalAddress(Field.SOURCE_ADDR, Field.SOURCE_PORT));
            }
        },
        ACK {
            @Override
            void write(Message message, RawWriter out) {
                ack((Message.Ack) message, out);
            }

            @Override
            Message read(MessageCodec codec, Fields fields, int to, boolean serfAbove) throws WireException {
                return codec.readAck();
            }
        },
        NACK {
            @Override
            void write(Message message, RawWriter out) {
                out.octet(Kind.NACK);
                out.map(1);
                sequence(((Message.Nack) message).sequence(), out);
            }

            @Override
            Message read(MessageCodec codec, Fields fields, int to, boolean serfAbove) throws WireException {
                fields.read(Field.SEQUENCE.bit());
                return new Message.Nack(readSequence(fields));
            }
        },
        SUSPECT {
            @Override
            void write(Message message, RawWriter out) {
                Message.Suspect suspect = (Message.Suspect) message;
                accusation(Kind.SUSPECT, suspect, suspect.accuser(), out);
            }

            @Override
            Message read(MessageCodec codec, Fields fields, int to, boolean serfAbove) throws WireException {
                fields.read(ACCUSATION_FIELDS);
                return new Message.Suspect(
                        fields.someone(Field.NODE), fields.u32(Field.INCARNATION), fields.name(Field.FROM));
            }
        },
        DEAD {
            @Override
            void write(Message message, RawWriter out) {
                Message.Dead dead = (Message.Dead) message;
                accusation(Kind.DEAD, dead, dead.accuser(), out);
            }

            @Override
            Message read(MessageCodec codec, Fields fields, int to, boolean serfAbove) throws WireException {
                fields.read(ACCUSATION_FIELDS);
                return new Message.Dead(
                        fields.someone(Field.NODE), fields.u32(Field.INCARNATION), fields.name(Field.FROM));
            }
        },
        ALIVE {
            @Override
            void write(Message message, RawWriter out) {
                Message.Alive alive = (Message.Alive) message;
                out.octet(Kind.ALIVE);
                out.map(6);
                out.key(Field.ADDR).ip(alive.address());
                out.key(Field.INCARNATION).number(alive.incarnation());
                out.key(Field.META).bytes(alive.meta());
                out.key(Field.NODE).text(alive.node());
                out.key(Field.PORT).number(alive.address().port());
                out.key(Field.VERSIONS).versions(alive.versions());
            }

            @Override
            Message read(MessageCodec codec, Fields fields, int to, boolean serfAbove) throws WireException {
                fields.read(ALIVE_FIELDS);
                return new Message.Alive(
                        fields.someone(Field.NODE),
                        fields.u32(Field.INCARNATION),
                        fields.address(Field.ADDR, Field.PORT),
                        fields.bytes(Field.META, Limits.META_BYTES),
                        fields.versions());
            }
        },
        USER {
            @Override
            void write(Message message, RawWriter out) {
                out.octet(Kind.USER);
                SerfCodec.write(message instanceof Message.UserEvent event ? event : (Message.Upper) message, out);
            }

            @Override
            Message read(MessageCodec codec, Fields fields, int to, boolean serfAbove) throws WireException {
                return codec.readUpper(codec.in.source(), codec.in.position(), to, serfAbove);
            }
        };

        abstract void write(Message message, RawWriter out);

        /** Reads from the codec's reader, which stands after the kind, up to {@code to}. */
        abstract Message read(MessageCodec codec, Fields fields, int to, boolean serfAbove) throws WireException;

        static Form of(Message message) {
            return switch (message) {
                case Message.Ping _ -> PING;
                case Message.IndirectPing _ -> INDIRECT_PING;
                case Message.Ack _ -> ACK;
                case Message.Nack _ -> NACK;
                case Message.Suspect _ -> SUSPECT;
                case Message.Dead _ -> DEAD;
                case Message.Alive _ -> ALIVE;
                case Message.Upper _ -> USER;
                case Message.Compound _ -> throw new IllegalArgumentException("a compound is not a single message");
            };
        }

        static Form of(int kind) throws WireException {
            return switch (kind) {
                case Kind.PING -> PING;
                case Kind.INDIRECT_PING -> INDIRECT_PING;
                case Kind.ACK -> ACK;
                case Kind.NACK -> NACK;
                case Kind.SUSPECT -> SUSPECT;
                case Kind.DEAD -> DEAD;
                case Kind.ALIVE -> ALIVE;
                case Kind.USER -> USER;
                default -> throw refuse(kind);
            };
        }
    }

    /** Reads an ack, which counts even if its coordinate is malformed. */
    private Message readAck() throws WireException {
        fields.read(ACK_FIELDS);
        int length = fields.length(Field.PAYLOAD, Integer.MAX_VALUE);
        int start = fields.start(Field.PAYLOAD);
        int sequence = readSequence(fields);
        Coordinate coordinate = null;
        try {
            if (length > 0 && in.source()[start] == CompactAckCodec.MARK) {
                return CompactAckCodec.read(sequence, in.source(), start, start + length);
            }
            coordinate = length == 0 ? null : coordinates.read(in.source(), start, start + length);
        } catch (WireException e) {
            drops.count(DropReason.BAD_RECORD);
        }
        return new Message.Ack(sequence, coordinate);
    }

    /** Reads the body of a ping, in a packet or a stream. The reader stands before its map. */
    public static Message.Ping readPing(Fields fields) throws WireException {
        fields.read(PING_FIELDS);
        return new Message.Ping(
                readSequence(fields),
                fields.name(Field.NODE),
                fields.name(Field.SOURCE_NODE),
                fields.optionalAddress(Field.SOURCE_ADDR, Field.SOURCE_PORT));
    }

    /** Reads the content of a user message, in a packet or a stream. */
    public Message.Upper readUpper(byte[] source, int from, int to, boolean serfAbove) throws WireException {
        return serfAbove
                ? serf.read(source, from, to)
                : new Message.User(Bytes.adopt(Arrays.copyOfRange(source, from, to)));
    }

    /** Reads the sequence number, which has 32 bits without a sign. Java's int holds the same bits. */
    private static int readSequence(Fields fields) throws WireException {
        return (int) fields.u32(Field.SEQUENCE);
    }

    private static WireException refuse(int kind) {
        return switch (kind) {
            case Kind.COMPRESS -> new WireException(DropReason.NESTED, "a compressed part inside a compressed part");
            case Kind.CHECKSUM -> new WireException(DropReason.NESTED, "a checksum inside another layer");
            case Kind.COMPOUND -> new WireException(DropReason.NESTED, "compounds nested too deep");
            case Kind.PUSH_PULL, Kind.ENCRYPT, Kind.REFUSAL, Kind.LABEL ->
                new WireException(
                        DropReason.MISPLACED_KIND, "message kind " + kind + " does not belong here in a packet");
            default -> new WireException(DropReason.UNKNOWN_KIND, "message kind " + kind + " is unknown");
        };
    }

    public static void ping(Message.Ping ping, RawWriter out) {
        out.octet(Kind.PING);
        out.map(2 + sourceFields(ping.source(), ping.sourceAddress()));
        out.key(Field.NODE).text(ping.target());
        sequence(ping.sequence(), out);
        source(ping.source(), ping.sourceAddress(), out);
    }

    public static void ack(Message.Ack ack, RawWriter out) {
        Coordinate coordinate = ack.coordinate();
        out.octet(Kind.ACK);
        out.map(2);
        out.key(Field.PAYLOAD);
        if (ack.compact()) {
            out.raw(CompactAckCodec.size(ack));
            CompactAckCodec.write(ack, out);
        } else if (coordinate == null) {
            out.nil();
        } else {
            out.raw(CoordinateCodec.size(coordinate));
            CoordinateCodec.write(coordinate, out);
        }
        sequence(ack.sequence(), out);
    }

    private static void accusation(int kind, Message.News news, String accuser, RawWriter out) {
        out.octet(kind);
        out.map(3);
        out.key(Field.FROM).text(accuser);
        out.key(Field.INCARNATION).number(news.incarnation());
        out.key(Field.NODE).text(news.node());
    }

    private static void sequence(int sequence, RawWriter out) {
        out.key(Field.SEQUENCE).number(Integer.toUnsignedLong(sequence));
    }

    /** Counts the optional source fields that are present. memberlist leaves out empty ones. */
    private static int sourceFields(String source, @Nullable Address address) {
        int count = source.isEmpty() ? 0 : 1;
        if (address != null) {
            count += address.port() == 0 ? 1 : 2;
        }
        return count;
    }

    private static void source(String source, @Nullable Address address, RawWriter out) {
        if (address != null) {
            out.key(Field.SOURCE_ADDR).ip(address);
        }
        if (!source.isEmpty()) {
            out.key(Field.SOURCE_NODE).text(source);
        }
        if (address != null && address.port() != 0) {
            out.key(Field.SOURCE_PORT).number(address.port());
        }
    }
}
