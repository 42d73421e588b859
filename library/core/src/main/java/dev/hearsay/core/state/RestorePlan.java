package dev.hearsay.core.state;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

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
 * @param inexact counters that may lack counts or have some twice afterwards, because they were cleared
 */
public record RestorePlan(List<Entry> written, List<Entry> ended, Set<String> inexact) {
    /** By default a tombstone stays at least so long. Clocks differ by less. */
    private static final long TOMBSTONE_MILLIS = 3_600_000;

    /** Compares part of a backup with the state at that time, in milliseconds since 1970. */
    public static RestorePlan of(NavigableMap<EntryId, Entry> state, Write.Restore restore, long wallMillis) {
        List<Entry> written = new ArrayList<>();
        Set<EntryId> restored = new LinkedHashSet<>();
        Set<String> registers = new LinkedHashSet<>();
        Set<String> inexact = new LinkedHashSet<>();
        for (Entry saved : restore.entries()) {
            if (saved.holds(wallMillis)) {
                if (needed(saved, state, restore, wallMillis)) {
                    written.add(saved);
                }
                if (saved.id().kind() == StateKind.COUNTER && !isExact(state.get(saved.id()), saved, restore)) {
                    inexact.add(saved.id().collection());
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
        return new RestorePlan(written, ended, inexact);
    }

    private static boolean needed(
            Entry saved, NavigableMap<EntryId, Entry> state, Write.Restore restore, long wallMillis) {
        EntryId id = saved.id();
        if (!restore.overwrite() && id.kind() != StateKind.COUNTER) {
            return Views.key(state, id.kind(), id.collection(), id.key()).stream()
                    .noneMatch(entry -> entry.holds(wallMillis));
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

    /**
     * Returns a counter's share with the counts of a backup. A clear is undone only if it is known to be later than the backup.
     *
     * @param known the version that has the share
     */
    public static Share restored(Share share, Entry known, Entry saved, Write.Restore restore) {
        PnCount count = PnCount.of(saved.value());
        boolean clearedSince = isLater(known, restore) && count.isAheadOf(share.count());
        return (clearedSince ? share.unclear(count) : share).catchUp(count);
    }

    /**
     * A backup has only a share's count, and a share does not say when it was cleared. A count falls only by a clear, so a later
     * version with less shows one. A later version with as much or more may have been cleared before the backup or after it.
     */
    private static boolean isExact(@Nullable Entry known, Entry saved, Write.Restore restore) {
        Share share = known == null ? null : Share.of(known);
        if (known == null || share == null) {
            return true;
        }
        PnCount count = PnCount.of(saved.value());
        if (share.cleared().equals(PnCount.NOTHING)) {
            // A process begins its share again when it has forgotten the tombstone of a clear.
            return share.round() != 0 || HybridClock.millis(share.series()) - restore.takenMillis() < TOMBSTONE_MILLIS;
        }
        if (isLater(known, restore)) {
            return count.isAheadOf(share.count()) || share.unclear(count).equals(share);
        }
        // The backup has seen this version, unless its exporter was behind. A tombstone gets the backup's count anyway.
        return known.deleted()
                || count.equals(share.count())
                || count.equals(share.count().minus(share.restored()));
    }

    private static boolean isLater(Entry version, Write.Restore restore) {
        return HybridClock.millis(version.time()) >= restore.takenMillis();
    }
}
