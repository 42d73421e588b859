package dev.hearsay.cache;

import dev.hearsay.cache.Summary.Row;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What this instance knows of one {@link Collector}: its rows and its clock. Each conversion between the two clocks errs
 * towards the past, so no delay or pause makes a position look more recent than it is. Not thread-safe.
 */
final class CollectorView {
    /** An instance had not gone beyond this position at this local time. */
    record Confirmation(String member, Position position, long nanos) {}

    private final Map<String, Row> rows = new LinkedHashMap<>();
    private long epoch;
    private long version;

    /** The collector's time at the first answer. A stop of its clock before that would have gone unnoticed. */
    private long metNanos;

    /** The collector's clock had passed the first time when the local one showed the second. */
    private long theirNanos;

    private long ourNanos;

    /** The position must be read after the time. */
    Report report(long now, Position position, List<Integer> failed, List<Integer> suspected) {
        return new Report(epoch, version, theirTime(now), position, failed, suspected);
    }

    private long theirTime(long now) {
        long elapsed = now - ourNanos;
        return theirNanos + elapsed - Group.drift(elapsed);
    }

    /** Takes the answer to the last report, which was made at {@code asked}. */
    List<Confirmation> onSummary(Summary summary, long asked, long now) {
        boolean first = summary.epoch() != epoch;
        if (first) {
            epoch = summary.epoch();
            metNanos = summary.nowNanos();
        }
        if (first || summary.nowNanos() - theirTime(now) > 0) {
            theirNanos = summary.nowNanos();
            ourNanos = now;
        }
        if (summary.complete()) {
            rows.clear();
        }
        summary.rows().forEach(row -> rows.put(row.member(), row));
        version = summary.version();
        List<Confirmation> confirmations = new ArrayList<>();
        for (Row row : rows.values()) {
            long at = row.lateNanos() == null ? summary.punctualNanos() : row.lateNanos();
            long age = summary.nowNanos() - at;
            if (at - metNanos >= 0 && age >= 0) {
                confirmations.add(new Confirmation(row.member(), row.position(), asked - age - Group.drift(age)));
            }
        }
        return confirmations;
    }
}
