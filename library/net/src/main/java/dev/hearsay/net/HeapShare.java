package dev.hearsay.net;

import dev.hearsay.core.state.StateConfig;

/** Fits the default limits of shared state to the heap, so that a writer gets a refusal and not an {@code OutOfMemoryError}. */
final class HeapShare {
    /**
     * Entries may take one of this many parts of the heap, by their estimated size. The rest is for the store's buffers
     * and the application.
     */
    private static final int PARTS = 3;

    /** The smallest entry takes about half of this, with its expiry, its place in the indexes and its copy while the store is read. */
    private static final int HEAP_BYTES_PER_ENTRY = 1024;

    private HeapShare() {}

    /** Returns the settings with lower limits if the heap is small. A limit that the user has changed stays. */
    static StateConfig fit(StateConfig config, long heapBytes) {
        return config.with(limits -> {
            if (limits.maxBytes == StateConfig.DEFAULTS.maxBytes()) {
                limits.maxBytes = Math.min(limits.maxBytes, heapBytes / PARTS);
            }
            if (limits.maxEntries == StateConfig.DEFAULTS.maxEntries()) {
                limits.maxEntries = (int) Math.min(limits.maxEntries, heapBytes / HEAP_BYTES_PER_ENTRY);
            }
        });
    }
}
