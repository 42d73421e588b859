package dev.hearsay.api.internal;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The figures of {@code hearsay info} as meters. They are read once for each scrape; one that appears for the first time, as a
 * reason to drop a packet does, becomes a meter then. Milliseconds become seconds.
 */
public final class FigureMeters {
    /** Figures that go up and down. Every other one only grows while the node runs. */
    public static final Set<String> GAUGES = Set.of(
            "bootstrap_timestamp_ms",
            "claims_held",
            "conditions",
            "encrypted",
            "entities_loaded",
            "entity_requests_waiting",
            "event_queue",
            "event_time",
            "guards",
            "health_score",
            "https_expiry_timestamp_seconds",
            "intent_queue",
            "lag_worst_minute_ms",
            "last_pause_collection_ms",
            "last_pause_ms",
            "leases_held",
            "link_bytes_partial",
            "link_bytes_queued",
            "links",
            "member_time",
            "members_live",
            "members_missing",
            "oldest_write_timestamp_ms",
            "partition_requests_waiting",
            "partitions_held",
            "partitions_loading",
            "partitions_waiting",
            "phase",
            "query_queue",
            "query_time",
            "reached",
            "state_alone",
            "state_asked",
            "state_backlog",
            "state_bytes",
            "state_clock_offset_ms",
            "state_delay_p50_ms",
            "state_delay_p99_ms",
            "state_entries",
            "state_fetching",
            "state_future_tombstones",
            "state_live",
            "state_max_bytes",
            "state_max_entries",
            "state_store_bytes",
            "state_store_pending",
            "state_telling",
            "suspicions",
            "tls_expiry_timestamp_seconds",
            "topic_bytes_retained",
            "updates_queued");
    /** Figures that {@link MemberMeters} has by status. */
    public static final Set<String> ELSEWHERE = Set.of("failed", "left", "members");

    private static final String OURS = "hearsay.";
    private static final String DROPPED = "dropped_";
    private static final String CONDITION = "condition_";
    private static final String JOB = "job_last_success_ms.";
    private static final String MILLIS = "_ms";

    /** Micrometer does not announce a scrape. Reads within this time count as one. */
    private static final long FRESH_NANOS = 500_000_000;

    private final MeterRegistry registry;
    private final Supplier<Map<String, ?>> source;
    private final Map<String, Double> values = new ConcurrentHashMap<>();
    private final Map<String, Gauge> jobs = new ConcurrentHashMap<>();
    private volatile long refreshed;

    public FigureMeters(MeterRegistry registry, Supplier<Map<String, ?>> source) {
        this.registry = registry;
        this.source = source;
    }

    /** Reads the figures anew. */
    public void refresh() {
        refreshed = registry.config().clock().monotonicTime();
        Map<String, ?> figures = source.get();
        jobs.forEach((name, gauge) -> {
            if (!figures.containsKey(OURS + name) && jobs.remove(name, gauge)) {
                registry.remove(gauge);
                values.remove(name);
            }
        });
        figures.forEach((figure, counted) -> {
            String name = name(figure);
            Double value = number(counted);
            if (value != null && !ELSEWHERE.contains(name) && values.put(name, value) == null) {
                register(name);
            } else if (name.equals("version") && values.put(name, 1.0) == null) {
                Gauge.builder(OURS + "build.info", () -> 1)
                        .description("The release of Hearsay")
                        .tag("version", String.valueOf(counted))
                        .register(registry);
            }
        });
    }

    /** Returns the name without the prefix that sets our figures apart from Serf's. */
    public static String name(String figure) {
        return figure.startsWith(OURS) ? figure.substring(OURS.length()) : figure;
    }

    private void register(String name) {
        if (GAUGES.contains(name)) {
            boolean millis = name.endsWith(MILLIS);
            String shown = millis ? name.substring(0, name.length() - MILLIS.length()) + "_seconds" : name;
            Gauge.builder(OURS + shown, values, from -> value(from, name) / (millis ? 1000 : 1))
                    .description("'" + name + "' of hearsay info")
                    .register(registry);
        } else if (name.startsWith(CONDITION)) {
            Gauge.builder(OURS + "condition", values, from -> value(from, name))
                    .description("1 while the member has the condition")
                    .tag("name", name.substring(CONDITION.length()))
                    .register(registry);
        } else if (name.startsWith(JOB)) {
            Gauge gauge = Gauge.builder(
                            OURS + "job_last_success_timestamp_seconds", values, from -> value(from, name) / 1000)
                    .description("When the periodic job last returned at this member; 0 if it has not")
                    .tag("name", name.substring(JOB.length()))
                    .register(registry);
            jobs.put(name, gauge);
        } else if (name.startsWith(DROPPED)) {
            FunctionCounter.builder(OURS + "packets.rejected", values, from -> value(from, name))
                    .description("Incoming packets that were dropped, by reason")
                    .tag("reason", name.substring(DROPPED.length()))
                    .register(registry);
        } else {
            FunctionCounter.builder(OURS + name, values, from -> value(from, name))
                    .description("'" + name + "' of hearsay info")
                    .register(registry);
        }
    }

    private double value(Map<String, Double> from, String name) {
        if (registry.config().clock().monotonicTime() - refreshed > FRESH_NANOS) {
            refresh();
        }
        return from.getOrDefault(name, 0.0);
    }

    /** Returns 1 for true, 0 for false, and null for a word. */
    private static @Nullable Double number(Object counted) {
        if (counted instanceof Boolean flag) {
            return flag ? 1.0 : 0.0;
        }
        return counted instanceof Long number ? Double.valueOf(number) : null;
    }
}
