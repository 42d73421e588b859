package dev.hearsay.node.runtime;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.Request;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The part of the heap that a node's buffers may use, so that overload ends in a refusal or a gap, and not in an
 * {@code OutOfMemoryError}. Each {@link BufferPool} is guaranteed its share, and borrows what the others leave empty.
 *
 * <p>A loan cannot be called in when the others claim their shares, so all loans together are limited to what the heap
 * has left even then. Thread-safe.
 */
public final class HeapBudget {
    private static final int PARTS = 24;
    private static final int LENT_PARTS = 4;

    private static final int LIMITER_PARTS = 3;

    /** A larger heap gives the call limiter no more room. The loop needs seconds to work off that much. */
    private static final long MAX_LIMITER_BYTES = 2L << 30;

    /** Beyond this, further writes fail as unconfirmed in any heap. */
    public static final long MAX_UNCONFIRMED_BYTES = 64 << 20;

    /** Loans and some shares are taken after this reserve, which leaves a small heap room for fixed costs and for garbage. */
    private static final long RESERVE_BYTES = 64L << 20;

    /** With the requests of both directions, these add up to three quarters of a heap of 128 MiB. A share only ever lowers a default limit. */
    public enum Share {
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

        private final int parts;
        private final boolean afterReserve;

        Share(int parts, boolean afterReserve) {
            this.parts = parts;
            this.afterReserve = afterReserve;
        }

        /** Returns this share of a heap, in bytes. */
        public long of(long heapBytes) {
            return (afterReserve ? rest(heapBytes) : heapBytes) / PARTS * parts;
        }
    }

    private final long heapBytes;
    private final long maxBytes;
    private final AtomicLong used = new AtomicLong();
    private final AtomicLong lent = new AtomicLong();

    public HeapBudget(long heapBytes) {
        this.heapBytes = heapBytes;
        long all = Share.REQUESTS.of(heapBytes);
        for (Share share : Share.values()) {
            all += share.of(heapBytes);
        }
        this.maxBytes = all;
    }

    private static long rest(long heapBytes) {
        return heapBytes - Math.min(RESERVE_BYTES, heapBytes / 2);
    }

    private static long maxLentBytes(long heapBytes) {
        return rest(heapBytes) / PARTS * LENT_PARTS;
    }

    /** Returns a share in bytes. */
    public long bytes(Share share) {
        return share.of(heapBytes);
    }

    /** Returns a share in bytes, or practically no limit if the user has chosen {@code maxBufferedBytes}. */
    public long bytes(Share share, MessageConfig config) {
        boolean chosen = config.maxBufferedBytes() != MessageConfig.DEFAULTS.maxBufferedBytes();
        return share.of(chosen ? Long.MAX_VALUE : heapBytes);
    }

    /** Counts more bytes, or fewer, of a buffer that keeps to a limit of its own and never borrows. */
    public void count(long more) {
        used.addAndGet(more);
    }

    /** Returns the share of the calls that wait for the loop, which comes on top of the buffers' shares. */
    long limiterBytes() {
        return Math.min(heapBytes / PARTS * LIMITER_PARTS, MAX_LIMITER_BYTES);
    }

    /** Returns how much may wait for confirmation if no other buffer borrows. */
    long maxUnconfirmedBytes() {
        return Math.min(bytes(Share.CONFIRMATIONS) + maxLentBytes(heapBytes), MAX_UNCONFIRMED_BYTES);
    }

    /** Returns what the buffers leave empty of all their shares. */
    long freeBytes() {
        return maxBytes - used.get();
    }

    void countLent(long more) {
        lent.addAndGet(more);
    }

    /** Returns whether more has been lent than the budget can spare. */
    boolean isExhausted() {
        return lent.get() > maxLentBytes(heapBytes) || used.get() > maxBytes;
    }

    /** Returns the limits of links, whose queues have room for all requests, or for one frame of the largest size. */
    public static MessageConfig forLinks(MessageConfig config, long heapBytes) {
        return lower(config, heapBytes, Math.max(Request.MAX_BYTES, maxLentBytes(heapBytes)));
    }

    /** Returns the limits of transfers: the share of requests, and room for one frame of the largest size. */
    public static MessageConfig forTransfers(MessageConfig config, long heapBytes) {
        return lower(config, heapBytes, Request.MAX_BYTES);
    }

    /** Returns what requests are guaranteed in a heap. One stalled member leaves a quarter of the share to the others. */
    public MessageConfig forRequests(MessageConfig config) {
        return lower(config, heapBytes, 0);
    }

    private static MessageConfig lower(MessageConfig config, long heapBytes, long spareBytes) {
        if (config.maxBytesInFlight() != MessageConfig.DEFAULTS.maxBytesInFlight()
                || config.maxBufferedBytes() != MessageConfig.DEFAULTS.maxBufferedBytes()) {
            return config;
        }
        long share = Share.REQUESTS.of(heapBytes);
        return config.withMaxBufferedBytes(Math.min(config.maxBufferedBytes(), share + spareBytes))
                .withMaxBytesInFlight(Math.min(config.maxBytesInFlight(), share - share / 4 + spareBytes));
    }
}
