package dev.hearsay.node.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.node.link.Chunks;
import dev.hearsay.node.link.Frame;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The head of a request's or reply's frame.
 *
 * @param id the sender's number for the request
 * @param text the name of a request, or the reason for a failure
 */
record CallHead(Type type, long id, String text) {
    private static final int MAX_TEXT_CHARS = 1000;
    private static final Type[] TYPES = Type.values();

    /** The ordinal is on the wire. */
    enum Type {
        REQUEST,
        MESSAGE,
        CANCEL,
        REPLY,
        NO_HANDLER,
        HANDLER_FAILED,
        OVERLOADED,
        REPLY_DROPPED
    }

    /** Returns null for a type of a later version. */
    static @Nullable CallHead decode(byte[] head) {
        ByteBuffer bytes = ByteBuffer.wrap(head);
        int type = Byte.toUnsignedInt(bytes.get());
        return type < TYPES.length ? new CallHead(TYPES[type], bytes.getLong(), Chunks.text(bytes)) : null;
    }

    byte[] encode() {
        byte[] bytes =
                text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS)).getBytes(UTF_8);
        return ByteBuffer.allocate(9 + bytes.length)
                .put((byte) type.ordinal())
                .putLong(id)
                .put(bytes)
                .array();
    }

    Frame frame(byte[] body) {
        Frame.Kind bySize = body.length > Frame.PIECE_BYTES ? Frame.Kind.BULK_CALL : Frame.Kind.CALL;
        return new Frame(type == Type.MESSAGE ? Frame.Kind.MESSAGE : bySize, encode(), body);
    }
}
