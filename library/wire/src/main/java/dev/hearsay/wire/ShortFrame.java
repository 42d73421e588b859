package dev.hearsay.wire;

import dev.hearsay.core.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A frame on a connection for packets whose ends both know receipts. The side that accepted sends nothing else. The side
 * that dialed sends {@link TcpFrame}s until it has a receipt.
 *
 * <pre>
 *   length of the content, 2 bytes | kind, from 0x80 | content
 * </pre>
 *
 * @param kind one of the constants, or a kind of a later release
 * @param content at most {@link #MAX_CONTENT_BYTES}
 */
public record ShortFrame(int kind, Bytes content) {
    /** A packet. */
    public static final int PACKET = 0x80;

    /** A packet that wants a receipt. */
    public static final int PACKET_FOR_RECEIPT = 0x81;

    /** A receipt. It is empty, or has the packet that acks a ping. */
    public static final int RECEIPT = 0x82;

    /** A receipt that also asks for a new connection, because its sender has renewed its certificate. */
    public static final int RECEIPT_AND_RENEW = 0x83;

    /** A digest of the member list or its reply, as on a stream. An empty reply asks for a stream instead. */
    public static final int DIGEST = 0x84;

    /** The longest content. */
    public static final int MAX_CONTENT_BYTES = 0xFFFF;

    private static final int HEADER_BYTES = 3;

    /** Checks the length. */
    public ShortFrame {
        if (content.length() > MAX_CONTENT_BYTES) {
            throw new IllegalArgumentException(
                    "the content has " + content.length() + " bytes: must be at most " + MAX_CONTENT_BYTES);
        }
    }

    /** Returns whether a short frame comes next. The third byte of a {@link TcpFrame} is 0 or 1. */
    public static boolean begins(ByteBuffer in) {
        return in.remaining() >= HEADER_BYTES && in.get(in.position() + Short.BYTES) < 0;
    }

    /** Returns the frame's bytes. */
    public byte[] encode() {
        byte[] bytes = new byte[HEADER_BYTES + content.length()];
        bytes[0] = (byte) (content.length() >> Byte.SIZE);
        bytes[1] = (byte) content.length();
        bytes[2] = (byte) kind;
        content.copyTo(bytes, HEADER_BYTES);
        return bytes;
    }

    /** Takes one frame from a big-endian buffer. Returns null, and takes nothing, if the frame is incomplete. */
    public static @Nullable ShortFrame decode(ByteBuffer in) {
        if (in.remaining() < HEADER_BYTES || in.remaining() < HEADER_BYTES + in.getChar(in.position())) {
            return null;
        }
        byte[] content = new byte[in.getChar()];
        int kind = Byte.toUnsignedInt(in.get());
        in.get(content);
        return new ShortFrame(kind, Bytes.adopt(content));
    }
}
