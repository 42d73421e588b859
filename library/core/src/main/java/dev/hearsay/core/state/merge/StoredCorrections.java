package dev.hearsay.core.state.merge;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Fnv;
import dev.hearsay.core.Prng;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateKind;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads what releases up to 0.3 stored to change the order of versions. This release creates none of it, and
 * without it the order is exactly {@link Entry#supersedes}.
 *
 * <ul>
 *   <li>A <i>correction</i> of 0.3 lowers the rank of versions that were stamped by a clock that was ahead.
 *   <li>A <i>drop notice</i> asks the holder of such a version to drop it. It is ignored.
 *   <li>An <i>inferred tombstone</i> was made up by 0.1 and 0.2 for an old version that they do not know. It loses.
 * </ul>
 */
final class StoredCorrections {
    /** A correction's key has a hash of its subject, the wrong and the right stamp, and then origins with stamps. */
    private static final int HEAD_BYTES = 3 * Long.BYTES;

    private static final int ORIGIN_BYTES = 2 * Long.BYTES;

    /**
     * A decoded correction. All of it is in the key, so it also applies as a tombstone.
     *
     * @param wrong the stamp of the last version that was stamped too late
     * @param right the stamp that it should have had
     * @param origins the last wrong stamp of each {@linkplain Entry#origin origin} concerned
     */
    private record Correction(long wrong, long right, Map<Long, Long> origins) {
        static Correction of(Entry entry) {
            ByteBuffer key = ByteBuffer.wrap(entry.id().key().toArray()).position(Long.BYTES);
            Correction read = new Correction(key.getLong(), key.getLong(), new LinkedHashMap<>());
            while (key.hasRemaining()) {
                read.origins.put(key.getLong(), Math.min(read.wrong, key.getLong()));
            }
            return read;
        }

        boolean covers(Entry version) {
            return version.stamp() > right
                    && version.stamp() <= wrong
                    && version.issued() <= origins.getOrDefault(version.origin(), 0L);
        }
    }

    /** Orders versions whose corrected stamps are equal. */
    private enum Tie {
        CORRECTED,
        VALUE,
        /** The deletion of the very version that was restamped, which also deletes it under its new stamp. */
        CORRECTED_DELETION,
        DELETION
    }

    private record Rank(long height, long stamp, Tie tie) {
        static final Comparator<Rank> ORDER = Comparator.comparingLong(Rank::height)
                .thenComparingLong(Rank::stamp)
                .thenComparing(Rank::tie);
    }

    private final StateContext context;
    /** No correction covers a greater stamp, so later versions need no search. */
    private long reach;

    StoredCorrections(StateContext context) {
        this.context = context;
    }

    static boolean isValidCorrection(Entry entry) {
        int rest = entry.id().key().length() - HEAD_BYTES;
        return rest > 0 && rest % ORIGIN_BYTES == 0 && Correction.of(entry).wrong < Merging.MAX_STAMP;
    }

    static boolean isDropNotice(Entry entry) {
        return entry.deleted() && entry.writer() == 0;
    }

    /** Notes an entry that was put into the table. */
    void onPut(Entry entry) {
        if (entry.id().kind() == StateKind.CORRECTION) {
            reach = Math.max(reach, Correction.of(entry).wrong);
        }
    }

    /** Returns whether {@code version} replaces {@code held}, which has the same id. */
    boolean supersedes(Entry version, Entry held, long now) {
        if (isInferred(version, held, now)) {
            context.counters().count(Counter.STATE_FORGOTTEN);
            return false;
        }
        if (isInferred(held, version, now)) {
            return true;
        }
        if (Math.min(version.stamp(), held.stamp()) > reach) {
            return version.supersedes(held);
        }
        int order = Rank.ORDER.compare(rank(version), rank(held));
        return order == 0 ? version.winsTie(held) : order > 0;
    }

    /** Returns the floor that puts a new version out of the reach of its entry's corrections; 0 if there are none. */
    long floorFor(Entry version) {
        long floor = 0;
        for (Entry correction : corrections(version)) {
            floor = Math.max(floor, Correction.of(correction).wrong + 1);
        }
        return floor;
    }

    /** Returns a view of the corrections of that version's entry. It may be empty if the version is later than all. */
    Collection<Entry> corrections(Entry version) {
        return version.stamp() > reach
                ? List.of()
                : context.table()
                        .entries()
                        .subMap(bound(version.id(), 0), bound(version.id(), -1))
                        .values();
    }

    /** A young version with such a tombstone has met a concurrent deletion, which wins here as it does in 0.2. */
    private boolean isInferred(Entry tombstone, Entry version, long now) {
        return tombstone.deleted()
                && !version.deleted()
                && tombstone.time() == tombstone.stamp()
                && tombstone.stamp() == version.stamp()
                && tombstone.floor() == 0
                && HybridClock.millis(version.stamp())
                        < context.clock().wallMillis(now) - context.config().graceNanos() / 1_000_000;
    }

    private Rank rank(Entry version) {
        Rank least = new Rank(0, version.stamp(), version.deleted() ? Tie.DELETION : Tie.VALUE);
        long ceiling = Long.MAX_VALUE;
        for (Entry entry : corrections(version)) {
            Correction correction = Correction.of(entry);
            boolean deletesLast = version.deleted() && version.issued() == correction.wrong;
            Rank corrected = new Rank(0, correction.right, deletesLast ? Tie.CORRECTED_DELETION : Tie.CORRECTED);
            if (correction.covers(version) && Rank.ORDER.compare(corrected, least) < 0) {
                least = corrected;
            }
            // A correction of the version, or of a possible successor, lowers the floor too.
            if (version.floor() <= correction.wrong
                    && (version.stamp() < correction.right || correction.covers(version))) {
                ceiling = Math.min(ceiling, correction.right);
            }
        }
        return new Rank(Math.min(ceiling, Math.max(version.floor(), least.stamp)), least.stamp, least.tie);
    }

    private static EntryId bound(EntryId subject, long wrong) {
        long hash = Fnv.bytes(Fnv.octet(Fnv.START, subject.kind()), subject.key());
        ByteBuffer key = ByteBuffer.allocate(HEAD_BYTES);
        key.putLong(Prng.mix(Fnv.number(hash, subject.owner(), Long.BYTES))).putLong(wrong);
        return EntryId.first(StateKind.CORRECTION, subject.collection(), Bytes.adopt(key.array()));
    }
}
