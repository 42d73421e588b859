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
        long before = added;
        for (Pending next = takeDue(now, before); next != null; next = takeDue(now, before)) {
            next.action.run();
        }
    }

    /** The earliest that is due and was among the first so many added; null if there is none. */
    private @Nullable Pending takeDue(long now, long before) {
        Pending first = punctual.peek();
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
        return lenientAt < 0 ? takeFirst() : lenient.remove(lenientAt);
    }

    private Pending takeFirst() {
        Pending first = punctual.remove();
        judging -= first.timer instanceof Timer.Judging ? 1 : 0;
        return first;
    }
}
