package dev.hearsay.node.partition;

import dev.hearsay.node.partition.HandoffOutbox.Timer;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A handoff's time: its timers, the pause between its attempts, and how long it has made no progress. */
final class HandoffClock {
    /** How long an obstacle lasts before it is reported. An application may need this from its join to its {@code build()}. */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** The pause after a setback doubles from the first time to the last. Guesses, like the other times. */
    static final long FIRST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long LAST_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The node's monotonic clock, and the pool's time of day. */
    record Time(long nanos, long poolMillis) {}

    private final HandoffOutbox out;
    private final Map<Timer.Kind, Long> timers = new EnumMap<>(Timer.Kind.class);
    private Time now;
    private long progressedAt;
    private long retryNanos = FIRST_RETRY_NANOS;
    private boolean stopped;

    HandoffClock(Time now, HandoffOutbox out) {
        this.now = now;
        this.out = out;
    }

    void set(Time time) {
        now = time;
    }

    Time time() {
        return now;
    }

    long nanos() {
        return now.nanos;
    }

    /** Sets a timer, unless one of that kind is due sooner. */
    void wakeIn(Timer.Kind kind, long nanos) {
        long at = now.nanos + nanos;
        Long due = timers.get(kind);
        if ((!stopped || kind == Timer.Kind.RECEIPT) && (due == null || at - due < 0)) {
            timers.put(kind, at);
            out.schedule(new Timer(kind, at));
        }
    }

    /** Returns false if the timer is stale. */
    boolean expire(Timer timer) {
        boolean current = timers.remove(timer.kind(), timer.at());
        if (current && timer.kind() == Timer.Kind.RETRY) {
            retryNanos = Math.min(2 * retryNanos, LAST_RETRY_NANOS);
        }
        return current;
    }

    void cancel(Timer.Kind kind) {
        timers.remove(kind);
    }

    boolean isIdle() {
        return timers.isEmpty();
    }

    long overdueNanos(Timer.Kind kind) {
        return now.nanos - timers.getOrDefault(kind, now.nanos);
    }

    /** Cancels all timers. A stopped handoff only waits for receipts. */
    void stop() {
        stopped = true;
        timers.clear();
    }

    void retry() {
        wakeIn(Timer.Kind.RETRY, retryNanos);
    }

    void retry(String obstacle) {
        report(obstacle);
        retry();
    }

    void report(String obstacle) {
        if (now.nanos - progressedAt > PATIENCE_NANOS) {
            out.stalled(obstacle);
        }
    }

    void onProgress() {
        progressedAt = now.nanos;
    }

    void onRestart() {
        onProgress();
        retryNanos = FIRST_RETRY_NANOS;
    }
}
