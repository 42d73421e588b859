package dev.hearsay.examples.shop;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The calls through one frontend around the kill.
 *
 * @param answered when the good calls started, in milliseconds after the kill
 * @param failed the same for the others
 */
record Timeline(List<Long> answered, List<Long> failed) {
    static final int FROM_MILLIS = -1000;
    static final int UNTIL_MILLIS = 7000;

    /** Keeps the calls within the window around {@code killed}, a {@link System#nanoTime}. */
    static Timeline of(Stream<Load.Call> calls, long killed) {
        Timeline timeline = new Timeline(new ArrayList<>(), new ArrayList<>());
        calls.forEach(call -> {
            long millis = Math.floorDiv(call.started() - killed, 1_000_000);
            if (millis >= FROM_MILLIS && millis < UNTIL_MILLIS) {
                (call.ok() ? timeline.answered : timeline.failed).add(millis);
            }
        });
        return timeline;
    }

    /** The time from the kill to the start of the last failed call. */
    long outageMillis() {
        return failed.stream().reduce(0L, Math::max);
    }

    int calls() {
        return answered.size() + failed.size();
    }

    /** The calls from {@code from} up to, but not including, {@code until}. */
    Timeline between(long from, long until) {
        Predicate<Long> within = millis -> millis >= from && millis < until;
        return new Timeline(
                answered.stream().filter(within).toList(),
                failed.stream().filter(within).toList());
    }
}
