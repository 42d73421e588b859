package dev.hearsay.wire;

import dev.hearsay.core.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A frame of the TCP transport, in Alertmanager's format. A connection carries either frames with packets, or one frame
 * without a packet and then an ordinary stream.
 *
 * <pre>
 *   length, 4 bytes, the lowest first | protobuf: 1 version, 2 kind (0 stream, 1 packet), 3 sender, 4 packet, 15 receipt
 * </pre>
 *
 * @param sender {@code ip:port}, as the sender states it
 * @param packet null if a stream follows
 * @param wantsReceipt whether the receiver should answer with a receipt on the same connection. Alertmanager
 *     ignores it
 */
public record TcpFrame(String sender, @Nullable Bytes packet, boolean wantsReceipt) {
    /** The frame that begins a stream. */
    public static final TcpFrame STREAM = new TcpFrame("", null);

    /** The longest frame: the largest UDP payload, and room for the other fields. */
    public static final int MAX_BYTES = 65_535 + 256;

    /** How many bytes {@link #begins} needs. */
    public static final int PREFIX_BYTES = 6;

    private static final Bytes VERSION = Bytes.of("v0.1.0");
    private static final int VARINT = 0;
    private static final int DELIMITED = 2;
    private static final int VERSION_TAG = 1 << 3 | DELIMITED;
    private static final int KIND_TAG = 2 << 3;
    private static final int SENDER_TAG = 3 << 3 | DELIMITED;
    private static final int PACKET_TAG = 4 << 3 | DELIMITED;
    private static final int RECEIPT_TAG = 15 << 3;

    /** Makes a frame that wants no receipt. */
    public TcpFrame(String sender, @Nullable Bytes packet) {
        this(sender, packet, false);
    }

    /** Returns whether a connection's first bytes are those of a frame, and not of a bare stream. */
    public static boolean begins(ByteBuffer prefix) {
        int at = prefix.position();
        return prefix.get(at + 3) == 0 && prefix.get(at + 4) == VERSION_TAG && prefix.get(at + 5) == VERSION.length();
    }

    /** Returns the frame's bytes, with their length in front. */
    public byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(32 + 3 * sender.length() + (packet == null ? 0 : packet.length()));
        put(out.putInt(0), VERSION_TAG, VERSION);
        if (packet != null) {
            out.put((byte) KIND_TAG).put((byte) 1);
            put(out, SENDER_TAG, Bytes.of(sender));
            put(out, PACKET_TAG, packet);
        }
        if (wantsReceipt) {
            out.put((byte) RECEIPT_TAG).put((byte) 1);
        }
        out.putInt(0, Integer.reverseBytes(out.position() - Integer.BYTES));
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Takes one frame from a big-endian buffer. Returns null, and takes nothing, if the frame is incomplete. */
    public static @Nullable TcpFrame decode(ByteBuffer in) throws WireException {
        if (in.remaining() < Integer.BYTES) {
            return null;
        }
        int length = Integer.reverseBytes(in.getInt(in.position()));
        if (length < 0 || length > MAX_BYTES) {
            throw new WireException(DropReason.TOO_LONG, "a frame has more than " + MAX_BYTES + " bytes");
        }
        if (in.remaining() - Integer.BYTES < length) {
            return null;
        }
        ByteBuffer fields = in.slice(in.position() + Integer.BYTES, length);
        in.position(in.position() + Integer.BYTES + length);
        return decodeFields(fields);
    }

    private static TcpFrame decodeFields(ByteBuffer in) throws WireException {
        Bytes version = Bytes.EMPTY;
        Bytes sender = Bytes.EMPTY;
        Bytes packet = Bytes.EMPTY;
        int kind = 0;
        boolean wantsReceipt = false;
        while (in.hasRemaining()) {
            int tag = varint(in);
            switch (tag) {
                case VERSION_TAG -> version = delimited(in);
                case KIND_TAG -> kind = varint(in);
                case SENDER_TAG -> sender = delimited(in);
                case PACKET_TAG -> packet = delimited(in);
                case RECEIPT_TAG -> wantsReceipt = varint(in) != 0;
                default -> skip(tag, in);
            }
        }
        if (!version.equals(VERSION) || kind > 1) {
            throw new WireException(DropReason.UNKNOWN_KIND, "a frame has an unknown version or kind");
        }
        return kind == 0 ? STREAM : new TcpFrame(sender.text(), packet, wantsReceipt);
    }

    private static void skip(int tag, ByteBuffer in) throws WireException {
        switch (tag & 7) {
            case VARINT -> varint(in);
            case DELIMITED -> delimited(in);
            default -> throw new WireException(DropReason.MALFORMED, "a frame has a field of an unknown type");
        }
    }

    private static Bytes delimited(ByteBuffer in) throws WireException {
        int length = varint(in);
        if (length > in.remaining()) {
            throw new WireException(DropReason.TRUNCATED, "a field is longer than its frame");
        }
        byte[] value = new byte[length];
        in.get(value);
        return Bytes.adopt(value);
    }

    private static int varint(ByteBuffer in) throws WireException {
        int value = 0;
        for (int shift = 0; shift < 28 && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (next & 0x7F) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw new WireException(DropReason.MALFORMED, "a number in a frame is cut off or too large");
    }

    private static void put(ByteBuffer out, int tag, Bytes value) {
        out.put((byte) tag);
        int length = value.length();
        for (; length > 0x7F; length >>= 7) {
            out.put((byte) (length | 0x80));
        }
        out.put((byte) length).put(value.toArray());
    }
}
