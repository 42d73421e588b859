package dev.hearsay.agent.http.server;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Counts requests and streams. It keeps plain numbers, so an agent that nobody scrapes never loads Micrometer. Labels have few
 * values, and no client can add one. Thread-safe.
 */
public final class HttpMeters {
    /** The methods that the server knows. All others share one label. */
    static final Set<String> METHODS = Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "PATCH", "OPTIONS");

    private final AtomicLong underWay = new AtomicLong();
    private final AtomicLong streams = new AtomicLong();
    private final AtomicLong gaps = new AtomicLong();
    private final AtomicLong lost = new AtomicLong();
    private final AtomicLong broken = new AtomicLong();
    /** By the names and values of their labels. */
    private final Map<List<String>, AtomicLong> answers = new ConcurrentHashMap<>();

    private final Map<List<String>, AtomicLong> refusals = new ConcurrentHashMap<>();

    /** Adds the meters that the registry lacks. Call it before each scrape, because new labels appear. */
    public synchronized void register(MeterRegistry registry) {
        counter(
                registry,
                "stream.gaps",
                "Times that a stream's client was told that events were lost to it",
                gaps,
                List.of());
        counter(
                registry,
                "stream.lost",
                "Events lost to streams' clients that did not read or were away too long",
                lost,
                List.of());
        counter(
                registry,
                "streams.broken",
                "Streams whose client went away or did not read for too long",
                broken,
                List.of());
        answers.forEach((labels, count) ->
                counter(registry, "requests", "Requests answered, by route and status", count, labels));
        refusals.forEach((labels, count) ->
                counter(registry, "refused", "Requests refused, by the code in the answer", count, labels));
        gauge(registry, "streams", "Open streams", streams);
        gauge(registry, "requests.active", "Requests under way, streams among them", underWay);
    }

    /** Counts a request that begins (1) or ends (-1). */
    void addUnderWay(int change) {
        underWay.addAndGet(change);
    }

    /** Counts an answer. The route is null if none matched. */
    void answered(String method, @Nullable String route, int status) {
        String known = METHODS.contains(method) ? method : "other";
        increment(
                answers, "method", known, "route", route == null ? "none" : route, "status", Integer.toString(status));
    }

    void refused(String code) {
        increment(refusals, "code", code);
    }

    /** Counts a stream that opens (1) or closes (-1). */
    public void addStreams(int change) {
        streams.addAndGet(change);
    }

    /** Counts a gap of this many events in a stream. */
    public void gap(long events) {
        gaps.incrementAndGet();
        lost.addAndGet(events);
    }

    /** Counts a stream whose client is gone. */
    public void streamBroken() {
        broken.incrementAndGet();
    }

    private static void increment(Map<List<String>, AtomicLong> counts, String... labels) {
        counts.computeIfAbsent(List.of(labels), absent -> new AtomicLong()).incrementAndGet();
    }

    private static void counter(
            MeterRegistry registry, String name, String text, AtomicLong count, List<String> labels) {
        String[] tags = labels.toArray(new String[0]);
        if (registry.find("hearsay.http." + name).tags(tags).meter() == null) {
            FunctionCounter.builder("hearsay.http." + name, count, AtomicLong::get)
                    .description(text)
                    .tags(tags)
                    .register(registry);
        }
    }

    private static void gauge(MeterRegistry registry, String name, String text, AtomicLong value) {
        if (registry.find("hearsay.http." + name).meter() == null) {
            Gauge.builder("hearsay.http." + name, value::get).description(text).register(registry);
        }
    }
}
