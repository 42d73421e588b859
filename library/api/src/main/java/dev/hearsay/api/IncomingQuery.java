package dev.hearsay.api;

import dev.hearsay.core.Bytes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A query that this member may answer. Thread-safe. */
public interface IncomingQuery {
    /** Returns what is asked, such as {@code load}. */
    String name();

    /** Returns the details of the question; may be empty. */
    Bytes payload();

    /** Returns the name of the member that asks; empty if it is unknown. */
    String from();

    /** Returns the query's Lamport time. No two queries of one member have the same. */
    long time();

    /** Returns how long the asking member still waits for answers; zero if that time is over. */
    Duration remaining();

    /**
     * Answers the query, once. The answer goes straight to the asking member in one packet, which may get lost.
     *
     * @return completes when the answer has been sent; fails with {@link IllegalStateException} if the query is
     *     answered already or over, and with {@link IllegalArgumentException} above the limit for answers (1,024 bytes
     *     by default, with its frame)
     */
    CompletableFuture<Void> respond(byte[] payload);
}
