package dev.hearsay.node.runtime;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Health;
import dev.hearsay.core.Node;
import dev.hearsay.core.Reach;
import dev.hearsay.core.Vitals;
import dev.hearsay.core.coordinate.Coordinate;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.core.state.StateVitals;
import dev.hearsay.wire.DropCounters;
import dev.hearsay.wire.DropReason;
import dev.hearsay.wire.WireConfig;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A node's figures at one moment, copied cheaply on its loop. {@link #byName} names them only when somebody asks. */
public record Figures(Vitals vitals, StateVitals state, Counters counters, DropCounters drops, Traffic traffic) {
    /** Made when somebody first asks. */
    private static final class Names {
        static final List<String> TRAFFIC = Stream.of(Traffic.Kind.values())
                .map(kind -> "hearsay." + kind.key())
                .toList();
        static final List<String> COUNTERS = Stream.of(Counter.values())
                .map(counter -> "hearsay." + counter.name().toLowerCase(Locale.ROOT))
                .toList();

        private Names() {}
    }

    /** Copies the counters. */
    public Figures {
        counters = counters.copy();
        drops = drops.copy();
        traffic = traffic.copy();
    }

    /** Returns a counter of the node. */
    public long get(Counter counter) {
        return counters.get(counter);
    }

    /** Returns a counter of the driver. */
    public long get(Traffic.Kind kind) {
        return traffic.get(kind);
    }

    /** Returns how much input was dropped, for all reasons together. */
    public long dropped() {
        return drops.total();
    }

    /** Returns the number of queued updates that are neither user events nor queries. */
    public static int queuedIntents(Vitals vitals) {
        return vitals.queuedUpdates() - vitals.queuedEvents() - vitals.queuedQueries();
    }

    /** Returns the Lamport time of membership intents. */
    public long memberTime() {
        return vitals.memberTime();
    }

    /** Copies what the node and the driver counted. */
    public static Figures of(Node node, DropCounters drops, Traffic traffic) {
        return new Figures(node.vitals(), node.state().vitals(), node.counters(), drops, traffic);
    }

    /** Returns phi for each member that is judged by its heartbeats. */
    public static Map<String, Double> phi(Node node, long now) {
        Map<String, Double> phi = new TreeMap<>();
        MemberTable members = node.members();
        for (int i = 0; i < members.live(); i++) {
            String name = members.at(i).name();
            node.phi(name, now).ifPresent(each -> phi.put(name, each));
        }
        return phi;
    }

