package dev.hearsay.cache;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.cache.Summary.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tells each instance that reports here where all the others stood. An answer has only the rows that have changed, so
 * its size at rest does not depend on the group's. Any instance can collect, and a wrong choice of collectors only makes
 * instances look silent. Thread-safe.
 */
final class Collector {
    /** A report is overdue after this many intervals. It then stops holding back the time of all others. */
    private static final int LATE_INTERVALS = 2;

    /** A review walks all reports, so there are only this many in an interval. */
    private static final int REVIEWS_PER_INTERVAL = 20;

    private final Group group;
    private final Map<String, Report> reports = new LinkedHashMap<>();

    /** Each instance's row, under the version in which it last changed. */
    private final NavigableMap<Long, Row> rows = new TreeMap<>();

    private final Map<String, Long> versions = new HashMap<>();
    private final Map<Integer, Integer> accusers = new HashMap<>();

    /** The instances that any report lists as suspect or failed. A member that joins may not learn of them. */
    private final Set<Integer> unreachable = new TreeSet<>();

    private long epoch;
    private long version;

    /** Whoever has an earlier version holds rows that were removed. */
    private long prunedAt;

    private long reviewedNanos;
    private long punctualNanos;

    Collector(Group group, long session) {
        this.group = group;
        this.epoch = session << 16 | 1;
        this.reviewedNanos = group.ticker().read();
        this.punctualNanos = reviewedNanos;
    }

    synchronized Summary onReport(String member, Report report) {
        long now = group.ticker().read();
        if (report.epoch() == epoch && report.sentNanos() - now > 0) {
            // This clock has stood still, as in a suspended machine, so all reports are older than they look.
            epoch += 2;
            prune(List.copyOf(reports.keySet()));
        }
        if (report.epoch() != epoch) {
            return new Summary(epoch, 0, now, now, 0, true, List.of(), List.of());
        }
        reports.merge(member, report, (known, next) -> next.sentNanos() - known.sentNanos() < 0 ? known : next);
        if (now - reviewedNanos >= group.heartbeatNanos() / REVIEWS_PER_INTERVAL) {
            review(now);
        }
        boolean complete = report.version() < prunedAt;
        return new Summary(
                epoch,
                version,
                now,
                punctualNanos,
                accusers.getOrDefault(member.hashCode(), 0),
                complete,
                List.copyOf(rows.tailMap(complete ? 0 : report.version(), false).values()),
                unreachable.stream().limit(Heartbeat.MAX_FAILED).toList());
    }

    private void review(long now) {
        reviewedNanos = now;
        punctualNanos = now;
        accusers.clear();
        unreachable.clear();
        List<String> expired = new ArrayList<>();
        reports.forEach((member, report) -> {
            long age = now - report.sentNanos();
            boolean late = age > LATE_INTERVALS * group.heartbeatNanos() || mayStop(member);
            put(new Row(member, report.position(), late ? report.sentNanos() : null));
            if (!late && age > now - punctualNanos) {
                punctualNanos = report.sentNanos();
            }
            if (age < group.stalenessNanos()) {
                report.failed().forEach(accused -> accusers.merge(accused, 1, Integer::sum));
                unreachable.addAll(report.failed());
                unreachable.addAll(report.suspected());
            } else {
                expired.add(member);
            }
        });
        // Everybody gets all rows after a removal, so it waits until that halves them.
        if (2 * expired.size() > reports.size()) {
            prune(expired);
        }
    }

    /** In a rolling update, some instance has always just sent its last report. */
    private boolean mayStop(String member) {
        return group.cluster()
                .member(member)
                .filter(listed -> listed.status() != ClusterMember.Status.ALIVE)
                .isPresent();
    }

    private void put(Row row) {
        long known = versions.getOrDefault(row.member(), 0L);
        if (!row.equals(rows.get(known))) {
            rows.remove(known);
            rows.put(++version, row);
            versions.put(row.member(), version);
        }
    }

    private void prune(List<String> members) {
        members.forEach(reports::remove);
        members.stream().map(versions::remove).filter(Objects::nonNull).forEach(rows::remove);
        prunedAt = ++version;
    }
}
