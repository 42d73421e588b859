package dev.hearsay.experiment.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** How often each promise was checked after a scenario's first fault, and how often it was excused and why. Not thread-safe. */
public final class Coverage {
    private static final String ROW = "%-42s %-8s %11s %11s %6s  %s";

    private final long[][] counts = new long[Promise.values().length][Excuse.values().length];
    private final Map<Promise, Duration> demands = new EnumMap<>(Promise.class);

    /** Has the run check a promise from that time on, whatever its faults. For a test that knows its scenario. */
    void demand(Promise promise, Duration from) {
        demands.put(promise, from);
    }

    /** Returns whether a test accepts no excuse for the promise at that time. */
    public boolean isDemanded(Promise promise, Duration time) {
        Duration from = demands.get(promise);
        return from != null && from.compareTo(time) <= 0;
    }

    /** Counts one occasion for a check. */
    public void count(Promise promise, Excuse excuse) {
        counts[promise.ordinal()][excuse.ordinal()]++;
    }

    /** Adds the counts of another run. */
    public void add(Coverage other) {
        for (int promise = 0; promise < counts.length; promise++) {
            for (int excuse = 0; excuse < counts[promise].length; excuse++) {
                counts[promise][excuse] += other.counts[promise][excuse];
            }
        }
    }

    /** Returns the share of occasions on which a wrong result would have been reported, 0 to 100; 0 without any. */
    public int percentChecked(Promise promise) {
        return (int) (100 * get(promise, Excuse.NONE) / Math.max(1, occasions(promise)));
    }

    /** Returns how many checks of all promises were excused. */
    public long excused() {
        return Arrays.stream(Promise.values())
                .mapToLong(promise -> occasions(promise) - get(promise, Excuse.NONE))
                .sum();
    }

    private long get(Promise promise, Excuse excuse) {
        return counts[promise.ordinal()][excuse.ordinal()];
    }

    private long occasions(Promise promise) {
        return Arrays.stream(counts[promise.ordinal()]).sum();
    }

    /** Returns a table of the promises that had an occasion; no lines if none had. */
    public List<String> table() {
        List<String> lines = Arrays.stream(Promise.values())
                .filter(promise -> occasions(promise) > 0)
                .map(this::row)
                .collect(Collectors.toCollection(ArrayList::new));
        if (!lines.isEmpty()) {
            lines.add(
                    0,
                    String.format(
                            ROW, "Promise, from the first fault", "Kind", "Checked", "Excused", "Share", "Excuses"));
        }
        return lines;
    }

    private String row(Promise promise) {
        long checked = get(promise, Excuse.NONE);
        String excuses = Arrays.stream(Excuse.values())
                .filter(excuse -> excuse != Excuse.NONE && get(promise, excuse) > 0)
                .sorted(Comparator.comparingLong(excuse -> -get(promise, excuse)))
                .map(excuse -> excuse.text() + " " + number(get(promise, excuse)))
                .collect(Collectors.joining("; "));
        return String.format(
                        ROW,
                        promise.text,
                        promise.kind.name().toLowerCase(Locale.ROOT),
                        number(checked),
                        number(occasions(promise) - checked),
                        percentChecked(promise) + " %",
                        excuses)
                .stripTrailing();
    }

    private static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