    /** Estimates the round trip between two members, if their coordinates tell it. */
    public static Optional<Duration> roundTrip(Node node, String one, String other) {
        Coordinate from = node.coordinate(one);
        Coordinate to = node.coordinate(other);
        return from == null || to == null || !from.compatible(to)
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(from.distanceNanos(to)));
    }

    /** Returns the known coordinates, by member. */
    public static Map<String, Coordinate> coordinates(Node node, long now) {
        Map<String, Coordinate> known = new TreeMap<>();
        MemberTable members = node.members();
        for (int i = 0; i < members.size(); i++) {
            String name = members.at(i).name();
            Coordinate at = node.coordinate(name);
            if (at != null) {
                known.put(name, at);
            }
        }
        return known;
    }

    /**
     * Returns all figures by name: first Serf's, named and ordered as in {@code serf info}, then ours. Each is a
     * {@code Long}, a {@code Boolean} or a word. A drop reason that never occurred is left out.
     *
     * @param kept the figures of the driver's files
     * @param shared the figures of the state's store and listeners
     */
    public static Map<String, Object> byName(
            PublishedView snapshot,
            WireConfig wire,
            long listenerDropped,
            Map<String, Long> kept,
            Map<String, Long> shared) {
        Figures figures = snapshot.figures();
        Map<String, Object> stats = new LinkedHashMap<>(4 * Names.COUNTERS.size());
        Vitals vitals = figures.vitals;
        put(stats, "coordinate_resets", vitals.coordinateResets());
        stats.put("encrypted", wire.keyring() != null);
        put(stats, "event_queue", vitals.queuedEvents());
        put(stats, "event_time", vitals.eventTime());
        put(stats, "failed", countGone(snapshot, MemberState.DEAD));
        put(stats, "health_score", vitals.health());
        put(stats, "intent_queue", queuedIntents(vitals));
        put(stats, "left", countGone(snapshot, MemberState.LEFT));
        put(stats, "member_time", vitals.memberTime());
        put(stats, "members", snapshot.members().size());
        put(stats, "query_queue", vitals.queuedQueries());
        put(stats, "query_time", vitals.queryTime());
        Health local = vitals.local();
        stats.put("hearsay.health_reason", local.reason().name().toLowerCase(Locale.ROOT));
        put(stats, "hearsay.lag_worst_minute_ms", TimeUnit.NANOSECONDS.toMillis(local.worstLagNanos()));
        put(stats, "hearsay.last_pause_ms", TimeUnit.NANOSECONDS.toMillis(local.lastPauseNanos()));
        put(stats, "hearsay.last_pause_collection_ms", TimeUnit.NANOSECONDS.toMillis(local.lastCollectionNanos()));
        Reach reach = vitals.reach();
        put(stats, "hearsay.reached", reach == Reach.REACHED || reach == Reach.SUSPECTED ? 1 : 0);
        stats.put("hearsay.reach", reach.name().toLowerCase(Locale.ROOT));
        if (reach != Reach.REACHED) {
            stats.put(
                    "hearsay.reach_advice",
                    ReachAdvice.advice(reach, snapshot.self().address()));
        }
        put(stats, "hearsay.members_live", snapshot.live());
        put(stats, "hearsay.suspicions", vitals.suspicions());
        put(stats, "hearsay.guards", vitals.guards());
        put(stats, "hearsay.updates_queued", vitals.queuedUpdates());
        put(stats, "hearsay.listener_events_dropped", listenerDropped);
        kept.forEach((key, value) -> put(stats, "hearsay." + key, value));
        put(stats, "hearsay.state_entries", figures.state.entries());
        put(stats, "hearsay.state_live", figures.state.live());
        put(stats, "hearsay.state_bytes", figures.state.bytes());
        put(stats, "hearsay.state_telling", figures.state.telling());
        put(stats, "hearsay.state_backlog", figures.state.backlog());
        put(stats, "hearsay.state_asked", figures.state.wanted());
        put(stats, "hearsay.state_alone", figures.state.alone());
        put(stats, "hearsay.state_fetching", figures.state.fetching() ? 1 : 0);
        shared.forEach((key, value) -> put(stats, "hearsay." + key, value));
        for (Traffic.Kind kind : Traffic.Kind.values()) {
            put(stats, Names.TRAFFIC.get(kind.ordinal()), figures.traffic.get(kind));
        }
        for (Counter counter : Counter.values()) {
            put(stats, Names.COUNTERS.get(counter.ordinal()), figures.get(counter));
        }
        for (DropReason reason : DropReason.values()) {
            long dropped = figures.drops.get(reason);
            if (dropped > 0) {
                put(stats, "hearsay.dropped_" + reason.name().toLowerCase(Locale.ROOT), dropped);
            }
        }
        return stats;
    }

    /** Converts figures to text. */
    public static Map<String, String> print(Map<String, ?> figures) {
        Map<String, String> texts = new LinkedHashMap<>();
        figures.forEach((name, value) -> texts.put(name, String.valueOf(value)));
        return texts;
    }

    private static void put(Map<String, Object> stats, String key, long value) {
        stats.put(key, value);
    }

    private static int countGone(PublishedView snapshot, MemberState state) {
        int count = 0;
        for (Member member :
                snapshot.members().subList(snapshot.live(), snapshot.members().size())) {
            count += member.state() == state ? 1 : 0;
        }
        return count;
    }
}
