package dev.hearsay.node;

import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** Closes a node: it leaves first if it was asked to, and then stops. Any thread, unless said otherwise. */
final class Shutdown {
    private final NodeLoop loop;
    private final AtomicBoolean closing = new AtomicBoolean();
    private volatile boolean refusesCalls;
    private volatile long goodbyeNanos;

    Shutdown(NodeLoop loop) {
        this.loop = loop;
    }

    /** Sets how long a closing node may take to leave. With zero it does not leave. */
    void goodbyeWithin(Duration time) {
        goodbyeNanos = LeaveBudget.toNanos("leaveOnClose", time);
    }

    long goodbyeNanos() {
        return goodbyeNanos;
    }

    /** Returns whether the node stops or has stopped. Until then, its last handlers and handovers need it. */
    boolean refusesCalls() {
        return refusesCalls;
    }

    /** Ends the node, once. */
    void begin(Departure departure, Features features) {
        departure.markCaller();
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        long within = goodbyeNanos;
        if (within > 0) {
            departure.leaveWithin(within, this::stop);
        } else if (features.closingNanos() > 0) {
            loop.command(() -> {
                var unused = features.all(HandsOver::closing).thenRun(this::stop);
            });
        } else {
            stop();
        }
    }

    private void stop() {
        refusesCalls = true;
        loop.execute(() -> loop.stop(null));
    }

    /** On the loop: the node has stopped, for whatever reason. */
    void onStopped() {
        refusesCalls = true;
    }
}
