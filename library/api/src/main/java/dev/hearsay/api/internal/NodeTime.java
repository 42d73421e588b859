package dev.hearsay.api.internal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A node's clock, for Hearsay's artifacts that stand on the API and also run in virtual time. Thread-safe. */
public interface NodeTime {
    /** Returns the monotonic time in nanoseconds. */
    long nanoTime();

    /** Completes on the application's executor after the delay, and fails if the node closes. */
    CompletableFuture<Void> after(Duration delay);
}
