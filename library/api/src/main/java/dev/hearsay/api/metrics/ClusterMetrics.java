package dev.hearsay.api.metrics;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.FigureMeters;
import dev.hearsay.api.internal.MemberMeters;
import dev.hearsay.api.internal.MicrometerSink;
import dev.hearsay.api.internal.ServiceMeters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A member's metrics under the agent's names, such as {@code hearsay.members}. Thread-safe. The values are at most half a second old.
 *
 * <pre>{@code
 * new ClusterMetrics(cluster).bindTo(registry);
 * }</pre>
 */
public final class ClusterMetrics implements MeterBinder {
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}");

    private final Cluster cluster;

    /** Makes the metrics of this member. A registry takes those of one member only. */
    public ClusterMetrics(Cluster cluster) {
        this.cluster = requireNonNull(cluster, "cluster is null");
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        MicrometerSink sink = new MicrometerSink(registry);
        new FigureMeters(sink, this::figures).refresh();
        MemberMeters.start(cluster).register(sink);
        if (cluster.wire().serf()) {
            ServiceMeters.register(sink, cluster);
        }
    }

    private Map<String, Object> figures() {
        Map<String, Object> figures = new LinkedHashMap<>();
        cluster.stats().forEach((name, text) -> {
            if (NUMBER.matcher(text).matches()) {
                figures.put(name, Long.valueOf(text));
            } else if (text.equals("true") || text.equals("false")) {
                figures.put(name, Boolean.valueOf(text));
            } else {
                figures.put(name, text);
            }
        });
        return figures;
    }
}
