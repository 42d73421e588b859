package dev.hearsay.core.state;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last versions that lost to another member's: this process's own, and all once its wall clock has been set.
 *
 * <p>A's clock is ahead when it writes a key. B deletes the key later, then its clock jumps ahead too, and it takes
 * A's version. Once A corrects that, B's deletion is the greatest version again, and no table may have it any more.
 */
final class DisplacedVersions {
    /** A guess: about a thousand small entries. */
    private static final int MAX_BYTES = 256 << 10;

    /** @param by the origin of the version that replaced it */
    private record Displaced(Entry version, long by) {}

    private final StateContext context;
    private final VersionOrder order;
    private final FutureStamps future;
    private final Deque<Displaced> versions = new ArrayDeque<>(0);
    private int bytes;

    DisplacedVersions(StateContext context, VersionOrder order, FutureStamps future) {
        this.context = context;
        this.order = order;
        this.future = future;
    }

    /** Notes that another member's version has replaced {@code before}. */
    void onTaken(@Nullable Entry before, Entry entry) {
        if (before != null
                && (before.writer() == context.replica() || context.clock().steps() > 1)
                && StateKind.isData(entry.id().kind())
                && before.origin() != entry.origin()) {
            versions.add(new Displaced(before, entry.origin()));
            bytes += before.bytes();
            while (bytes > MAX_BYTES) {
                bytes -= versions.remove().version.bytes();
            }
        }
    }

    /** Returns the version to merge when {@code arrived} meets the table's: itself, or a greater one that was displaced. */
    Entry greatest(Entry arrived, Entry known, long now) {
        Entry greatest = arrived;
        if (!versions.isEmpty() && order.demotes(known, arrived)) {
            for (Displaced each : versions) {
                Entry version = each.version;
                if (version.id().equals(known.id())
                        && order.supersedes(version, greatest)
                        && mayReturn(each, arrived, known, now)) {
                    greatest = version;
                }
            }
        }
        return greatest;
    }

    /** A version that is ahead itself returns only if it lost to the corrected origin, and no new write overtakes it. */
    private boolean mayReturn(Displaced displaced, Entry arrived, Entry known, long now) {
        return !future.isAhead(displaced.version, now)
                || (order.corrections(known).stream()
                                .map(VersionOrder::read)
                                .anyMatch(each -> each.endsWith(displaced.by) && !isEarlier(displaced.version, each))
                        && !future.yields(displaced.version, arrived, now));
    }

    /**
     * Returns whether an own version would also have lost with right clocks, as when both were set back together. It is
     * corrected instead, which is possible once its origin has ended.
     */
    private boolean isEarlier(Entry version, Correction correction) {
        return version.writer() == context.replica()
                && version.origin() != context.origin()
                && HybridClock.millis(version.stamp()) - context.clock().setBackMillis()
                        <= HybridClock.millis(correction.right());
    }

    /** Returns the displaced versions of an entry that are ahead of the clock. */
    List<Entry> ahead(EntryId id, long now) {
        return versions.stream()
                .map(Displaced::version)
                .filter(version -> version.id().equals(id) && future.isAhead(version, now))
                .toList();
    }
}
