package dev.hearsay.agent.http.figures;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.State;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes the agent's figures once a second, whether or not somebody looks: whoever opens a page after something went wrong wants
 * to see how it came. It keeps the last {@value #KEPT}, in memory only, and tells each as it comes. Thread-safe.
 */
public final class FigureSampler implements Cluster.Listener, AutoCloseable {
    /** How many samples are kept: a quarter of an hour. The oldest goes first. */
    public static final int KEPT = 900;
    /** How often one is taken, in seconds. */
    public static final int INTERVAL_SECONDS = 1;
    /** Samples that were due while the process stood still come at once, all but one for no time at all: those are left out. */
    private static final long LEAST_NANOS = INTERVAL_SECONDS * 500_000_000L;

    /** Figures of which a sample has the growth per second; see {@code Counters}, {@code Traffic}. */
    static final List<String> RATES = List.of(
            "packets_in",
            "packets_out",
            "bytes_in",
            "bytes_out",
            "streams_in",
            "streams_out",
            "stream_bytes_in",
            "stream_bytes_out",
            "probes",
            "probes_failed",
            "verifications",
            "refutations",
            "push_pulls",
            "updates_spread",
            "user_events",
            "queries",
            "state_writes",
            "state_taken",
            "state_copies");
    /** The growth of all reasons to drop a packet together. */
    static final String DROPPED = "packets_dropped";

    private static final Logger LOG = LoggerFactory.getLogger(FigureSampler.class);
    private static final double NANOS = 1e9;
    private static final double MILLIS = 1000;

    private final Cluster cluster;
    private final Supplier<Map<String, ?>> figures;
    private final @Nullable State state;
    private final Consumer<FigureSample> listener;
    private final Deque<FigureSample> kept = new ArrayDeque<>();
    private final Map<MemberEvent.Kind, Integer> heard = new EnumMap<>(MemberEvent.Kind.class);
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("http-figures"));

    private Map<String, Long> before = Map.of();
    private List<Long> delaysBefore = List.of();
    private long beforeNanos;
    private List<ClusterMember> countedMembers = List.of();
    private FigureSample.MemberFigures memberFigures = count(countedMembers);

    /**
     * A sampler that has not begun.
     *
     * @param figures what the agent and its node counted
     * @param listener is told each sample
     */
    public FigureSampler(Cluster cluster, Supplier<Map<String, ?>> figures, Consumer<FigureSample> listener) {
        this.cluster = cluster;
        this.figures = figures;
        this.listener = listener;
        this.state = sharedState(cluster);
    }

    private static @Nullable State sharedState(Cluster cluster) {
        try {
            return cluster.state();
        } catch (IllegalStateException e) {
            return null;
        }
    }

    /** Begins; no effect once it is closed. */
    public synchronized void start() {
        if (timer.isShutdown()) {
            return;
        }
        begin(System.nanoTime());
        var unused = timer.scheduleAtFixedRate(
                () -> sample(System.nanoTime(), Instant.now()), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public synchronized void close() {
        timer.shutdown();
    }

    /** The newest samples, the oldest of them first. */
    public synchronized List<FigureSample> newest(int most) {
        List<FigureSample> all = new ArrayList<>(kept);
        return List.copyOf(all.subList(Math.max(0, all.size() - most), all.size()));
    }

    /** Upper bounds of the propagation's buckets, in seconds. */
    public List<Double> boundsSeconds() {
        return state == null
                ? List.of()
                : state.propagation().boundsMillis().stream()
                        .map(bound -> bound / MILLIS)
                        .toList();
    }

    @Override
    public void onEvent(MemberEvent event) {
        // Its own lock: a sample calls the cluster, which may be waiting for this listener.
        synchronized (heard) {
            heard.merge(event.kind(), 1, Integer::sum);
        }
    }

    /** From here on figures grow. */
    synchronized void begin(long nanos) {
        before = numbers(figures.get());
        delaysBefore = delays();
        beforeNanos = nanos;
    }

    /** Takes a sample; what goes wrong is a fault of the agent, and the next one is taken all the same. */
    void sample(long nanos, Instant at) {
        try {
            take(nanos, at);
        } catch (RuntimeException e) {
            LOG.error("The figures cannot be sampled", e);
        }
    }

    private synchronized void take(long nanos, Instant at) {
        if (nanos - beforeNanos < LEAST_NANOS) {
            return;
        }
        Map<String, ?> counted = figures.get();
        Map<String, Long> now = numbers(counted);
        List<Long> delays = delays();
        double seconds = (nanos - beforeNanos) / NANOS;
        Map<String, Integer> events = new TreeMap<>();
        synchronized (heard) {
            heard.forEach((kind, times) -> events.put(kind.name().toLowerCase(Locale.ROOT), times));
            heard.clear();
        }
        FigureSample sample = new FigureSample(
                at.toString(),
                rounded(seconds),
                members(),
                local(counted, now),
                queues(now),
                rates(now, seconds),
                events,
                growth(delays));
        before = now;
        delaysBefore = delays;
        beforeNanos = nanos;
        kept.addLast(sample);
        if (kept.size() > KEPT) {
            kept.removeFirst();
        }
        listener.accept(sample);
    }

    @SuppressWarnings("ReferenceEquality") // The cluster returns the same list until a member changes.
    private FigureSample.MemberFigures members() {
        List<ClusterMember> members = cluster.members();
        if (members != countedMembers) {
            countedMembers = members;
            memberFigures = count(members);
        }
        return memberFigures;
    }

    private static FigureSample.MemberFigures count(List<ClusterMember> members) {
        int[] count = new int[ClusterMember.Status.values().length];
        members.forEach(member -> count[member.status().ordinal()]++);
        return new FigureSample.MemberFigures(
                count[ClusterMember.Status.ALIVE.ordinal()],
                count[ClusterMember.Status.SUSPECT.ordinal()],
                count[ClusterMember.Status.LEAVING.ordinal()],
                count[ClusterMember.Status.LEFT.ordinal()],
                count[ClusterMember.Status.FAILED.ordinal()]);
    }

    private static FigureSample.LocalFigures local(Map<String, ?> counted, Map<String, Long> now) {
        return new FigureSample.LocalFigures(
                of(now, "health_score"),
                counted.get("hearsay.health_reason") instanceof String reason ? reason : "",
                of(now, "lag_worst_minute_ms") / MILLIS,
                of(now, "last_pause_ms") / MILLIS,
                of(now, "last_pause_collection_ms") / MILLIS,
                Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory(),
                of(now, "suspicions"),
                of(now, "guards"));
    }

    private static FigureSample.QueueFigures queues(Map<String, Long> now) {
        return new FigureSample.QueueFigures(
                of(now, "updates_queued"),
                of(now, "intent_queue"),
                of(now, "event_queue"),
                of(now, "query_queue"),
                of(now, "state_telling"),
                of(now, "state_backlog"),
                of(now, "state_asked"));
    }

    private Map<String, Double> rates(Map<String, Long> now, double seconds) {
        Map<String, Double> rates = new LinkedHashMap<>();
        for (String name : RATES) {
            rates.put(name, rounded((of(now, name) - of(before, name)) / seconds));
        }
        rates.put(DROPPED, rounded((of(now, DROPPED) - of(before, DROPPED)) / seconds));
        return rates;
    }

    private List<Long> delays() {
        return state == null ? List.of() : state.propagation().counts();
    }

    private List<Long> growth(List<Long> delays) {
        List<Long> growth = new ArrayList<>(delays.size());
        for (int i = 0; i < delays.size(); i++) {
            growth.add(delays.get(i) - (i < delaysBefore.size() ? delaysBefore.get(i) : 0));
        }
        return growth;
    }

    private static long of(Map<String, Long> figures, String name) {
        return figures.getOrDefault(name, 0L);
    }

    /** The figures that are whole numbers other than zero, by name without prefix; drops are summed. */
    private static Map<String, Long> numbers(Map<String, ?> counted) {
        Map<String, Long> numbers = new HashMap<>();
        counted.forEach((name, value) -> {
            if (value instanceof Long number && number != 0) {
                String plain = FigureMeters.name(name);
                numbers.merge(plain.startsWith("dropped_") ? DROPPED : plain, number, Long::sum);
            }
        });
        return numbers;
    }

    /** Thousandths are enough for everybody, and a third of the digits. */
    private static double rounded(double value) {
        return Math.round(value * MILLIS) / MILLIS;
    }
}
