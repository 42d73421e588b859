package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The list of what is wrong with a member. Its log, its metrics and {@code hearsay doctor} report the same list. */
public interface Conditions {
    /**
     * Returns the conditions of a member.
     *
     * @throws UnsupportedOperationException if the cluster is a wrapper that does not forward {@link Cluster#feature}
     * @deprecated use {@link Cluster#conditions}
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // The annotation would add a dependency.
    static Conditions of(Cluster cluster) {
        return requireNonNull(cluster, "cluster is null").feature(Conditions.class);
    }

    /** Returns an immutable list, which is empty for a healthy member. Any thread; it does not block, even after a stop. */
    List<Condition> current();

    /**
     * Asks all members what is wrong with them and compares their settings, as {@code hearsay doctor} does. It opens a
     * connection to each, 64 at a time, and waits 5 s for an answer, so it does not suit a health probe. Any thread.
     *
     * @return fails with {@link IllegalStateException} if the member is closed
     */
    default CompletableFuture<PoolReport> examinePool() {
        return CompletableFuture.failedFuture(
                new UnsupportedOperationException("these conditions belong to no member"));
    }
}
