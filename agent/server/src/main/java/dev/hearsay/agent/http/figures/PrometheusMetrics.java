package dev.hearsay.agent.http.figures;

import static io.netty.handler.codec.http.HttpMethod.GET;

import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.HttpMeters;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.FigureMeters;
import dev.hearsay.api.internal.MemberMeters;
import dev.hearsay.api.internal.MicrometerSink;
import dev.hearsay.api.internal.ServiceMeters;
import io.micrometer.core.instrument.binder.jvm.JvmInfoMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows the agent's metrics and those of its process to Prometheus. Micrometer costs time and memory, so it
 * is loaded by the first scrape, or by {@link #load}. Thread-safe.
 */
public final class PrometheusMetrics {
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0; charset=utf-8";

    private static final Logger LOG = LoggerFactory.getLogger(PrometheusMetrics.class);

    private final Cluster cluster;
    private final Supplier<Map<String, ?>> figures;
    private final HttpMeters http = new HttpMeters();
    private final MemberMeters members;
    private @Nullable Registry registry;

    private record Registry(PrometheusMeterRegistry meters, FigureMeters figures) {}

    /**
     * Begins to count.
     *
     * @param figures gives the counters of the agent and its node
     */
    public PrometheusMetrics(Cluster cluster, Supplier<Map<String, ?>> figures) {
        this.cluster = cluster;
        this.figures = figures;
        this.members = MemberMeters.start(cluster);
    }

    /** Registers the meters ahead of the first scrape. */
    public void load() {
        registry();
    }

    private synchronized Registry registry() {
        if (registry == null) {
            PrometheusMeterRegistry meters = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
            MicrometerSink sink = new MicrometerSink(meters);
            members.register(sink);
            registerProcess(meters);
            try {
                meters.getPrometheusRegistry().register(new PropagationHistogram(cluster.state()));
                ServiceMeters.register(sink, cluster);
            } catch (IllegalStateException e) {
                LOG.debug("There is no shared state to measure", e);
            }
            registry = new Registry(meters, new FigureMeters(sink, figures));
        }
        return registry;
    }

    /** Adds the meters that Spring Boot gives an application, under the same names. They cost nothing between scrapes. */
    private static void registerProcess(PrometheusMeterRegistry meters) {
        List.of(
                        new UptimeMetrics(),
                        new ProcessorMetrics(),
                        new FileDescriptorMetrics(),
                        new JvmMemoryMetrics(),
                        new JvmThreadMetrics(),
                        new JvmInfoMetrics())
                .forEach(binder -> binder.bindTo(meters));
    }

    public HttpMeters http() {
        return http;
    }

    public Route route() {
        return Route.of(GET, "/metrics", "All metrics, in the text format of Prometheus, or as OpenMetrics", this::show)
                .answers("text/plain");
    }

    private void show(Call call) throws IOException {
        boolean open = call.accept().prefers("application/openmetrics-text", Route.TEXT);
        Registry loaded = registry();
        loaded.figures().refresh();
        http.register(loaded.meters());
        String type = open ? OPEN_METRICS : TEXT;
        call.reply(type, loaded.meters().scrape(type).getBytes(StandardCharsets.UTF_8));
    }
}
