package dev.hearsay.node.request;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.message.Refusal;
import org.jspecify.annotations.Nullable;

/** A refusal, as the body of the answer "handler failed": the code, a space and the reason. */
final class RefusalCodec {
    private RefusalCodec() {}

    static byte[] encode(Refusal refusal) {
        return (refusal.code() + " " + refusal.reason()).getBytes(UTF_8);
    }

    /** Returns null for the empty body of a failure, and for a malformed one. */
    static @Nullable Refusal decode(byte[] body) {
        String text = new String(body, UTF_8);
        int space = text.indexOf(' ');
        try {
            return space < 0 ? null : new Refusal(text.substring(0, space), text.substring(space + 1));
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }
}
