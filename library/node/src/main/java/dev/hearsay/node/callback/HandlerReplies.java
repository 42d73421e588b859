package dev.hearsay.node.callback;

import dev.hearsay.api.Codec;
import org.jspecify.annotations.Nullable;

/** Reads the replies of handlers, which send null as zero bytes. */
public final class HandlerReplies {
    private HandlerReplies() {}

    /** Returns null for zero bytes, unless the codec has an empty value of its own, such as the empty text. */
    public static <R> @Nullable R decode(Codec<R> codec, byte[] reply) {
        try {
            return codec.decode(reply);
        } catch (RuntimeException e) {
            if (reply.length == 0) {
                return null;
            }
            throw e;
        }
    }
}
