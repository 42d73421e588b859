package dev.hearsay.node.partition;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The possible holders that this node knows only from its peers. A joining member does not learn of suspected or failed
 * members, and the peer that has named one may leave. So each report is kept until the holder's failover delay ends.
 */
final class UnseenHolders {
    /** For each reporting peer, its holders and the ends of their delays. */
    private final Map<String, Map<String, Long>> reports = new TreeMap<>();

    void add(String reporter, String holder, long until) {
        reports.computeIfAbsent(reporter, any -> new TreeMap<>()).put(holder, until);
    }

    void retract(String reporter) {
        reports.remove(reporter);
    }

    /** Forgets the holders whose delay is over, and those that this node can judge by itself. */
    void prune(Predicate<String> isUnseen, long now) {
        for (Map<String, Long> report : reports.values()) {
            report.entrySet().removeIf(each -> each.getValue() - now <= 0 || !isUnseen.test(each.getKey()));
        }
        reports.values().removeIf(Map::isEmpty);
    }

    Set<String> names() {
        return remainingNanos(reporter -> true, 0).keySet();
    }

    /** Returns the holders that the selected peers have reported, each with the rest of its delay. */
    Map<String, Long> remainingNanos(Predicate<String> reporters, long now) {
        Map<String, Long> remaining = new TreeMap<>();
        reports.forEach((reporter, report) -> {
            if (reporters.test(reporter)) {
                report.forEach((holder, until) -> remaining.merge(holder, until - now, Math::max));
            }
        });
        return remaining;
    }
}
