package dev.hearsay.bench.requests;

import java.util.concurrent.CompletableFuture;

/** The client of something that answers. */
public interface Echo {
    /** The size of a payload. */
    int BYTES = 100;

    /** Sends {@value #BYTES} bytes, and completes when they are back. */
    CompletableFuture<?> call();

    /** Sends {@value #BYTES} bytes, and returns when they are back. */
    default Object callAndWait() throws Exception {
        return call().get();
    }
}
