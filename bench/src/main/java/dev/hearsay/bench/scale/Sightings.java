package dev.hearsay.bench.scale;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.api.ShutdownReport;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** When each member first saw a piece of news, a victim's arrival or failure, or a false alarm, and when it closed. Thread-safe. */
final class Sightings {
    static final String FALSE_SUSPICION = "false-suspicion";
    static final String FALSE_FAILURE = "false-failure";
    static final String OWN_LOSS = "own-loss";

    /** The value of each event and write. */
    static final String PAYLOAD = "x".repeat(20);

    private static final String MAP = "news";

    private final int members;
    private final LongSupplier clock;
    private final Map<String, Map<Integer, Long>> times = new HashMap<>();

    /** How many members have seen something, and when the last of them did. */
    record Tally(int members, long last) {
        static final Tally NOBODY = new Tally(0, Long.MIN_VALUE);

        Tally plus(Tally other) {
            return new Tally(members + other.members, Math.max(last, other.last));
        }
    }

    Sightings(int members, LongSupplier clock) {
        this.members = members;
        this.clock = clock;
    }

    static String joined(String victim) {
        return "joined-" + victim;
    }

    static String failed(String victim) {
        return "failed-" + victim;
    }

    static String closed(int member) {
        return "closed-" + member;
    }

    /** Sends news that the members under {@link #watch} record by its name. */
    @SuppressWarnings("FutureReturnValueIgnored") // News that fails shows as not seen.
    static void send(Cluster from, Testbed.News news, String name) {
        switch (news) {
            case EVENT -> from.event(name, PAYLOAD.getBytes(StandardCharsets.UTF_8));
            case WRITE -> from.state().map(MAP, Codec.TEXT).put(name, PAYLOAD);
        }
    }

    /** Returns how many of these members have the write with that name. */
    static int holders(Collection<Cluster> members, String write) {
        return (int) members.stream()
                .filter(member ->
                        PAYLOAD.equals(member.state().map(MAP, Codec.TEXT).get(write)))
                .count();
    }

    /** Records what that member sees from here on. */
    void watch(int member, Cluster cluster) {
        cluster.listen(
                event -> onMemberEvent(member, event.kind(), event.member().name()));
        cluster.onUserEvent(event -> add(member, event.name()));
        cluster.state().map(MAP, Codec.TEXT).watch((key, value) -> add(member, key));
        var _ = cluster.closed().thenRun(() -> {
            if (cluster.gracefulLeave()
                    .report()
                    .filter(ShutdownReport::lostData)
                    .isPresent()) {
                add(member, OWN_LOSS);
            }
            add(member, closed(member));
        });
    }

    void onMemberEvent(int member, MemberEvent.Kind kind, String subject) {
        boolean victim = Testbed.Role.of(subject, members) == Testbed.Role.VICTIM;
        if (kind == MemberEvent.Kind.FAILED) {
            add(member, victim ? failed(subject) : FALSE_FAILURE);
        } else if (kind == MemberEvent.Kind.SUSPECTED && !victim) {
            add(member, FALSE_SUSPICION);
        } else if (kind == MemberEvent.Kind.JOINED && victim) {
            add(member, joined(subject));
        }
    }

    synchronized void add(int member, String what) {
        times.computeIfAbsent(what, any -> new HashMap<>()).putIfAbsent(member, clock.getAsLong());
    }

    synchronized Tally tally(String what) {
        return times.getOrDefault(what, Map.of()).values().stream()
                .map(time -> new Tally(1, time))
                .reduce(Tally.NOBODY, Tally::plus);
    }
}
