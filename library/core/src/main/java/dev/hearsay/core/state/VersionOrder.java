package dev.hearsay.core.state;

import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * Orders the versions of an entry by {@link Entry#supersedes}, after applying the {@linkplain Correction corrections}
 * in the table and the versions' {@linkplain Entry#floor floors}. The order is total, and the same at all members that have the same corrections.
 */
final class VersionOrder {
    /** Orders versions whose corrected stamps are equal. */
    private enum Tie {
        /** A version with a wrong stamp. */
        CORRECTED,
        VALUE,
        /** The deletion of the very version that was restamped, which also deletes it under its new stamp. */
        CORRECTED_DELETION,
        DELETION
    }

    private record Rank(long stamp, Tie tie) implements Comparable<Rank> {
        @Override
        public int compareTo(Rank other) {
            return stamp == other.stamp ? tie.compareTo(other.tie) : Long.compare(stamp, other.stamp);
        }
    }

    private final StateTable table;

    /** No correction covers a greater stamp, so later versions need no search. */
    private long reach;

    private long floorLimit = Long.MAX_VALUE;

    VersionOrder(StateTable table) {
        this.table = table;
    }

    /** Notes an entry that was put into the table. */
    void onPut(Entry entry) {
        if (entry.id().kind() == StateKind.CORRECTION) {
            reach = Math.max(reach, read(entry).wrong());
        }
    }

    /** Returns whether {@code version} replaces {@code other}, which has the same id. */
    boolean supersedes(Entry version, Entry other) {
        int order = version.floor() == 0 && other.floor() == 0 ? 0 : Long.compare(height(version), height(other));
        if (order == 0 && Math.max(version.stamp(), other.stamp()) <= reach) {
            order = rank(version).compareTo(rank(other));
        }
        return order == 0 ? version.supersedes(other) : order > 0;
    }

    /** Returns whether {@code version} loses to {@code other} only because of a correction or a floor. */
    boolean demotes(Entry version, Entry other) {
        return (version.stamp() <= reach || other.floor() != 0)
                && version.supersedes(other)
                && !supersedes(version, other);
    }

    /** Ignores floors above that stamp, until the next call. */
    void limitFloors(long stamp) {
        floorLimit = stamp;
    }

    /** Returns the floor, or else the corrected stamp. A correction of the version, or of a possible successor, lowers the floor too. */
    private long height(Entry version) {
        long floor = version.floor() > floorLimit ? 0 : version.floor();
        long height = Math.max(floor, rank(version).stamp);
        for (Entry entry : corrections(version)) {
            Correction correction = read(entry);
            if (floor <= correction.wrong() && (version.stamp() < correction.right() || correction.covers(version))) {
                height = Math.min(height, correction.right());
            }
        }
        return height;
    }

    private Rank rank(Entry version) {
        Rank least = new Rank(version.stamp(), version.deleted() ? Tie.DELETION : Tie.VALUE);
        for (Entry entry : corrections(version)) {
            Correction correction = read(entry);
            boolean deletesLast = version.deleted() && version.issued() == correction.wrong();
            Rank corrected = new Rank(correction.right(), deletesLast ? Tie.CORRECTED_DELETION : Tie.CORRECTED);
            if (correction.covers(version) && corrected.compareTo(least) < 0) {
                least = corrected;
            }
        }
        return least;
    }

    /** Returns a view of the corrections of that version's entry. It may be empty if the version is later than all. */
    Collection<Entry> corrections(Entry version) {
        return version.stamp() > reach
                ? List.of()
                : table.entries()
                        .subMap(Correction.first(version.id()), true, Correction.behind(version.id()), false)
                        .values();
    }

    /** Decodes a correction of the table, which admits no malformed one. */
    static Correction read(Entry entry) {
        return Objects.requireNonNull(Correction.of(entry.id()));
    }
}
