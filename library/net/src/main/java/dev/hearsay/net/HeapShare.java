package dev.hearsay.net;

import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.runtime.HeapBudget;
import dev.hearsay.wire.Limits;

/** Fits the default limits of shared state and of streams to the heap, so that overload gets a refusal and not an {@code OutOfMemoryError}. */
final class HeapShare {
    /** The smallest entry takes about half of this, with its expiry, its place in the indexes and its copy while the store is read. */
    private static final int HEAP_BYTES_PER_ENTRY = 1024;

    private HeapShare() {}

    /** Lowers a bound on what streams have brought to a quarter of the heap, but leaves room for the longest user message. */
    static long fitStreams(long maxBytes) {
        return Math.min(maxBytes, Math.max(Runtime.getRuntime().maxMemory() / 4, Limits.USER_MESSAGE_BYTES * 5L / 4));
    }

    /** Returns the settings with lower limits if the heap is small. A limit that the user has changed stays. */
    static StateConfig fit(StateConfig config, long heapBytes) {
        return config.with(limits -> {
            if (limits.maxBytes == StateConfig.DEFAULTS.maxBytes()) {
                limits.maxBytes = Math.min(limits.maxBytes, HeapBudget.Share.STATE.of(heapBytes));
            }
            if (limits.maxEntries == StateConfig.DEFAULTS.maxEntries()) {
                limits.maxEntries = (int) Math.min(limits.maxEntries, heapBytes / HEAP_BYTES_PER_ENTRY);
            }
        });
    }
}
