package dev.hearsay.node.request;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.message.MessageConfig;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Bounds the unfinished requests of one direction. Thread-safe. */
final class InFlight {
    private final MessageConfig config;
    private final Map<String, Share> shares = new HashMap<>();
    private long total;

    private static final class Share {
        int requests;
        long bytes;
    }

    InFlight(MessageConfig config) {
        this.config = config;
    }

    /** Counts a request and returns null, or returns the bound that it would exceed. */
    synchronized @Nullable String acquire(String member, int bytes) {
        Share share = shares.computeIfAbsent(member, name -> new Share());
        share.requests++;
        share.bytes += bytes;
        total += bytes;
        String bound = exceeded(share);
        if (bound != null) {
            release(member, bytes);
        }
        return bound;
    }

    synchronized void release(String member, int bytes) {
        Share share = requireNonNull(shares.get(member));
        share.bytes -= bytes;
        total -= bytes;
        if (--share.requests == 0) {
            shares.remove(member);
        }
    }

    private @Nullable String exceeded(Share share) {
        if (share.requests > config.maxRequestsInFlight()) {
            return "maxRequestsInFlight is " + config.maxRequestsInFlight();
        }
        if (share.bytes > config.maxBytesInFlight()) {
            return "maxBytesInFlight is " + config.maxBytesInFlight();
        }
        return total > config.maxBufferedBytes() ? "maxBufferedBytes is " + config.maxBufferedBytes() : null;
    }
}
