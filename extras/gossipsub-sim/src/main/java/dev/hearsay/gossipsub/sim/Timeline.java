package dev.hearsay.gossipsub.sim;

import java.util.PriorityQueue;

/** A virtual clock and the actions that wait for it. One thread runs it. */
public class Timeline {
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private long now;
    private long scheduled;

    private record Event(long at, long order, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
        }
    }

    /** Returns the virtual time in nanoseconds. */
    public final long now() {
        return now;
    }

    /** Schedules an action. Actions for the same moment run in the order in which they were scheduled. */
    public final void after(long delayNanos, Runnable action) {
        events.add(new Event(now + delayNanos, scheduled++, action));
    }

    /** Returns the time of the next action; {@link Long#MAX_VALUE} if none is left. */
    public final long next() {
        Event first = events.peek();
        return first == null ? Long.MAX_VALUE : first.at;
    }

    /** Runs the next event if it is due by that time. Otherwise moves the clock there, and returns false. */
    public final boolean step(long untilNanos) {
        Event next = events.peek();
        if (next == null || next.at > untilNanos) {
            now = Math.max(now, untilNanos);
            return false;
        }
        events.remove();
        now = next.at;
        next.action.run();
        return true;
    }
}
