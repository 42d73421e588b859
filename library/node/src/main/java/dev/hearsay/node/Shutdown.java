package dev.hearsay.node;

import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Ends a node: it leaves first if it was asked to, and then stops. Any thread, unless said otherwise. */
final class Shutdown {
    /**
     * The time that a closing node reserves for the goodbye, or a quarter of its time if that is less. On a LAN it
     * takes 0.3 s.
     */
    private static final long FAREWELL_NANOS = 1_000_000_000;

    private final NodeLoop loop;
    private final AtomicBoolean closing = new AtomicBoolean();

    /** Completes on the loop when the goodbye has been said. */
    private final CompletableFuture<Void> left = new CompletableFuture<>();

    private volatile long goodbyeNanos;

    /** On the loop: when a closing node has to begin its goodbye; null while there is no such time. */
    private @Nullable Long farewellAt;

    Shutdown(NodeLoop loop) {
        this.loop = loop;
    }

    /** Sets how long a closing node may take to leave. With zero it does not leave. */
    void goodbyeWithin(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("leaveOnClose is " + time + ": must be zero or more");
        }
        goodbyeNanos =
                time.compareTo(Duration.ofDays(1)) > 0 ? Duration.ofDays(1).toNanos() : time.toNanos();
    }

    long goodbyeNanos() {
        return goodbyeNanos;
    }

    /** Returns whether the application has closed the node, or it has stopped. */
    boolean begun() {
        return closing.get();
    }

    /**
     * Ends the node, once.
     *
     * @param leave makes it leave, on the loop
     * @param beforeStop for a node that does not leave: gets the stop on the loop, and runs it when its own work has
     *     ended
     */
    void begin(Runnable leave, Consumer<Runnable> beforeStop) {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        long within = goodbyeNanos;
        loop.execute(() -> {
            if (loop.stopped() || left.isDone()) {
                loop.stop(null);
                return;
            }
            if (within == 0) {
                beforeStop.accept(() -> loop.stop(null));
                return;
            }
            farewellAt = loop.nanoTime() + within - Math.min(within / 4, FAREWELL_NANOS);
            loop.schedule(() -> loop.stop(null), within);
            // Later, because this runs in the middle of a batch of events.
            whenLeft(() -> loop.execute(() -> loop.stop(null)));
            leave.run();
        });
    }

    /** On the loop: returns how long the node may still take to hand off its shared state. */
    long handoffNanos() {
        return farewellAt == null ? Long.MAX_VALUE : Math.max(0, farewellAt - loop.nanoTime());
    }

    /** On the loop: the goodbye has been said. */
    void onLeft() {
        left.complete(null);
    }

    /** Runs the action on the loop when the goodbye has been said, or at once on this thread if it has. */
    void whenLeft(Runnable action) {
        var unused = left.thenRun(action);
    }

    /** On the loop: the node has stopped, for whatever reason. */
    void onStopped() {
        closing.set(true);
    }
}
