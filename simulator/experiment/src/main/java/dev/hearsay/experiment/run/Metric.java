package dev.hearsay.experiment.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A quantity that a run measures. The table of all of them is {@link #ALL}; scenario files name them in {@code expect},
 * results hold them by name.
 *
 * @param name as scenario files and results have it: lower case, with hyphens; the part after a dot is a quantile
 * @param unit what it is counted in
 * @param better which direction is the good one
 * @param meaning one sentence for a person
 */
public record Metric(String name, Unit unit, Better better, String meaning) {

    /** The unit of a metric. */
    public enum Unit {
        /** Seconds of virtual time. */
        SECONDS("s"),
        /** A number of things. */
        COUNT(""),
        /** A share, 0 to 1. */
        SHARE("%"),
        /** Bytes a second of virtual time. */
        BYTES_PER_SECOND("B/s"),
        /** Things a second of virtual time. */
        PER_SECOND("/s");

        private final String sign;

        Unit(String sign) {
            this.sign = sign;
        }

        /** Returns the sign after the number; empty for a plain count. */
        public String sign() {
            return sign;
        }

        /** Formats a value for people, with only the digits that matter. */
        public String show(double value) {
            return switch (this) {
                case SHARE -> digits(value * 100) + " %";
                case SECONDS -> value > 0 && value < 1 ? digits(value * 1_000) + " ms" : digits(value) + " s";
                case COUNT -> digits(value);
                default -> digits(value) + " " + sign;
            };
        }

        private static String digits(double value) {
            if (value == Math.rint(value) && Math.abs(value) < 1e15) {
                return String.format(Locale.ROOT, "%,d", (long) value);
            }
            double size = Math.abs(value);
            int decimals = size >= 100 ? 0 : size >= 10 ? 1 : size >= 1 ? 2 : 3;
            return String.format(Locale.ROOT, "%,." + decimals + "f", value);
        }
    }

    /** Which direction of a metric is the good one. */
    public enum Better {
        /** Less is better. */
        LOWER,
        /** More is better. */
        HIGHER,
        /** It depends on what one wants. */
        NEITHER
    }

    /** The statistics of a distribution: the mean, the median, the 99th percentile and the maximum. */
    public static final List<String> QUANTILES = List.of("mean", "p50", "p99", "max");

    /** The end of the name of a metric that counts {@linkplain #unfinished unfinished} measurements. */
    public static final String UNFINISHED = ".unfinished";

    /** Every metric there is, by name. */
    public static final Map<String, Metric> ALL = all();

    /** Returns the metric of that name; null if there is none. */
    public static @Nullable Metric find(String name) {
        return ALL.get(name);
    }

    /**
     * Returns the metric of that name; a plain number without a meaning if a newer release measured something that this
     * one does not know.
     */
    public static Metric named(String name) {
        Metric known = find(name);
        return known == null ? new Metric(name, Unit.COUNT, Better.NEITHER, "") : known;
    }

    /** Returns the name of the metric that counts the unfinished measurements behind a time, or behind one of its quantiles. */
    public static String unfinished(String name) {
        return name.replaceFirst("\\..*", "") + UNFINISHED;
    }

    /** Returns whether unfinished measurements are behind this metric's value among these, so that the true value may be higher. */
    public boolean isLowerBound(Map<String, Double> measured) {
        return unit == Unit.SECONDS && measured.getOrDefault(unfinished(name), 0.0) > 0;
    }

    /** Formats this metric's value among these for people, with {@code ≥} before a lower bound. */
    public String show(Map<String, Double> measured) {
        Double value = measured.get(name);
        return value == null ? "-" : (isLowerBound(measured) ? "≥ " : "") + unit.show(value);
    }

    private static Map<String, Metric> all() {
        Map<String, Metric> all = new TreeMap<>();
        List<Metric> table = new ArrayList<>();
        table.add(lower(
                "agreement", Unit.SECONDS, "after the last fault, until all running members agree on the member list"));
        table.add(lower(
                "false-failures", Unit.COUNT, "failure reports about healthy members, counted once per observer"));
        table.add(
                lower("false-failures-well", Unit.COUNT, "the same, reported by members that were healthy themselves"));
        table.add(lower(
                "live-failures",
                Unit.COUNT,
                "failure reports about running members, for any reason, counted once per observer"));
        table.add(neither(Omissions.FAILURES, "failure reports about running members that a fault had touched"));
        table.add(neither(Omissions.CHECKS, "checks of guarantees that a fault had suspended"));
        table.add(neither(Omissions.FINAL_ROUND, "1 if the run ended before the workloads' final round"));
        table.add(lower("suspicions", Unit.COUNT, "suspicions, true or false, counted once per observer"));
        table.add(lower("false-suspicions", Unit.COUNT, "suspicions of healthy members, counted once per accuser"));
        table.add(lower("undetected", Unit.COUNT, "stopped members whose failure was not known to all by the end"));
        table.addAll(spread(
                "detection-first",
                Unit.SECONDS,
                "from the end of a process until the first member reports it as failed"));
        table.addAll(spread(
                "detection-all",
                Unit.SECONDS,
                "from the end of a process until all healthy members report it as failed"));
        table.add(new Metric("events-sent", Unit.COUNT, Better.NEITHER, "user events that members fired"));
        table.add(higher(
                "events-delivered", Unit.SHARE, "share of user events delivered to members that ran throughout"));
        table.addAll(spread("event-member", Unit.SECONDS, "from firing a user event until a member hears it"));
        table.addAll(spread("event-all", Unit.SECONDS, "from firing a user event until the last member hears it"));
        table.add(lower("event-copies", Unit.COUNT, "copies of a user event sent, for each member and event"));
        table.add(new Metric("state-writes", Unit.COUNT, Better.NEITHER, "writes to shared state that were accepted"));
        table.add(lower("state-refused", Unit.COUNT, "writes to shared state that a member refused for lack of room"));
        table.add(higher("state-delivered", Unit.SHARE, "share of writes delivered to members that ran throughout"));
        table.add(lower(
                "state-versions",
                Unit.COUNT,
                "distinct versions of shared state among running members at the end; 1 means converged"));
        table.add(new Metric(
                "state-diverged",
                Unit.COUNT,
                Better.NEITHER,
                "entries of maps, sets, counters and registers that differ after the last fault"));
        table.add(lower(
                "state-merge",
                Unit.SECONDS,
                "after the last fault, until all running members have the same shared state"));
        table.addAll(spread("state-member", Unit.SECONDS, "from a write until it is visible at a member"));
        table.addAll(spread("state-all", Unit.SECONDS, "from a write until it is visible at the last member"));
        table.add(lower("packets", Unit.PER_SECOND, "packets that a member sends"));
        table.add(lower("bytes", Unit.BYTES_PER_SECOND, "UDP payload that a member sends, on average"));
        table.add(lower("bytes-busiest", Unit.BYTES_PER_SECOND, "the same for the busiest member"));
        table.add(lower(
                "bytes-between-zones",
                Unit.BYTES_PER_SECOND,
                "UDP and TCP payload that a member sends to other zones"));
        table.add(lower("bytes-peak", Unit.BYTES_PER_SECOND, "the most that one member sends in one second"));
        table.add(new Metric("packets-lost", Unit.SHARE, Better.NEITHER, "packets that the network lost"));
        table.add(lower("queue-peak", Unit.COUNT, "longest gossip queue of any member"));
        table.add(lower("health-peak", Unit.COUNT, "worst health score of a member (Lifeguard); 0 is healthy"));
        table.add(new Metric(
                "inputs", Unit.COUNT, Better.NEITHER, "messages, timers and stream results that members handled"));
        for (Metric metric : table) {
            all.put(metric.name, metric);
            if (metric.unit == Unit.SECONDS) {
                String name = unfinished(metric.name);
                all.put(
                        name,
                        lower(name, Unit.COUNT, "measurements that were cut short, and count with their time so far"));
            }
        }
        return java.util.Collections.unmodifiableMap(all);
    }

    private static Metric lower(String name, Unit unit, String meaning) {
        return new Metric(name, unit, Better.LOWER, meaning);
    }

    private static Metric higher(String name, Unit unit, String meaning) {
        return new Metric(name, unit, Better.HIGHER, meaning);
    }

    private static Metric neither(String name, String meaning) {
        return new Metric(name, Unit.COUNT, Better.NEITHER, meaning);
    }

    private static List<Metric> spread(String name, Unit unit, String meaning) {
        return QUANTILES.stream()
                .map(quantile -> lower(name + "." + quantile, unit, meaning + ": " + quantile))
                .toList();
    }
}
