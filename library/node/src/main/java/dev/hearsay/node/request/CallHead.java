package dev.hearsay.node.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.node.link.Chunks;
import dev.hearsay.node.link.Frame;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The head of a request's or reply's frame.
 *
 * @param id the sender's number for the request
 * @param text the name of a request, or the reason for a failure
 * @param headers those of a request or message
 */
record CallHead(Type type, long id, String text, Map<String, String> headers) {
    /** The bit of the type's byte that says that headers follow the id. */
    private static final int HAS_HEADERS = 0x80;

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

    CallHead(Type type, long id, String text) {
        this(type, id, text, Collections.emptyMap());
    }

    /** Returns null for a type of a later version. */
    static @Nullable CallHead decode(byte[] head) {
        ByteBuffer bytes = ByteBuffer.wrap(head);
        int first = Byte.toUnsignedInt(bytes.get());
        int type = first & ~HAS_HEADERS;
        if (type >= TYPES.length) {
            return null;
        }
        long id = bytes.getLong();
        Map<String, String> headers = first == type ? Collections.emptyMap() : Headers.decode(bytes);
        return new CallHead(TYPES[type], id, Chunks.text(bytes), headers);
    }

    byte[] encode() {
        byte[] bytes =
                text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS)).getBytes(UTF_8);
        byte[] block = headers.isEmpty() ? Frame.EMPTY : Headers.encode(headers);
        return ByteBuffer.allocate(9 + block.length + bytes.length)
                .put((byte) (type.ordinal() | (headers.isEmpty() ? 0 : HAS_HEADERS)))
                .putLong(id)
                .put(block)
                .put(bytes)
                .array();
    }

    Frame frame(byte[] body) {
        Frame.Kind bySize = body.length > Frame.PIECE_BYTES ? Frame.Kind.BULK_CALL : Frame.Kind.CALL;
        return new Frame(type == Type.MESSAGE ? Frame.Kind.MESSAGE : bySize, encode(), body);
    }
}
