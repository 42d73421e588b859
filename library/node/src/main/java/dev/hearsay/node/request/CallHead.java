package dev.hearsay.node.request;

import static dev.hearsay.wire.binary.Width.U16;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.node.link.Frame;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import dev.hearsay.wire.binary.MalformedException;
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

    /** Returns null for a type of a later version. Throws {@link MalformedException}, which fails the link. */
    static @Nullable CallHead decode(byte[] head) {
        BinaryReader in = new BinaryReader("the head of a call", head);
        int first = in.u8();
        int type = first & ~HAS_HEADERS;
        if (type >= TYPES.length) {
            return null;
        }
        long id = in.i64();
        Map<String, String> headers = first == type ? Collections.emptyMap() : Headers.read(in);
        return new CallHead(TYPES[type], id, in.restAsText(), headers);
    }

    byte[] encode() {
        BinaryWriter out = new BinaryWriter();
        out.u8(type.ordinal() | (headers.isEmpty() ? 0 : HAS_HEADERS)).i64(id);
        if (!headers.isEmpty()) {
            out.map(U16, headers, (name, value) -> out.text(name).text(value));
        }
        String cut = text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS));
        return out.raw(cut.getBytes(UTF_8)).toArray();
    }

    Frame frame(byte[] body) {
        Frame.Kind bySize = body.length > Frame.PIECE_BYTES ? Frame.Kind.BULK_CALL : Frame.Kind.CALL;
        return new Frame(type == Type.MESSAGE ? Frame.Kind.MESSAGE : bySize, encode(), body);
    }
}
