package dev.hearsay.cache;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The invalidations of one peer that its heartbeats have counted but not listed. Their keys come from the peer's
 * {@link Pages}. If those do not arrive within the staleness bound, the affected caches are cleared. Not thread-safe.
 */
final class Gaps {
    /** A peer writes at most this many heartbeats within the default bound. More gaps are treated as overdue. */
    private static final int MAX_GAPS = 1000;

    /** The invalidations between {@code applied} and those that the heartbeat lists. None was made before the time. */
    private record Gap(Heartbeat heartbeat, long applied, long sinceNanos) {}

    private final Group group;
    private final String member;
    private final LocalCaches caches;
    private final Deque<Gap> gaps = new ArrayDeque<>();

    /** The invalidations up to here were made before this instance could cache anything. */
    private Position beforeOpening = new Position(0, 0);

    Gaps(Group group, String member, LocalCaches caches) {
        this.group = group;
        this.member = member;
        this.caches = caches;
    }

    /** Notes what the heartbeat omits after that number. */
    void add(Heartbeat heartbeat, long applied, long sinceNanos) {
        if (caches.areYoungerThan(heartbeat.expiredAgeNanos())) {
            beforeOpening = new Position(heartbeat.session(), heartbeat.expired());
        }
        Gap gap = new Gap(heartbeat, applied, sinceNanos);
        if (start(gap) < heartbeat.omitted()) {
            gaps.add(gap);
            if (start(gap) < heartbeat.expired() || gaps.size() > MAX_GAPS) {
                abandon();
            }
        }
    }

    private long start(Gap gap) {
        return Math.max(
                gap.applied(), gap.heartbeat().session() == beforeOpening.session() ? beforeOpening.sequence() : 0);
    }

    /** Applies the pages that have arrived, and clears the caches that can wait no longer. */
    void fill(long now) {
        while (!gaps.isEmpty()) {
            Gap gap = gaps.removeFirst();
            long end = gap.heartbeat().omitted();
            if (start(gap) < end) {
                Batch page =
                        Pages.read(group, member, new Position(gap.heartbeat().session(), start(gap)));
                if (page == null) {
                    gaps.addFirst(gap);
                    break;
                }
                page.between(start(gap), end).forEach(caches::apply);
                gaps.addFirst(new Gap(gap.heartbeat(), page.end(), gap.sinceNanos()));
            }
        }
        if (ageNanos(now) >= group.stalenessNanos()) {
            abandon();
        }
    }

    /** Returns how old a missing invalidation may be; 0 if none is missing. */
    long ageNanos(long now) {
        return gaps.isEmpty() ? 0 : now - gaps.getFirst().sinceNanos();
    }

    /** Returns up to which number nothing is missing, given the latest heartbeat. */
    long applied(Heartbeat latest) {
        return gaps.stream()
                .filter(gap -> gap.heartbeat().session() == latest.session())
                .mapToLong(this::start)
                .findFirst()
                .orElse(latest.sequence());
    }

    private void abandon() {
        caches.clear(
                ClearCause.MISSED_KEYS,
                member,
                cache -> gaps.stream().anyMatch(gap -> gap.heartbeat().omitsKeysOf(cache, start(gap))));
        gaps.clear();
    }
}
