package dev.hearsay.api;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A member's search for others, through seeds and their sources. Any thread may call any method; none blocks. */
public interface Pool {
    /**
     * Replaces the search as {@link Cluster#seeds} does, and also asks these sources in each round. A member that is alone
     * acquires no partition and no claim until each source has answered once.
     *
     * @throws IllegalArgumentException as {@link Cluster#seeds} does; for any source while the member must stay on
     *     loopback; or if a source {@linkplain SeedSource#requiresEncryption requires encryption} and the member has none
     */
    void seeds(Seeds seeds, List<? extends SeedSource> sources);

    /**
     * Finds out whether a failed member can be confirmed dead, by dialing its last address. Completes with true if it
     * has failed and its machine refuses the connection, if an {@linkplain SeedSource#isComplete authoritative list}
     * has dropped it, or if it is unlisted and has left. Anything else gives false after 2 s: the member may be paused
     * or cut off. It fails with {@link IllegalStateException} when the member closes.
     */
    CompletableFuture<Boolean> isGone(String member);

    /** Returns whether this member still waits for the first answer of a seed source, or is trying the seeds in it. */
    boolean awaitsSeedSource();
}
