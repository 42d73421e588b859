package dev.hearsay.api.message;

import java.util.Map;

/**
 * A request or one-way message, as its handler sees it. Thread-safe.
 *
 * @param <Q> the type of the payload
 */
public interface Request<Q> {
    /** The most bytes in a request, message or reply: 16 MiB. */
    int MAX_BYTES = 16 << 20;

    /** Returns the sender's member name. */
    String from();

    /** Returns the payload, which the handler may keep and change. */
    Q payload();

    /** Returns whether the sender has cancelled, timed out or lost its connection. Long work should check this. */
    boolean isCancelled();

    /** Returns the immutable headers from the sender's {@link RequestInterceptor}. They are empty unless both members have one. */
    default Map<String, String> headers() {
        return Map.of();
    }
}
