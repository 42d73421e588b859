package dev.hearsay.api.internal;

import dev.hearsay.api.internal.MeterSink.Meter;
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

    /** The one histogram, which each exporter makes from {@link dev.hearsay.api.State#propagation}. */
    public static final String PROPAGATION = "hearsay_state_propagation_seconds";

    public static final String PROPAGATION_HELP = "Time until other members' writes to shared state were readable here";

    private static final String OURS = "hearsay.";
    private static final String DROPPED = "dropped_";
    private static final String CONDITION = "condition_";
    private static final String JOB = "job_last_success_ms.";
    private static final String MILLIS = "_ms";

    /** Micrometer does not announce a scrape. Reads within this time count as one. */
    private static final long FRESH_NANOS = 500_000_000;

    private final MeterSink sink;
    private final Supplier<Map<String, ?>> source;
    private final Map<String, Double> values = new ConcurrentHashMap<>();
    private final Map<String, Runnable> jobs = new ConcurrentHashMap<>();
    private volatile long refreshed;

    public FigureMeters(MeterSink sink, Supplier<Map<String, ?>> source) {
        this.sink = sink;
        this.source = source;
    }

    /** Reads the figures anew. */
    public void refresh() {
        refreshed = sink.nanoTime();
        Map<String, ?> figures = source.get();
        jobs.forEach((name, removal) -> {
            if (!figures.containsKey(OURS + name) && jobs.remove(name, removal)) {
                removal.run();
                values.remove(name);
            }
        });
        figures.forEach((figure, counted) -> {
            String name = name(figure);
            Double value = number(counted);
            if (value != null && !ELSEWHERE.contains(name) && values.put(name, value) == null) {
                register(name);
            } else if (name.equals("version") && values.put(name, 1.0) == null) {
                Meter meter = Meter.gauge(OURS + "build.info", "The release of Hearsay");
                sink.add(meter.with("version", String.valueOf(counted)), () -> 1);
            }
        });
    }

    /** Returns the name without the prefix that sets our figures apart from Serf's. */
    public static String name(String figure) {
        return figure.startsWith(OURS) ? figure.substring(OURS.length()) : figure;
    }

    private void register(String name) {
        String help = "'" + name + "' of hearsay info";
        if (GAUGES.contains(name)) {
            boolean millis = name.endsWith(MILLIS);
            String shown = millis ? name.substring(0, name.length() - MILLIS.length()) + "_seconds" : name;
            sink.add(Meter.gauge(OURS + shown, help), () -> value(name) / (millis ? 1000 : 1));
        } else if (name.startsWith(CONDITION)) {
            Meter meter = Meter.gauge(OURS + "condition", "1 while the member has the condition");
            sink.add(meter.with("name", name.substring(CONDITION.length())), () -> value(name));
        } else if (name.startsWith(JOB)) {
            Meter meter = Meter.gauge(
                    OURS + "job_last_success_timestamp_seconds",
                    "When the periodic job last returned at this member; 0 if it has not");
            jobs.put(name, sink.add(meter.with("name", name.substring(JOB.length())), () -> value(name) / 1000));
        } else if (name.startsWith(DROPPED)) {
            Meter meter = Meter.counter(OURS + "packets.rejected", "Incoming packets that were dropped, by reason");
            sink.add(meter.with("reason", name.substring(DROPPED.length())), () -> value(name));
        } else {
            sink.add(Meter.counter(OURS + name, help), () -> value(name));
        }
    }

    private double value(String name) {
        if (sink.nanoTime() - refreshed > FRESH_NANOS) {
            refresh();
        }
        return values.getOrDefault(name, 0.0);
    }

    /** Returns 1 for true, 0 for false, and null for a word. */
    private static @Nullable Double number(Object counted) {
        if (counted instanceof Boolean flag) {
            return flag ? 1.0 : 0.0;
        }
        return counted instanceof Long number ? Double.valueOf(number) : null;
    }
}
