package dev.hearsay.api.lease;

import java.util.concurrent.CompletableFuture;

/** What a {@link Lease} and a {@link Claim} have in common. Any thread may call any method, and none blocks. */
public interface Grant extends AutoCloseable {
    /**
     * Returns the fencing token, which is positive and stays the same while this grant lasts. A process may pause between
     * {@link #isHeld} and a write, so pass the token along, and let the store refuse earlier holders.
     */
    long token();

    /** Returns whether this member still holds it. Once false, it stays false. */
    boolean isHeld();

    /** Completes when it is closed or lost, or the member stops. It never fails. */
    CompletableFuture<Void> ended();

    /**
     * Releases it, so that another member can have it at once. Repeating the call has no effect.
     *
     * @throws LeaseException if it was lost before, or its member has stopped. The work under it may then have overlapped
     *     with another holder's
     */
    @Override
    void close();

    /** Like {@link #close}, but returns false instead of throwing. */
    boolean release();
}
