package dev.hearsay.node.state;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/**
 * Slows the writers that wait for their futures. A write takes effect at once, but completes only when it is within
 * the first eighth of the allowed backlog. The rest is room for the next write of each such writer, and for the
 * node's own facts. So only a writer that does not wait is refused. On the loop.
 */
final class WritePace {
    private static final CompletableFuture<Void> AT_ONCE = CompletableFuture.completedFuture(null);

    /** A write, by the bytes that were written up to its end. */
    private record Held(long position, CompletableFuture<Void> released) {}

    private final long freeBytes;

    /** The backlog's limit bounds these, as each is less than the backlog away from the last. */
    private final Deque<Held> held = new ArrayDeque<>(0);

    private long written;

    WritePace(long maxBacklogBytes, long maxStateBytes) {
        // In a small state, the backlog has to stay well within the tenth for writes in flight.
        this.freeBytes = Math.min(maxBacklogBytes / 8, maxStateBytes / 40);
    }

    /** Returns a future that completes when the caller of a write may go on. The backlog includes that write. */
    CompletableFuture<Void> onWritten(long bytes, long backlog) {
        written += bytes;
        release(backlog);
        if (bytes == 0 || backlog <= freeBytes) {
            return AT_ONCE;
        }
        held.add(new Held(written, new CompletableFuture<>()));
        return held.getLast().released;
    }

    /** Releases writes in their order. Later writes do not count against one, so no flood holds it for ever. */
    void release(long backlog) {
        while (!held.isEmpty() && backlog - (written - held.element().position) <= freeBytes) {
            held.remove().released.complete(null);
        }
    }
}
