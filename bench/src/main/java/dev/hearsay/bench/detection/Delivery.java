package dev.hearsay.bench.detection;

import static dev.hearsay.bench.detection.PeerSystem.HAZELCAST;
import static dev.hearsay.bench.detection.PeerSystem.HEARSAY;
import static dev.hearsay.bench.detection.PeerSystem.JGROUPS;
import static java.util.Objects.requireNonNull;

import dev.hearsay.bench.events.Carrier;
import dev.hearsay.bench.events.Stopwatch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Times an event, a tag and a write until all members have it, beside JGroups and Hazelcast, and prints the ratios.
 *
 * <p>All pools start together, each in its own network namespace. Those in one JVM have a {@link Stopwatch} and take turns, so
 * that a slow minute of the machine hits all alike. Those in four JVMs are timed as {@link Peers} does it.
 */
public final class Delivery {
    /** As many go before them and are not counted. */
    private static final int SAMPLES = 30;

    private static final int COLD_SAMPLES = 5;

    /** Each row has one sample of each system in this time. */
    private static final long ROUND_MILLIS = 500;

    private static final String COLD = "cold";
    private static final String FLOW = "flow";
    private static final List<String> PARTS = List.of(COLD, "20", "100", "state", FLOW);

    /** Our system comes first. */
    private record Row(String part, String title, Carrier carrier, int size, List<PeerSystem> systems) {}

    /** The rows of one list are measured in the same rounds. Hazelcast has no tags, and writes to its map in both rows. */
    private static final List<List<Row>> ROWS = List.of(
            List.of(
                    new Row("100", "event, 100 in one JVM", Carrier.EVENTS, 100, List.of(HEARSAY, JGROUPS)),
                    new Row("20", "event, 20 in one JVM", Carrier.EVENTS, 20, List.of(HEARSAY, JGROUPS, HAZELCAST))),
            List.of(
                    new Row("state", "tag, 20 in one JVM", Carrier.TAGS, 20, List.of(HEARSAY, HAZELCAST)),
                    new Row("state", "map write, 20 in one JVM", Carrier.WRITES, 20, List.of(HEARSAY, HAZELCAST))));

    private record Pooled(PeerSystem system, int size) {}

    private final Map<Pooled, Process> stopwatches = new HashMap<>();
    private final List<IsolatedTrial> cold = new ArrayList<>();
    private final StringBuilder table = new StringBuilder();

    private Delivery() {}

    /** Arguments: the parts to measure (all): cold, 20, 100, state, flow. */
    public static void main(String[] args) throws Exception {
        List<String> parts = args.length == 0 ? PARTS : Arrays.asList(args);
        if (!PARTS.containsAll(parts)) {
            throw new IllegalArgumentException("parts are " + parts + ": must be some of " + PARTS);
        }
        if (parts.stream().anyMatch(part -> !part.equals(FLOW))) {
            timeSingleItems(parts);
        }
        if (parts.contains(FLOW)) {
            FlowDelivery.run();
        }
    }

    private static void timeSingleItems(List<String> parts) throws IOException, InterruptedException {
        Delivery delivery = new Delivery();
        try {
            delivery.measure(parts);
        } finally {
            delivery.stopwatches.values().forEach(Process::destroyForcibly);
            delivery.cold.forEach(IsolatedTrial::stop);
            System.out.println(
                    "\nMilliseconds until all have it: median and range; ratio of ours to the best other.\n");
            System.out.println("| | Hearsay | JGroups | Hazelcast | ratio |\n|---|---|---|---|---|\n" + delivery.table);
        }
    }

    private void measure(List<String> parts) throws IOException, InterruptedException {
        List<List<Row>> chosen = ROWS.stream()
                .map(rows ->
                        rows.stream().filter(row -> parts.contains(row.part)).toList())
                .filter(rows -> !rows.isEmpty())
                .toList();
        long settled = System.nanoTime() + TimeUnit.SECONDS.toNanos(Peers.YOUNG_SECONDS);
        start(chosen.stream().flatMap(List::stream).toList(), parts.contains(COLD));
        TimeUnit.NANOSECONDS.sleep(settled - System.nanoTime());
        if (!cold.isEmpty()) {
            timeCold();
        }
        for (List<Row> rows : chosen) {
            time(rows);
        }
    }

    private void start(List<Row> rows, boolean withCold) throws IOException {
        for (Row row : rows) {
            for (PeerSystem system : row.systems) {
                Pooled pool = new Pooled(system, row.size);
                if (!stopwatches.containsKey(pool)) {
                    stopwatches.put(pool, IsolatedTrial.isolate(system.stopwatch(row.size)));
                }
            }
        }
        if (withCold) {
            cold.add(IsolatedTrial.start(HEARSAY));
            cold.add(IsolatedTrial.start(JGROUPS));
            cold.add(IsolatedTrial.start(HAZELCAST));
            cold.forEach(trial -> trial.take(Trial.Step.START));
        }
        for (Process stopwatch : stopwatches.values()) {
            IsolatedTrial.readLine(stopwatch);
        }
    }

    private void timeCold() throws IOException, InterruptedException {
        for (int i = 0; i < COLD_SAMPLES; i++) {
            for (IsolatedTrial trial : cold) {
                Peers.timeMessage(trial, cold);
            }
        }
        Map<PeerSystem, List<Double>> times = new EnumMap<>(PeerSystem.class);
        for (IsolatedTrial trial : cold) {
            trial.stop();
            if (trial.failed()) {
                throw new IOException(trial.system.title + " has failed");
            }
            times.put(trial.system, trial.values(Figure.NEWS));
        }
        report("event, 19 in four JVMs, cold", times);
    }

    private void time(List<Row> rows) throws IOException, InterruptedException {
        long pause =
                ROUND_MILLIS / rows.stream().mapToInt(row -> row.systems.size()).sum();
        Map<Row, Map<PeerSystem, List<Double>>> times = new HashMap<>();
        for (int round = 0; round < 2 * SAMPLES; round++) {
            for (Row row : rows) {
                for (PeerSystem system : row.systems) {
                    double millis = sample(new Pooled(system, row.size), row.carrier);
                    if (round >= SAMPLES) {
                        times.computeIfAbsent(row, any -> new EnumMap<>(PeerSystem.class))
                                .computeIfAbsent(system, any -> new ArrayList<>())
                                .add(millis);
                    }
                    TimeUnit.MILLISECONDS.sleep(pause);
                }
            }
        }
        rows.forEach(row -> report(row.title, requireNonNull(times.get(row))));
    }

    private double sample(Pooled pool, Carrier carrier) throws IOException {
        Process stopwatch = requireNonNull(stopwatches.get(pool));
        stopwatch.outputWriter(StandardCharsets.UTF_8).append(carrier + "\n").flush();
        return Double.parseDouble(IsolatedTrial.readLine(stopwatch));
    }

    private void report(String title, Map<PeerSystem, List<Double>> times) {
        table.append("| ").append(title);
        List<Double> medians = new ArrayList<>();
        for (PeerSystem system : List.of(HEARSAY, JGROUPS, HAZELCAST)) {
            table.append(" | ");
            List<Double> values = times.get(system);
            if (values != null) {
                Spread spread = Spread.of(values);
                table.append(spread);
                medians.add(spread.median());
            }
        }
        double best = Collections.min(medians.subList(1, medians.size()));
        table.append(String.format(Locale.ROOT, " | %.2f |\n", medians.get(0) / best));
    }
}
