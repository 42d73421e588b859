package dev.hearsay.core.state;

import java.util.ArrayDeque;
import java.util.Deque;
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

    private final StateContext context;
    private final VersionOrder order;
    private final Deque<Entry> versions = new ArrayDeque<>(0);
    private int bytes;

    DisplacedVersions(StateContext context, VersionOrder order) {
        this.context = context;
        this.order = order;
    }

    /** Notes that another member's version has replaced {@code before}. */
    void onTaken(@Nullable Entry before, Entry entry) {
        if (before != null
                && (before.writer() == context.replica() || context.clock().steps() > 1)
                && StateKind.isData(entry.id().kind())
                && before.origin() != entry.origin()) {
            versions.add(before);
            bytes += before.bytes();
            while (bytes > MAX_BYTES) {
                bytes -= versions.remove().bytes();
            }
        }
    }

    /** Returns the version to merge when {@code arrived} meets the table's: itself, or a greater one that was displaced. */
    Entry greatest(Entry arrived, Entry known) {
        Entry greatest = arrived;
        if (!versions.isEmpty() && order.demotes(known, arrived)) {
            for (Entry version : versions) {
                if (version.id().equals(known.id()) && order.supersedes(version, greatest)) {
                    greatest = version;
                }
            }
        }
        return greatest;
    }
}
