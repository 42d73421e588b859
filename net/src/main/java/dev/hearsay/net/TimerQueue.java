package dev.hearsay.net;

import dev.hearsay.core.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The pending timers of one node, and when its loop has to wake up for them. A timer with slack waits for a wake-up that
 * comes anyway. A stale one causes none. Times are nanoseconds of one monotonic clock. Not thread-safe.
 */
final class TimerQueue {
    private record Pending(
            long due, long slack, long order, @Nullable Timer timer, Runnable action) implements Comparable<Pending> {
        @Override
        public int compareTo(Pending other) {
            return due == other.due ? Long.compare(order, other.order) : Long.signum(due - other.due);
        }
    }

    private final Predicate<Timer> stale;
    private final PriorityQueue<Pending> punctual = new PriorityQueue<>();

    /** Those with slack: one of each periodic kind. */
    private final List<Pending> lenient = new ArrayList<>();

    private long added;
    private int judging;

    TimerQueue(Predicate<Timer> stale) {
        this.stale = stale;
    }

    /** Adds a timer of the core, and the action that fires it. */
    void add(Timer timer, long delay, long now, Runnable action) {
        judging += timer instanceof Timer.Judging ? 1 : 0;
        add(new Pending(now + delay, timer.slackNanos(delay), added++, timer, action));
    }

    /** Adds work of the driver. */
    void add(long due, long slack, Runnable action) {
        add(new Pending(due, slack, added++, null, action));
    }

    private void add(Pending pending) {
        (pending.slack == 0 ? punctual : lenient).add(pending);
    }

    /** How long the loop may sleep; negative if a timer is overdue. */
    long sleepNanos(long now) {
        Pending first = punctual.peek();
        while (first != null && first.timer != null && stale.test(first.timer)) {
            takeFirst();
            first = punctual.peek();
        }
        long sleep = first == null ? Long.MAX_VALUE : first.due - now;
        for (int i = 0; i < lenient.size(); i++) {
            Pending each = lenient.get(i);
            if (each.due - now < sleep - each.slack) {
                sleep = each.due - now + each.slack;
            }
        }
        return sleep;
    }

    /** Whether a {@link Timer.Judging} is pending. */
    boolean judging() {
        return judging > 0;
    }

    /** Runs what is due, the earliest first. What the actions add waits for the next call, so that packets are read between. */
    void runDue(long now) {
        List<Pending> due = new ArrayList<>();
        for (int i = lenient.size() - 1; i >= 0; i--) {
            if (lenient.get(i).due - now <= 0) {
                due.add(lenient.remove(i));
            }
        }
        while (!punctual.isEmpty() && punctual.element().due - now <= 0) {
            due.add(takeFirst());
        }
        due.sort(null);
        for (Pending each : due) {
            each.action.run();
        }
    }

    private Pending takeFirst() {
        Pending first = punctual.remove();
        judging -= first.timer instanceof Timer.Judging ? 1 : 0;
        return first;
    }
}
