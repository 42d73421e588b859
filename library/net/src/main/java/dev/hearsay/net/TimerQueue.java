package dev.hearsay.net;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The pending timers of one node, and when its loop has to wake up for them. A timer with slack waits for a wake-up that
 * comes anyway. A stale one causes none. The protocol period keeps to a {@link ProbePhase}. Times are nanoseconds of one
 * monotonic clock. Not thread-safe.
 */
final class TimerQueue {
    /** @param asked when the node wanted it; differs from {@code due} for the protocol period only */
    private record Pending(
            long due,
            long asked,
            long slack,
            long order,
            @Nullable Timer timer,
            Runnable action) implements Comparable<Pending> {
        @Override
        public int compareTo(Pending other) {
            return due == other.due ? Long.compare(order, other.order) : Long.signum(due - other.due);
        }
    }

    private final Predicate<Timer> stale;
    private final ProbePhase phase;
    private final PriorityQueue<Pending> punctual = new PriorityQueue<>();

    /** Apart from the others, so that a stale one cannot hide behind them and keep the node watching. */
    private final PriorityQueue<Pending> judging = new PriorityQueue<>();

    /** The timers with slack: one of each periodic kind. */
    private final List<Pending> lenient = new ArrayList<>();

    private long added;

    /** @param stale asked about {@link Timer.Judging} timers only */
    TimerQueue(Predicate<Timer> stale, ProbePhase phase) {
        this.stale = stale;
        this.phase = phase;
    }

    /** Adds a timer of the core, and the action that fires it. */
    void add(Timer timer, long delay, long now, Runnable action) {
        long due = now + (timer instanceof Timer.ProtocolPeriod ? phase.align(delay, now) : delay);
        add(new Pending(due, now + delay, timer.slackNanos(delay), added++, timer, action));
    }

    /** Adds work of the driver. */
    void add(long due, long slack, Runnable action) {
        add(new Pending(due, due, slack, added++, null, action));
    }

    private void add(Pending pending) {
        (pending.timer instanceof Timer.Judging ? judging : pending.slack == 0 ? punctual : lenient).add(pending);
    }

    /** Returns how long the loop may sleep; negative if a timer is overdue. */
    long sleepNanos(long now) {
        while (judging() && stale.test(requireNonNull(judging.element().timer))) {
            judging.remove();
        }
        Pending first = earlier().peek();
        long sleep = first == null ? Long.MAX_VALUE : first.due - now;
        for (int i = 0; i < lenient.size(); i++) {
            Pending each = lenient.get(i);
            if (each.due - now < sleep - each.slack) {
                sleep = each.due - now + each.slack;
            }
        }
        return sleep;
    }

    /** Returns the queue without slack whose first timer is due earlier. */
    private PriorityQueue<Pending> earlier() {
        return judging.isEmpty() || (!punctual.isEmpty() && punctual.element().compareTo(judging.element()) < 0)
                ? punctual
                : judging;
    }

    /** Returns whether a {@link Timer.Judging} is pending. */
    boolean judging() {
        return !judging.isEmpty();
    }

    /** Runs what is due, the earliest first. What the actions add waits for the next call, so that packets are read between. */
    void runDue(long now) {
        long before = added;
        for (Pending next = takeDue(now, before); next != null; next = takeDue(now, before)) {
            if (next.asked - next.due > 0 && judging()) {
                // An unanswered probe must have ended before the next begins.
                add(new Pending(next.asked, next.asked, 0, next.order, next.timer, next.action));
            } else {
                next.action.run();
            }
        }
    }

    /** Removes the earliest timer that is due and was added before the given number. Returns null if there is none. */
    private @Nullable Pending takeDue(long now, long before) {
        PriorityQueue<Pending> queue = earlier();
        Pending first = queue.peek();
        int lenientAt = -1;
        for (int i = 0; i < lenient.size(); i++) {
            if (first == null || lenient.get(i).compareTo(first) < 0) {
                first = lenient.get(i);
                lenientAt = i;
            }
        }
        if (first == null || first.due - now > 0 || first.order >= before) {
            return null;
        }
        return lenientAt < 0 ? queue.remove() : lenient.remove(lenientAt);
    }
}
