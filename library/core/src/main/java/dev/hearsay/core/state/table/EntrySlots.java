package dev.hearsay.core.state.table;

import dev.hearsay.core.SlotIndex;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Entries in numbered slots, with an index for look-ups and trees for ranges. Snapshots share their memory with the
 * original, so the node and its readers need only one copy of each structure.
 *
 * <p>One thread changes it. Any thread may read a snapshot that was handed over safely.
 */
final class EntrySlots {
    private final long seed;
    private final PersistentArray<Entry> slots;
    private final IdIndex index;
    private IdTree sorted;

    /** The ids that are not tombstones. It is the same tree until the first deletion. */
    private IdTree undeleted;

    EntrySlots(long seed) {
        this(seed, new PersistentArray<>(), new IdIndex(), IdTree.EMPTY, IdTree.EMPTY);
    }

    private EntrySlots(long seed, PersistentArray<Entry> slots, IdIndex index, IdTree sorted, IdTree undeleted) {
        this.seed = seed;
        this.slots = slots;
        this.index = index;
        this.sorted = sorted;
        this.undeleted = undeleted;
    }

    /** Returns the entries as they are. Later changes do not show in it. */
    EntrySlots snapshot() {
        return new EntrySlots(seed, slots.snapshot(), index.snapshot(), sorted, undeleted);
    }

    /** Returns the slot of an id, or {@link SlotIndex#NONE}. */
    int slot(EntryId id) {
        int hash = id.hash(seed);
        int[] bucket = index.bucket(hash);
        for (int i = 0; i < bucket.length; i += 2) {
            if (bucket[i] == hash && at(bucket[i + 1]).id().equals(id)) {
                return bucket[i + 1];
            }
        }
        return SlotIndex.NONE;
    }

    /** Returns the entry of a slot that is in use. */
    Entry at(int slot) {
        return Objects.requireNonNull(slots.get(slot));
    }

    /** Returns the entry of a slot that was given out; null if it is free. */
    @Nullable Entry find(int slot) {
        return slots.get(slot);
    }

    /** Returns the versions that these entries are likely to replace, for {@link StateTable#prefetch}. */
    List<Entry> likelyReplaced(List<StateFrame.Pushed> news) {
        int[] hashes = new int[news.size()];
        for (int i = 0; i < hashes.length; i++) {
            hashes[i] = news.get(i).entry().id().hash(seed);
        }
        int[][] buckets = new int[hashes.length][];
        for (int i = 0; i < hashes.length; i++) {
            buckets[i] = index.bucket(hashes[i]);
        }
        int[] found = new int[hashes.length];
        int count = 0;
        for (int i = 0; i < hashes.length; i++) {
            for (int pair = 0; pair < buckets[i].length; pair += 2) {
                if (buckets[i][pair] == hashes[i]) {
                    found[count++] = buckets[i][pair + 1];
                    break;
                }
            }
        }
        List<Entry> versions = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            versions.add(at(found[i]));
        }
        return versions;
    }

    /** Puts an entry with a new id into a free slot. */
    void add(int slot, Entry entry) {
        slots.set(slot, entry);
        index.add(entry.id().hash(seed), slot);
        boolean shared = undeleted == sorted;
        sorted = sorted.plus(entry.id());
        if (!entry.deleted()) {
            undeleted = shared ? sorted : undeleted.plus(entry.id());
        }
    }

    /** Puts a version into the slot of its id. */
    void replace(int slot, Entry entry) {
        if (at(slot).deleted() != entry.deleted()) {
            undeleted = entry.deleted() ? undeleted.minus(entry.id()) : undeleted.plus(entry.id());
        }
        slots.set(slot, entry);
    }

    /** Frees a slot that is in use. */
    void remove(int slot) {
        Entry entry = at(slot);
        slots.set(slot, null);
        index.remove(entry.id().hash(seed), slot);
        boolean shared = undeleted == sorted;
        sorted = sorted.minus(entry.id());
        if (!entry.deleted()) {
            undeleted = shared ? sorted : undeleted.minus(entry.id());
        }
    }

    IdTree sorted(boolean withTombstones) {
        return withTombstones ? sorted : undeleted;
    }

    int size() {
        return index.size();
    }
}
