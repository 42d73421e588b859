package dev.hearsay.node.runtime;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.Request;

/**
 * Divides the heap among a node's buffers, so that overload ends in a refusal or a gap, and not in an
 * {@code OutOfMemoryError}. With the requests of both directions, the shares add up to three quarters of a heap of
 * 128 MiB. A share only ever lowers a default limit.
 */
public enum HeapBudget {
    STATE(8, false),
    /** The writes that wait for the disk. */
    STORE(1, false),
    /** The changes that wait for all watchers of shared state. */
    WATCHERS(1, true),
    /** The writes that wait for other members' confirmation. */
    CONFIRMATIONS(1, true),
    /** The unfinished requests of one direction. */
    REQUESTS(2, true),
    /** The messages in all logs, confirmed or not. */
    TOPICS(4, false),
    /** The messages that wait for all listeners of topics. */
    TOPIC_LISTENERS(2, false);

    private static final int PARTS = 24;

    /** Some shares are taken after this reserve, which leaves a small heap room for fixed costs and for garbage. */
    private static final long RESERVE_BYTES = 64L << 20;

    private final int parts;
    private final boolean afterReserve;

    HeapBudget(int parts, boolean afterReserve) {
        this.parts = parts;
        this.afterReserve = afterReserve;
    }

    /** Returns this share of a heap, in bytes. */
    public long of(long heapBytes) {
        long reserve = afterReserve ? Math.min(RESERVE_BYTES, heapBytes / 2) : 0;
        return (heapBytes - reserve) / PARTS * parts;
    }

    /** Returns this share of a heap, or practically no limit if the user has chosen {@code maxBufferedBytes}. */
    public long of(long heapBytes, MessageConfig config) {
        return of(config.maxBufferedBytes() == MessageConfig.DEFAULTS.maxBufferedBytes() ? heapBytes : Long.MAX_VALUE);
    }

    /** Returns the limits of requests in that heap. One stalled member leaves a quarter of the share to the others. */
    public static MessageConfig forRequests(MessageConfig config, long heapBytes) {
        return lower(config, heapBytes, 0);
    }

    /** Returns the limits of links and transfers: those of requests, and room for one frame of the largest size. */
    public static MessageConfig forLinks(MessageConfig config, long heapBytes) {
        return lower(config, heapBytes, Request.MAX_BYTES);
    }

    private static MessageConfig lower(MessageConfig config, long heapBytes, int spareBytes) {
        if (config.maxBytesInFlight() != MessageConfig.DEFAULTS.maxBytesInFlight()) {
            return config;
        }
        long share = REQUESTS.of(heapBytes, config);
        return config.withMaxBufferedBytes(Math.min(config.maxBufferedBytes(), share + spareBytes))
                .withMaxBytesInFlight(Math.min(config.maxBytesInFlight(), share - share / 4 + spareBytes));
    }
}
