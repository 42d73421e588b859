package dev.hearsay.api.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Codec;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The name and codecs of a request. Sender and handler share it as a constant.
 *
 * @param name 1 to {@value #MAX_NAME_BYTES} bytes of UTF-8, case-sensitive
 * @param request converts the payload
 * @param reply converts the reply
 * @param timeout how long a sender waits, positive and at most a day; null for {@link MessageConfig#timeout()}
 * @param <Q> the type of the payload
 * @param <R> the type of the reply
 */
public record RequestType<Q, R>(
        String name,
        Codec<Q> request,
        Codec<R> reply,
        @Nullable Duration timeout) {
    /** The most bytes in a name. */
    public static final int MAX_NAME_BYTES = 255;

    /** Like {@link Codec#BYTES}, but without a copy. An array must not change while it is being sent. */
    public static final Codec<byte[]> RAW = new Codec<>() {
        @Override
        public byte[] encode(byte[] value) {
            return value;
        }

        @Override
        public byte[] decode(byte[] bytes) {
            return bytes;
        }
    };

    /** Every member answers this request with its payload. */
    public static final RequestType<byte[], byte[]> ECHO = of("hearsay.echo");

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if name or timeout is out of range
     */
    public RequestType {
        int bytes = requireNonNull(name, "name is null").getBytes(UTF_8).length;
        if (bytes == 0 || bytes > MAX_NAME_BYTES) {
            throw new IllegalArgumentException(
                    "request name has " + bytes + " bytes: must have 1 to " + MAX_NAME_BYTES);
        }
        requireNonNull(request, "request is null");
        requireNonNull(reply, "reply is null");
        if (timeout != null) {
            MessageConfig.checkTime("timeout", timeout);
        }
    }

    /** Returns a type whose payload and reply are {@link #RAW} bytes. */
    public static RequestType<byte[], byte[]> of(String name) {
        return of(name, RAW, RAW);
    }

    /** Returns a type with these codecs and the member's timeout. */
    public static <Q, R> RequestType<Q, R> of(String name, Codec<Q> request, Codec<R> reply) {
        return new RequestType<>(name, request, reply, null);
    }

    /** Returns a copy with its own timeout. */
    public RequestType<Q, R> withTimeout(Duration timeout) {
        return new RequestType<>(name, request, reply, requireNonNull(timeout, "timeout is null"));
    }
}
