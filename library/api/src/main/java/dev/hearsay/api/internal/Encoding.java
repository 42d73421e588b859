package dev.hearsay.api.internal;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import org.jspecify.annotations.Nullable;

/**
 * The one place that calls an application's codec for its bytes. A codec may return the same array each time, while a member
 * keeps or sends the bytes after the call has returned. Any thread.
 */
public final class Encoding {
    private Encoding() {}

    /**
     * Returns the bytes of a value in an array that nobody else has.
     *
     * @throws IllegalArgumentException if the codec returns null
     */
    public static <V> byte[] of(Codec<V> codec, V value) {
        byte[] bytes = codec.encode(value);
        if (bytes == null) {
            throw new IllegalArgumentException("the codec " + codec.getClass().getName() + " encodes a "
                    + value.getClass().getName() + " as null: must be bytes, none for an empty value");
        }
        // These two make a new array each time.
        return Codec.BYTES.equals(codec) || Codec.TEXT.equals(codec) ? bytes : bytes.clone();
    }

    /** The same for a request or its reply, where {@link RequestType#RAW} passes the caller's own array on. */
    public static <V> byte[] ofMessage(Codec<V> codec, V value) {
        return RequestType.RAW.equals(codec) ? codec.encode(value) : of(codec, value);
    }

    /**
     * Reads a handler's reply, in which null is zero bytes. Those give null, unless the codec has an empty value of its
     * own, such as the empty text.
     */
    public static <R> @Nullable R decodeReply(Codec<R> codec, byte[] reply) {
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
