package dev.hearsay.core.state;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last versions that lost to another member's: this process's own, and all once its wall clock has been set.
 *
 * <p>A's clock is ahead when it writes a key. B deletes the key later, then its clock jumps ahead too, and it takes
 * A's version. Once A corrects that, B's deletion is the greatest version again, and no table may have it any more.
 */
final class DisplacedVersions {
    /** A guess: about a thousand small entries. Their version vectors take up to 480 bytes each on top. */
    private static final int MAX_BYTES = 256 << 10;

    /** A version whose stamp is this close to the wall clock on arrival has just been written. A guess. */
    private static final long FRESH_MILLIS = 1000;

    /**
     * A version that has lost.
     *
     * @param by the origin of the version that replaced it
     * @param byFresh that version's stamp if it had just been written; otherwise {@link Long#MAX_VALUE}
     * @param at when that happened, on the monotonic clock
     * @param past what this node had seen then
     */
    record Displaced(Entry version, long by, long byFresh, long at, CausalPast.Snapshot past) {}

    private final StateContext context;
    private final VersionOrder order;
    private final FutureStamps future;
    private final CausalPast past;
    private final Deque<Displaced> versions = new ArrayDeque<>(0);

    /** Hashes of the versions that a new write has overtaken. They never return, however the clock is set. */
    private final Set<Long> overtaken = new TreeSet<>();

    private int bytes;

    DisplacedVersions(StateContext context, VersionOrder order, FutureStamps future, CausalPast past) {
        this.context = context;
        this.order = order;
        this.future = future;
        this.past = past;
    }

    /** Notes that another member's version has replaced {@code before}. */
    void onTaken(@Nullable Entry before, Entry entry, long now) {
        if (before != null
                && (before.writer() == context.replica() || context.clock().steps() > 1)
                && StateKind.isData(entry.id().kind())
                && before.origin() != entry.origin()) {
            long age = context.clock().wallMillis(now) - HybridClock.millis(entry.stamp());
            long fresh = Math.abs(age) <= FRESH_MILLIS ? entry.stamp() : Long.MAX_VALUE;
            versions.add(new Displaced(before, entry.origin(), fresh, now, past.snapshot()));
            bytes += before.bytes();
            while (bytes > MAX_BYTES) {
                Entry oldest = versions.remove().version;
                bytes -= oldest.bytes();
                overtaken.remove(oldest.hash());
            }
        }
    }

    /**
     * Returns the version to merge when {@code arrived} meets the table's: itself, or a greater one that was displaced. Returns
     * null while a displaced version can neither return nor be corrected, because its origin has not ended. Versions that
     * {@code arrived} overtakes are marked, and never return.
     */
    @Nullable Entry resolve(Entry arrived, Entry known, long now) {
        if (versions.isEmpty() || !order.demotes(known, arrived)) {
            return arrived;
        }
        Entry greatest = arrived;
        for (Displaced each : versions) {
            Entry version = each.version;
            if (!version.id().equals(known.id()) || !order.supersedes(version, greatest)) {
                continue;
            }
            boolean ahead = isAhead(version, now);
            if (((ahead || lostBeforeSetBack(each)) && isOvertaken(each, arrived, now))
                    || lostToPredecessor(each, arrived)) {
                overtaken.add(version.hash());
            }
            if (!overtaken.contains(version.hash()) && (!ahead || lostToCorrected(each))) {
                greatest = version;
            } else if (ahead && version.origin() == context.origin()) {
                return null;
            }
        }
        return greatest;
    }

    /** A version that is ahead itself returns only if it lost to the corrected origin. */
    private boolean lostToCorrected(Displaced displaced) {
        return order.corrections(displaced.version).stream()
                .map(VersionOrder::read)
                .anyMatch(each -> each.endsWith(displaced.by));
    }

    /**
     * Returns whether a version lost to a fresh write that a correction dates before {@code arrived}. It is older than both,
     * although the correction's writer may never have seen it.
     */
    private boolean lostToPredecessor(Displaced displaced, Entry arrived) {
        return arrived.floor() >= displaced.version.floor()
                && displaced.version.stamp() > arrived.stamp() + HybridClock.at(FRESH_MILLIS)
                && order.corrections(displaced.version).stream()
                        .map(VersionOrder::read)
                        .anyMatch(each -> each.right() <= arrived.stamp()
                                && displaced.byFresh <= each.origins().getOrDefault(displaced.by, 0L));
    }

    private boolean isOvertaken(Displaced displaced, Entry arrived, long now) {
        return arrived.floor() >= displaced.version.floor()
                && future.isAfterSetBack(arrived, displaced.past.origins(), now);
    }

    private boolean lostBeforeSetBack(Displaced displaced) {
        return context.clock().setBackMillis() > 0
                && displaced.at < context.clock().setBackAt();
    }

    /** Returns the displaced versions of an entry that are ahead or overtaken. */
    List<Displaced> outdated(EntryId id, long now) {
        return versions.stream()
                .filter(each -> each.version.id().equals(id)
                        && (isAhead(each.version, now) || overtaken.contains(each.version.hash())))
                .toList();
    }

    private boolean isAhead(Entry version, long now) {
        return future.isAhead(version, now)
                || order.corrections(version).stream()
                        .max(Comparator.comparingLong(Entry::stamp))
                        .filter(last -> future.isAheadOf(last, version, now))
                        .isPresent();
    }
}
