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
                if (needed(saved, state, restore.overwrite(), wallMillis)) {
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

    private static boolean needed(Entry saved, NavigableMap<EntryId, Entry> state, boolean overwrite, long wallMillis) {
        EntryId id = saved.id();
        if (!overwrite && id.kind() != StateKind.COUNTER) {
            return noneHolds(Views.key(state, id.kind(), id.collection(), id.key()), wallMillis);
        }
        Entry known = state.get(id);
        if (known == null || !known.holds(wallMillis)) {
            return true;
        }
        if (id.kind() == StateKind.COUNTER) {
            return Long.compareUnsigned(progress(saved), progress(known)) > 0;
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

    /** Returns a number that grows with each of the owner's counts, and so tells which of two versions is later. */
    private static long progress(Entry share) {
        PnCount count = PnCount.of(share.value());
        return count.added() + count.taken();
    }
}
