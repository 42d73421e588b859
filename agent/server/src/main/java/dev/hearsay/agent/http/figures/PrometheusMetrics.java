package dev.hearsay.agent.http.figures;

import static io.javalin.http.HandlerType.GET;

import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.HttpMeters;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.FigureMeters;
import dev.hearsay.api.internal.MemberMeters;
import dev.hearsay.api.internal.ServiceMeters;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All figures of an agent in the form of Prometheus, each under a name that begins with {@code hearsay_}. */
public final class PrometheusMetrics {
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0; charset=utf-8";

    private static final Logger LOG = LoggerFactory.getLogger(PrometheusMetrics.class);

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final HttpMeters http;
    private final FigureMeters figures;

    /**
     * Registers all of them.
     *
     * @param figures what the agent and its node counted
     */
    public PrometheusMetrics(Cluster cluster, Supplier<Map<String, ?>> figures) {
        this.http = new HttpMeters(registry);
        this.figures = new FigureMeters(registry, figures);
        MemberMeters.register(registry, cluster);
        try {
            registry.getPrometheusRegistry().register(new PropagationHistogram(cluster.state()));
            ServiceMeters.register(registry, cluster);
        } catch (IllegalStateException e) {
            LOG.debug("there is no shared state to be measured", e);
        }
    }

    /** What the server itself counts. */
    public HttpMeters http() {
        return http;
    }

    /** The route that shows them. */
    public Route route() {
        return Route.of(GET, "/metrics", "All figures, in the text format of Prometheus, or as OpenMetrics", this::show)
                .answers("text/plain");
    }

    private void show(Call call) throws IOException {
        boolean open = call.accept().prefers("application/openmetrics-text", Route.TEXT);
        figures.refresh();
        String type = open ? OPEN_METRICS : TEXT;
        call.reply(type, registry.scrape(type).getBytes(StandardCharsets.UTF_8));
    }
}
