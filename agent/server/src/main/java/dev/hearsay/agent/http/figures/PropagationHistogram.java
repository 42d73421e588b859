package dev.hearsay.agent.http.figures;

import dev.hearsay.api.Propagation;
import dev.hearsay.api.State;
import dev.hearsay.api.internal.FigureMeters;
import io.prometheus.metrics.model.registry.Collector;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.MetricFamilyDescriptor;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.util.ArrayList;
import java.util.List;

/** The delays of other members' writes, as a histogram. The node counts them, and each scrape reads them. */
final class PropagationHistogram implements Collector {
    static final String NAME = FigureMeters.PROPAGATION;
    private static final double MILLIS = 1000;

    private final State state;

    PropagationHistogram(State state) {
        this.state = state;
    }

    @Override
    public MetricSnapshot collect() {
        Propagation delays = state.propagation();
        List<Double> bounds = new ArrayList<>();
        delays.boundsMillis().forEach(bound -> bounds.add(bound / MILLIS));
        bounds.add(Double.POSITIVE_INFINITY);
        return HistogramSnapshot.builder()
                .name(NAME)
                .help(FigureMeters.PROPAGATION_HELP)
                .dataPoint(HistogramSnapshot.HistogramDataPointSnapshot.builder()
                        .classicHistogramBuckets(ClassicHistogramBuckets.of(bounds, delays.counts()))
                        .sum(delays.sumMillis() / MILLIS)
                        .build())
                .build();
    }

    @Override
    public MetricFamilyDescriptor getMetricFamilyDescriptor() {
        return MetricFamilyDescriptor.histogram(NAME)
                .help(FigureMeters.PROPAGATION_HELP)
                .build();
    }
}
