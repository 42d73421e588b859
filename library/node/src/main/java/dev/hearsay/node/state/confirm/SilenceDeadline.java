package dev.hearsay.node.state.confirm;

import dev.hearsay.core.Counters.Counter;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.function.LongSupplier;

/**
 * The deadline of a default write, which only the silence of the others uses up. Its round looks at it many times a second. On
 * the loop.
 *
 * <p>A pause of this member is no such silence. Nor are the others silent if their accusations arrive: a cut has then ended, or
 * is one-way. Its links can stay stalled until TCP's next retry, so the write gets its timeout once more.
 */
final class SilenceDeadline implements LongSupplier {
    /** The most that the time between two looks counts for. It is not zero, so that a write also ends under lasting lag. */
    private static final long MAX_GAP_NANOS = 1_000_000_000;

    private final NodeLoop loop;
    private final LongSupplier plain;
    private final long timeoutNanos;
    private final long refutationsBefore;
    private long lookedAt;
    private long pausedNanos;

    /** @param plain the deadline if nothing happens */
    SilenceDeadline(NodeLoop loop, LongSupplier plain, long timeoutNanos) {
        this.loop = loop;
        this.plain = plain;
        this.timeoutNanos = timeoutNanos;
        this.refutationsBefore = refutations(loop);
        this.lookedAt = loop.nanoTime();
    }

    @Override
    public long getAsLong() {
        long now = loop.nanoTime();
        pausedNanos += Math.max(0, now - lookedAt - MAX_GAP_NANOS);
        lookedAt = now;
        return plain.getAsLong() + pausedNanos + (refutations(loop) == refutationsBefore ? 0 : timeoutNanos);
    }

    private static long refutations(NodeLoop loop) {
        return loop.snapshot().figures().get(Counter.REFUTATIONS);
    }
}
