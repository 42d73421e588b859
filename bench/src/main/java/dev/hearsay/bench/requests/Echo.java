package dev.hearsay.bench.requests;

import java.util.concurrent.CompletableFuture;

/** The client of something that answers. */
interface Echo {
    int BYTES = 100;

    /** Sends {@value #BYTES} bytes, and completes when they are back. */
    CompletableFuture<?> call();
}
