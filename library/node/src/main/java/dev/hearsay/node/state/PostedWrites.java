package dev.hearsay.node.state;

import dev.hearsay.core.state.StateOverrun;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Bounds the writes that wait for the loop. A thread that never waits for its futures is faster than the loop, so it is
 * slowed once such writes take an eighth of the heap. A caller that waiting cannot help goes on, and is refused at a
 * quarter. Any thread.
 */
final class PostedWrites {
    /** After so many pauses in which the loop has taken no write, it may be waiting for the caller. About 5 s. */
    static final int MAX_IDLE_PAUSES = 5_000;

    /** The heap that a write takes while it waits for the loop, besides its content. */
    private static final int OVERHEAD_BYTES = 400;

    private static final int SLOWING_HEAP_DIVISOR = 8;
    private static final long RETRY_MILLIS = 100;

    private final long slowingBytes;
    private final BooleanSupplier pause;
    private final AtomicLong bytes = new AtomicLong();

    /** How many writes the loop has taken. */
    private final AtomicLong taken = new AtomicLong();

    /** That number when a caller last gave up. Nobody waits again until the loop has moved on. */
    private volatile long stalledAt = -1;

    /** @param pause lets the caller sleep for about a millisecond, or returns false if it must not wait */
    PostedWrites(long heapBytes, BooleanSupplier pause) {
        this.slowingBytes = heapBytes / SLOWING_HEAP_DIVISOR;
        this.pause = pause;
    }

    /** Waits for room, and counts a call until the loop runs the result. Throws {@link StateOverrun} if there is no room. */
    Runnable admit(long contentBytes, Runnable call) {
        if (!awaitRoom() && bytes.get() > 2 * slowingBytes) {
            throw new StateOverrun(
                    "writes of " + bytes.get() + " bytes wait for the event loop: wait for their futures",
                    RETRY_MILLIS);
        }
        // One huge call must not have other callers refused.
        long counted = OVERHEAD_BYTES + Math.min(contentBytes, slowingBytes / 2);
        bytes.addAndGet(counted);
        return () -> {
            bytes.addAndGet(-counted);
            taken.incrementAndGet();
            call.run();
        };
    }

    private boolean awaitRoom() {
        for (int idle = 0; bytes.get() > slowingBytes; ) {
            long before = taken.get();
            if (before == stalledAt || !pause.getAsBoolean()) {
                return false;
            }
            idle = taken.get() == before ? idle + 1 : 0;
            if (idle == MAX_IDLE_PAUSES) {
                stalledAt = before;
            }
        }
        return true;
    }
}
