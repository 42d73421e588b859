package dev.hearsay.agent.http.figures;

import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Health;
import dev.hearsay.core.Vitals;
import dev.hearsay.core.state.StateVitals;
import dev.hearsay.node.runtime.Figures;
import dev.hearsay.node.runtime.Reading;
import dev.hearsay.node.runtime.Traffic.Kind;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The numbers of a {@link FigureSample}. Most samples are never read, so names, rates and text wait until one is. Immutable. */
final class RawSample implements Supplier<FigureSample> {
    private static final Kind[] TRAFFIC = {
        Kind.PACKETS_IN,
        Kind.PACKETS_OUT,
        Kind.BYTES_IN,
        Kind.BYTES_OUT,
        Kind.STREAMS_IN,
        Kind.STREAMS_OUT,
        Kind.STREAM_BYTES_IN,
        Kind.STREAM_BYTES_OUT
    };
    private static final Counter[] COUNTERS = {
        Counter.PROBES,
        Counter.PROBES_FAILED,
        Counter.VERIFICATIONS,
        Counter.REFUTATIONS,
        Counter.PUSH_PULLS,
        Counter.UPDATES_SPREAD,
        Counter.USER_EVENTS,
        Counter.QUERIES,
        Counter.STATE_WRITES,
        Counter.STATE_TAKEN,
        Counter.STATE_COPIES
    };
    private static final double NANOS = 1e9;
    private static final double MILLIS = 1000;

    private final long wallMillis;
    private final double seconds;
    private final long heapBytes;
    private final Vitals vitals;
    private final StateVitals state;
    private final Map<Status, Integer> members;
    private final Map<MemberEvent.Kind, Integer> heard;
    private final List<Long> delaysBefore;
    private final List<Long> delays;
    private final long[] traffic = new long[TRAFFIC.length];
    private final long[] counters = new long[COUNTERS.length];
    private final long dropped;

    RawSample(Reading from, Reading to, Map<MemberEvent.Kind, Integer> heard) {
        Figures before = from.figures();
        Figures after = to.figures();
        this.wallMillis = to.wallMillis();
        this.seconds = (to.nanos() - from.nanos()) / NANOS;
        this.heapBytes =
                Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        this.vitals = after.vitals();
        this.state = after.state();
        this.members = to.members();
        this.heard = heard;
        this.delaysBefore = from.delays();
        this.delays = to.delays();
        this.dropped = after.dropped() - before.dropped();
        for (int i = 0; i < TRAFFIC.length; i++) {
            traffic[i] = after.get(TRAFFIC[i]) - before.get(TRAFFIC[i]);
        }
        for (int i = 0; i < COUNTERS.length; i++) {
            counters[i] = after.get(COUNTERS[i]) - before.get(COUNTERS[i]);
        }
    }

    @Override
    public FigureSample get() {
        Map<String, Integer> events = new TreeMap<>();
        heard.forEach((kind, times) -> events.put(name(kind), times));
        List<Long> propagation = IntStream.range(0, delays.size())
                .mapToObj(i -> delays.get(i) - delaysBefore.get(i))
                .toList();
        return new FigureSample(
                Instant.ofEpochMilli(wallMillis).toString(),
                rounded(seconds),
                members(),
                local(),
                queues(),
                rates(),
                events,
                propagation);
    }

    private FigureSample.MemberFigures members() {
        return new FigureSample.MemberFigures(
                members.getOrDefault(Status.ALIVE, 0),
                members.getOrDefault(Status.SUSPECT, 0),
                members.getOrDefault(Status.LEAVING, 0),
                members.getOrDefault(Status.LEFT, 0),
                members.getOrDefault(Status.FAILED, 0));
    }

    private FigureSample.LocalFigures local() {
        Health health = vitals.local();
        return new FigureSample.LocalFigures(
                vitals.health(),
                name(health.reason()),
                inSeconds(health.worstLagNanos()),
                inSeconds(health.lastPauseNanos()),
                inSeconds(health.lastCollectionNanos()),
                heapBytes,
                vitals.suspicions(),
                vitals.guards());
    }

    private FigureSample.QueueFigures queues() {
        return new FigureSample.QueueFigures(
                vitals.queuedUpdates(),
                Figures.queuedIntents(vitals),
                vitals.queuedEvents(),
                vitals.queuedQueries(),
                state.telling(),
                state.backlog(),
                state.wanted());
    }

    private Map<String, Double> rates() {
        Map<String, Double> rates = new LinkedHashMap<>();
        for (int i = 0; i < TRAFFIC.length; i++) {
            rates.put(TRAFFIC[i].key(), rounded(traffic[i] / seconds));
        }
        for (int i = 0; i < COUNTERS.length; i++) {
            rates.put(name(COUNTERS[i]), rounded(counters[i] / seconds));
        }
        rates.put("packets_dropped", rounded(dropped / seconds));
        return rates;
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static double inSeconds(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos) / MILLIS;
    }

    /** Thousandths are precise enough, and take a third of the digits. */
    private static double rounded(double value) {
        return Math.round(value * MILLIS) / MILLIS;
    }
}
