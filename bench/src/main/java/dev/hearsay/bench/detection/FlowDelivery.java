package dev.hearsay.bench.detection;

import static dev.hearsay.bench.detection.PeerSystem.HAZELCAST;
import static dev.hearsay.bench.detection.PeerSystem.HEARSAY;
import static dev.hearsay.bench.detection.PeerSystem.JGROUPS;
import static java.util.Objects.requireNonNull;

import dev.hearsay.bench.events.Carrier;
import dev.hearsay.bench.events.Flow;
import dev.hearsay.bench.events.Stopwatch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The part {@code flow} of {@link Delivery}: steady flows of events and writes among 20 members, of which only ours encrypt. The
 * systems take turns. The properties {@code rates} and {@code rounds} shorten a run.
 */
final class FlowDelivery {
    private static final int MEMBERS = 20;
    private static final int TURN_SECONDS = 2;
    private static final int WARM_UP_PER_SECOND = 300;
    private static final int WARM_UP_SECONDS = 6;
    private static final List<Carrier> CARRIERS = List.of(Carrier.EVENTS, Carrier.WRITES);
    private static final List<PeerSystem> SYSTEMS = List.of(HEARSAY, JGROUPS, HAZELCAST);

    private final Map<PeerSystem, Process> stopwatches = new EnumMap<>(PeerSystem.class);

    private FlowDelivery() {}

    /** Measures, and prints the table row by row. */
    static void run() throws IOException, InterruptedException {
        int[] rates = Arrays.stream(
                        System.getProperty("rates", "10,50,200,1000").split(",", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
        int rounds = Integer.parseInt(System.getProperty("rounds", "3"));
        FlowDelivery delivery = new FlowDelivery();
        try {
            delivery.start();
            System.out.println("\nMilliseconds until all have an item: median and p99; ratio of the medians, ours to"
                    + " JGroups' for events and to Hazelcast's for writes.\n");
            System.out.println("| | Hearsay | JGroups | Hazelcast | ratio |\n|---|---|---|---|---|");
            for (int rate : rates) {
                for (Carrier carrier : CARRIERS) {
                    delivery.compare(new Flow(carrier, rate, false, TURN_SECONDS), rounds);
                    delivery.compare(new Flow(carrier, rate, true, TURN_SECONDS), rounds);
                }
            }
        } finally {
            delivery.stopwatches.values().forEach(Process::destroyForcibly);
        }
    }

    private void start() throws IOException, InterruptedException {
        for (PeerSystem system : SYSTEMS) {
            List<String> command = system.stopwatch(MEMBERS);
            if (system == HEARSAY) {
                command.add(Stopwatch.ENCRYPTED);
            }
            stopwatches.put(system, IsolatedTrial.isolate(command));
        }
        for (Process stopwatch : stopwatches.values()) {
            IsolatedTrial.readLine(stopwatch);
        }
        for (Carrier carrier : CARRIERS) {
            for (PeerSystem system : contenders(carrier)) {
                turn(system, new Flow(carrier, WARM_UP_PER_SECOND, true, WARM_UP_SECONDS));
            }
        }
        TimeUnit.SECONDS.sleep(Peers.YOUNG_SECONDS);
    }

    /** JGroups has no map. */
    private static List<PeerSystem> contenders(Carrier carrier) {
        return carrier == Carrier.EVENTS ? SYSTEMS : List.of(HEARSAY, HAZELCAST);
    }

    private void compare(Flow flow, int rounds) throws IOException {
        Map<PeerSystem, List<Double>> times = new EnumMap<>(PeerSystem.class);
        for (int round = 0; round < rounds; round++) {
            for (PeerSystem system : contenders(flow.carrier())) {
                times.computeIfAbsent(system, _ -> new ArrayList<>()).addAll(turn(system, flow));
            }
        }
        StringBuilder row = new StringBuilder(String.format(
                Locale.ROOT,
                "| %,d %s a second from %s",
                flow.perSecond(),
                flow.carrier().name().toLowerCase(Locale.ROOT),
                flow.fromAll() ? "all" : "one"));
        for (PeerSystem system : SYSTEMS) {
            row.append(" | ").append(times.containsKey(system) ? cell(times.get(system)) : "");
        }
        double ours = Spread.of(requireNonNull(times.get(HEARSAY))).median();
        double theirs = Spread.of(
                        requireNonNull(times.get(contenders(flow.carrier()).get(1))))
                .median();
        System.out.println(row.append(String.format(Locale.ROOT, " | %.2f |", ours / theirs)));
    }

    private static String cell(List<Double> millis) {
        List<Double> sorted = millis.stream().sorted().toList();
        long lost = sorted.stream().filter(each -> each.isInfinite()).count();
        return Spread.number(Spread.of(sorted).median()) + "; " + Spread.number(sorted.get(sorted.size() * 99 / 100))
                + (lost == 0 ? "" : " (" + lost + " of " + sorted.size() + " lost)");
    }

    private List<Double> turn(PeerSystem system, Flow flow) throws IOException {
        Process stopwatch = requireNonNull(stopwatches.get(system));
        stopwatch
                .outputWriter(StandardCharsets.UTF_8)
                .append(flow.line() + "\n")
                .flush();
        return Arrays.stream(IsolatedTrial.readLine(stopwatch).split(" ", -1))
                .map(Double::valueOf)
                .toList();
    }
}
