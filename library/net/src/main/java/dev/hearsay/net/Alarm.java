package dev.hearsay.net;

import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The one wake-up that a node has scheduled on its loop. Its lateness measures the loop's lag. Belongs to the loop. */
final class Alarm implements Runnable {
    private final EventLoop loop;
    private final Runnable action;
    private @Nullable Future<?> scheduled;
    private long due;
    private boolean started;

    Alarm(EventLoop loop, Runnable action) {
        this.loop = loop;
        this.action = action;
    }

    @Override
    public void run() {
        scheduled = null;
        action.run();
    }

    /** Moves the alarm, into the past if a timer is overdue. One that is due already stays, so that a stream of packets cannot put it off. */
    void set(long delayNanos, long now) {
        long next = now + delayNanos;
        if (scheduled == null || (next != due && due - now > 0)) {
            cancel();
            due = next;
            started = true;
            scheduled = loop.schedule(this, delayNanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Returns how many nanoseconds the alarm is overdue, or 0. */
    long overdue(long now) {
        return started ? Math.max(0, now - due) : 0;
    }

    void cancel() {
        if (scheduled != null) {
            scheduled.cancel(false);
            scheduled = null;
        }
    }
}
