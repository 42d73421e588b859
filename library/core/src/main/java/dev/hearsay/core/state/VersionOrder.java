package dev.hearsay.core.state;

import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * Orders the versions of an entry by {@link Entry#supersedes}, after applying the {@linkplain Correction corrections}
 * in the table. The order is total, and the same at all members that have the same corrections.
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
        int order = Math.max(version.stamp(), other.stamp()) > reach
                ? 0
                : rank(version).compareTo(rank(other));
        return order == 0 ? version.supersedes(other) : order > 0;
    }

    /** Returns whether {@code version} loses to {@code other} only because of a correction. */
    boolean demotes(Entry version, Entry other) {
        return version.stamp() <= reach && version.supersedes(other) && !supersedes(version, other);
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
