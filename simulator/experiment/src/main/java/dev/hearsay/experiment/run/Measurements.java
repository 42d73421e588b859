package dev.hearsay.experiment.run;

import dev.hearsay.experiment.run.Infection.Curve;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Collects a run's measurements. */
final class Measurements {
    private final Map<String, Double> metrics = new TreeMap<>();
    private final Map<String, Samples> samples = new TreeMap<>();
    private final List<Curve> curves = new ArrayList<>();
    private final Map<String, Open> open = new TreeMap<>();

    /**
     * What unfinished measurements leave open about a metric, whose value is then a lower bound.
     *
     * @param atMost the upper bound; may be infinite
     * @param why for a person
     */
    record Open(double atMost, String why) {}

    /** Adds a metric, whose name must be in the table. */
    void put(String name, double value) {
        if (Metric.find(name) == null) {
            throw new IllegalStateException("there is no metric '" + name + "': put it into Metric");
        }
        metrics.put(name, value);
    }

    /** Adds a distribution and its quantiles, unless it has no values. */
    void spread(String name, Durations times) {
        if (times.size() == 0) {
            return;
        }
        Samples atLeast = times.atLeast();
        Samples atMost = times.unfinishedCount() == 0 ? atLeast : times.atMost();
        samples.put(name, atLeast);
        put(Metric.unfinished(name), times.unfinishedCount());
        for (String quantile : Metric.QUANTILES) {
            put(name + "." + quantile, atLeast.figure(quantile));
            if (atMost.figure(quantile) > atLeast.figure(quantile)) {
                String why = "with " + Metric.Unit.COUNT.show(times.unfinishedCount()) + " of "
                        + Metric.Unit.COUNT.show(times.size()) + " unfinished";
                open.put(name + "." + quantile, new Open(atMost.figure(quantile), why));
            }
        }
    }

    /** Adds a single time. */
    void finished(String name, double seconds) {
        put(name, seconds);
        put(Metric.unfinished(name), 0);
    }

    /** Adds a single time that had not ended after so many seconds. */
    void unfinished(String name, double seconds, String why) {
        put(name, seconds);
        put(Metric.unfinished(name), 1);
        open.put(name, new Open(Double.POSITIVE_INFINITY, why));
    }

    /** Returns null if the metric is exact. */
    @Nullable Open open(String name) {
        return open.get(name);
    }

    void infections(List<Curve> more) {
        curves.addAll(more);
    }

    Map<String, Double> metrics() {
        return metrics;
    }

    Map<String, Samples> samples() {
        return samples;
    }

    List<Curve> curves() {
        return curves;
    }
}
