package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Address;
import dev.hearsay.node.partition.Inventory.Holder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The possible holders that this member knows only from its peers. A joining member does not learn of failed
 * members, and the peer that has named one may leave. So each report is kept until the holder's failover delay ends.
 *
 * <p>The node's absentees cannot stand in for these reports. They arrive apart from a survey's answers, lack the running
 * successors of a peer that has left, and include members that never held a partition or whose process has ended.
 */
final class UnseenHolders {
    /** Stands for the reporters that have gone. A later process with the same name must not retract their reports. */
    private static final String INHERITED = "";

    /** For each reporting peer, the holders by name. */
    private final Map<String, Map<String, Holder>> reports = new TreeMap<>();

    void add(String reporter, Holder holder) {
        reports.computeIfAbsent(reporter, any -> new TreeMap<>()).put(holder.name(), holder);
    }

    void retract(String reporter) {
        reports.remove(reporter);
    }

    /** Takes over the reports of the peers that do not stay. */
    void inherit(Predicate<String> stays) {
        for (String reporter : List.copyOf(reports.keySet())) {
            if (!reporter.equals(INHERITED) && !stays.test(reporter)) {
                requireNonNull(reports.remove(reporter)).values().forEach(holder -> add(INHERITED, holder));
            }
        }
    }

    /** Forgets the holders whose delay is over, and those that this member can judge by itself. */
    void prune(Predicate<String> isUnseen, long now) {
        for (Map<String, Holder> report : reports.values()) {
            report.values().removeIf(holder -> holder.until() - now <= 0 || !isUnseen.test(holder.name()));
        }
        reports.values().removeIf(Map::isEmpty);
    }

    List<String> names() {
        return all().map(Holder::name).distinct().toList();
    }

    List<Address> addresses() {
        return all().map(Holder::address).filter(Objects::nonNull).distinct().toList();
    }

    List<Holder> inherited() {
        return List.copyOf(reports.getOrDefault(INHERITED, new TreeMap<>()).values());
    }

    private Stream<Holder> all() {
        return reports.values().stream().flatMap(report -> report.values().stream());
    }
}
