package dev.hearsay.api;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The list of what is wrong with a member. Its log, its metrics and {@code hearsay doctor} report the same list. */
public interface Conditions {
    /** Returns an immutable list, which is empty for a healthy member. Any thread; it does not block, even after a stop. */
    List<Condition> current();

    /**
     * Asks all members what is wrong with them and compares their settings, as {@code hearsay doctor} does. It opens a
     * connection to each, 64 at a time, and waits 5 s for an answer, so it does not suit a health probe. Any thread.
     *
     * @return fails with {@link IllegalStateException} if the member is closed
     */
    CompletableFuture<PoolReport> examinePool();
}
