package dev.hearsay.net;

import dev.hearsay.core.Load;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures for one node how late it runs, and decides when to tell it: about once a second, and at once, before the next
 * input, when it is {@link #AT_ONCE_NANOS} late. Everything here belongs to the loop.
 *
 * <p>Lag is how late the node's {@link Alarm} is, so the part of a pause before the alarm is due goes unseen. That part is at
 * most {@link #WATCH_NANOS} while silence could count against a member, and for a while after any lag. An idle node sleeps
 * until its next timer, and learns of collections in between from the JVM.
 */
final class LoadMeter {

    /** How often the node hears of its load while nothing is late. A guess. */
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A lag from this size on may affect the next decision, so the node hears of it at once. A guess. */
    static final long AT_ONCE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The longest sleep of a node that watches for pauses. */
    static final long WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How long the node keeps watching after a pause. A guess: a machine that has paused tends to pause again. */
    static final long WARY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Supplier<GcTime.Total> gc;
    private GcTime.Total collected;
    private long reportedAt;
    private long waryUntil;
    private long worst;

    LoadMeter(Supplier<GcTime.Total> gc, long now) {
        this.gc = gc;
        this.collected = gc.get();
        this.reportedAt = now;
        this.waryUntil = now;
    }

    /**
     * Returns the load to report before the next input, or null if no report is due.
     *
     * @param lag how overdue the alarm is, or for how long packets could not leave; 0 for neither
     * @param unsentBytes what the kernel has not taken
     * @param hasReadPackets see {@link Load}
     */
    @Nullable Load measure(long lag, long unsentBytes, boolean hasReadPackets, long now) {
        worst = Math.max(worst, lag);
        if (lag < AT_ONCE_NANOS && now - reportedAt < REPORT_NANOS) {
            return null;
        }
        GcTime.Total total = gc.get();
        long collecting = total.nanos() - collected.nanos();
        // The longest collection took at least the mean.
        long mean = collecting / Math.max(1, total.count() - collected.count());
        Load load = new Load(Math.max(worst, mean), collecting, unsentBytes, hasReadPackets);
        if (load.lagNanos() >= AT_ONCE_NANOS) {
            waryUntil = now + WARY_NANOS;
        }
        collected = total;
        reportedAt = now;
        worst = 0;
        return load;
    }

    /** Returns how long the node may sleep with these timers. */
    long sleepNanos(TimerQueue timers, long now) {
        long sleep = timers.sleepNanos(now);
        // On a grid, so that the alarm need not move with each packet and all nodes of a loop wake up together.
        long look = WATCH_NANOS - Math.floorMod(now, WATCH_NANOS);
        return timers.judging() || now - waryUntil < 0 ? Math.min(sleep, look) : sleep;
    }
}
