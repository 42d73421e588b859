package dev.hearsay.core.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;

/**
 * Works out which entries a {@link Write.Restore} changes.
 *
 * <p>Merging a backup's entries would restore nothing that was deleted since, because the tombstone is the later
 * version. So they are written again with new stamps. They keep their ids, and with them their owners: if process A had
 * counted 5, the restore writes A's 5 and does not add 5 to its own count. It can therefore run twice, or on two
 * members at once.
 *
 * @param written entries of the backup, to be written again
 * @param ended entries of the state, to be deleted: values that a restored register did not have
 */
public record RestorePlan(List<Entry> written, List<Entry> ended) {
    /** Compares part of a backup with the state at that time, in milliseconds since 1970. */
    public static RestorePlan of(NavigableMap<EntryId, Entry> state, Write.Restore restore, long wallMillis) {
        List<Entry> written = new ArrayList<>();
        Set<EntryId> restored = new LinkedHashSet<>();
        Set<String> registers = new LinkedHashSet<>();
        for (Entry saved : restore.entries()) {
            if (saved.holds(wallMillis)) {
                if (needed(saved, state, restore, wallMillis)) {
                    written.add(saved);
                }
                if (restore.overwrite() && saved.id().kind() == StateKind.REGISTER) {
                    restored.add(saved.id());
                    registers.add(saved.id().collection());
                }
            }
        }
        List<Entry> ended = new ArrayList<>();
        for (String register : registers) {
            for (Entry known : Views.collection(state, StateKind.REGISTER, register)) {
                if (known.holds(wallMillis) && !restored.contains(known.id())) {
                    ended.add(known);
                }
            }
        }
        return new RestorePlan(written, ended);
    }

    private static boolean needed(
            Entry saved, NavigableMap<EntryId, Entry> state, Write.Restore restore, long wallMillis) {
        EntryId id = saved.id();
        if (!restore.overwrite() && id.kind() != StateKind.COUNTER) {
            return noneHolds(Views.key(state, id.kind(), id.collection(), id.key()), wallMillis);
        }
        Entry known = state.get(id);
        if (known == null || !known.holds(wallMillis)) {
            return true;
        }
        if (id.kind() == StateKind.COUNTER) {
            Share share = Share.of(known);
            return share == null
                    ? PnCount.of(saved.value()).isAheadOf(PnCount.of(known.value()))
                    : !share.equals(restored(share, known, saved, restore));
        }
        return known.expires() != saved.expires() || !known.value().equals(saved.value());
    }

    private static boolean noneHolds(Collection<Entry> entries, long wallMillis) {
        for (Entry entry : entries) {
            if (entry.holds(wallMillis)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns a counter's share with the counts of a backup, which has only the share's count. If the backup has more, either
     * this member is behind, or a clear has come since. Their times tell which.
     *
     * @param known the version that has the share
     */
    public static Share restored(Share share, Entry known, Entry saved, Write.Restore restore) {
        PnCount count = PnCount.of(saved.value());
        // Nothing is added to an inherited share after its clear, so any later backup has the same count.
        boolean differsFromRest = known.writer() != known.id().owner()
                && share.restored().equals(PnCount.NOTHING)
                && !count.equals(share.count());
        boolean clearedSince = HybridClock.millis(known.time()) >= restore.takenMillis()
                && (differsFromRest || count.isAheadOf(share.count()));
        return (clearedSince ? share.unclear(count) : share).catchUp(count);
    }
}
