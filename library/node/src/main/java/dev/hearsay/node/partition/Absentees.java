package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the members that own partitions but do not run the handover, such as another application in the same pool, and
 * warns of them. Runs on the loop, unless stated otherwise.
 */
final class Absentees {
    private static final Logger log = LoggerFactory.getLogger(Absentees.class);

    /** A guess at how long an application may need from its join to its {@code build()}. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(15);

    private static final long CHECK_NANOS = GRACE_NANOS / 3;
    private static final int MAX_NAMED = 10;

    private final Host host;
    private final String handover;
    private final Consumer<String> ask;
    private final Set<String> present = new TreeSet<>();
    private final Map<String, Long> absentSince = new TreeMap<>();
    private PartitionMap map;
    private boolean scheduled;
    private boolean stopped;
    private volatile List<String> warnings = List.of();

    /** @param ask sends a member a request whose outcome comes back as {@link #onPresent} or {@link #onAbsent} */
    Absentees(Host host, String handover, PartitionMap map, Consumer<String> ask) {
        this.host = host;
        this.handover = handover;
        this.map = map;
        this.ask = ask;
    }

    void follow(PartitionMap next) {
        map = next;
        present.removeIf(member -> !host.running(member));
        absentSince.keySet().retainAll(new TreeSet<>(map.members()));
        report();
        watch();
    }

    void onPresent(String member) {
        present.add(member);
        if (absentSince.remove(member) != null) {
            report();
        }
    }

    void onAbsent(String member) {
        present.remove(member);
        absentSince.putIfAbsent(member, host.loop().nanoTime());
        watch();
    }

    boolean contains(String member) {
        return absentSince.containsKey(member);
    }

    boolean seenPresent(String member) {
        return present.contains(member);
    }

    /** Any thread. */
    List<String> warnings() {
        return warnings;
    }

    void stop() {
        stopped = true;
    }

    private List<String> unconfirmed() {
        return map.members().stream()
                .filter(member -> !present.contains(member) && !member.equals(host.name()))
                .toList();
    }

    private void watch() {
        if (!scheduled && !unconfirmed().isEmpty()) {
            scheduled = true;
            host.loop().schedule(this::check, CHECK_NANOS);
        }
    }

    private void check() {
        scheduled = false;
        if (!stopped) {
            report();
            unconfirmed().stream().filter(host::running).forEach(ask);
            watch();
        }
    }

    private void report() {
        long now = host.loop().nanoTime();
        List<String> members = absentSince.entrySet().stream()
                .filter(entry -> now - entry.getValue() >= GRACE_NANOS)
                .map(Map.Entry::getKey)
                .toList();
        List<String> next = members.isEmpty() ? List.of() : List.of(describe(members));
        if (!next.isEmpty() && !next.equals(warnings)) {
            log.warn("{}: {}", host.name(), next.get(0));
        }
        warnings = next;
    }

    private String describe(List<String> members) {
        int owned =
                members.stream().mapToInt(member -> map.ownedBy(member).size()).sum();
        return owned + " of " + map.count() + " partitions belong to members that run no handover '" + handover + "': "
                + String.join(", ", members.subList(0, Math.min(members.size(), MAX_NAMED)))
                + (members.size() > MAX_NAMED ? " and " + (members.size() - MAX_NAMED) + " more" : "")
                + ". Select the members that do with among(...) or amongService(...)";
    }
}
