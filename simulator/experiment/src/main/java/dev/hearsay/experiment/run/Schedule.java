package dev.hearsay.experiment.run;

import java.util.PriorityQueue;

/** The run's own actions, ordered by time and then by when they were added. */
final class Schedule {
    private final PriorityQueue<Item> items = new PriorityQueue<>();
    private long number;

    private record Item(long at, long number, Runnable action) implements Comparable<Item> {
        @Override
        public int compareTo(Item other) {
            return at == other.at ? Long.compare(number, other.number) : Long.compare(at, other.at);
        }
    }

    /** Schedules an action at a virtual time in nanoseconds. */
    void at(long nanos, Runnable action) {
        items.add(new Item(nanos, number++, action));
    }

    /** Returns the time of the next action; {@link Long#MAX_VALUE} if none is left. */
    long next() {
        Item first = items.peek();
        return first == null ? Long.MAX_VALUE : first.at;
    }

    /** Runs the actions that are due by that moment. */
    void act(long now) {
        for (Item first = items.peek(); first != null && first.at <= now; first = items.peek()) {
            items.remove();
            first.action.run();
        }
    }
}
