package dev.hearsay.core.state.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.StateKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class StateTableTest {
    private static final int KEYS = 32;

    @Property(tries = 100)
    void it_finds_what_was_put_last_and_not_removed_in_a_slot_of_its_own(@ForAll long seed) {
        Random random = new Random(seed);
        StateTable table = new StateTable(seed, (_, _) -> {});
        NavigableMap<EntryId, Entry> expected = new TreeMap<>();
        Map<EntryId, Integer> slots = new HashMap<>();
        List<Entry> all = new ArrayList<>();
        for (int step = 1; step <= 200; step++) {
            EntryId id = EntryId.first(StateKind.MAP, "m", Bytes.of("k" + random.nextInt(KEYS)));
            Entry before = expected.get(id);
            if (before != null && random.nextInt(3) == 0) {
                expected.remove(id);
                assertEquals(new Event.StateChanged(before, null, slots.remove(id)), table.remove(before));
            } else {
                Entry entry = Entry.of(id, step, 1, 0, Bytes.EMPTY);
                all.add(entry);
                expected.put(id, entry);
                Event.StateChanged change = table.put(entry);
                slots.putIfAbsent(id, change.slot());
                assertEquals(new Event.StateChanged(before, entry, slots.get(id)), change);
                assertTrue(table.keptSince(step));
                assertTrue(change.slot() < KEYS, "slots are used again");
            }
            assertEquals(expected.size(), Set.copyOf(slots.values()).size());
            assertEquals(
                    List.copyOf(expected.values()), List.copyOf(table.entries().values()));
            for (Entry each : all) {
                assertSame(expected.get(each.id()), table.find(each.id()));
                assertSame(each.equals(expected.get(each.id())) ? each : null, table.find(each.hash()));
                assertEquals(each.equals(expected.get(each.id())), table.contains(each.hash()));
                assertTrue(table.contains(each.hash()) || !table.keptSince(each.stamp()));
            }
        }
    }

    @Property(tries = 10)
    void a_large_table_knows_only_the_last_version_of_each_id_whatever_it_prefetches(@ForAll long seed) {
        Random random = new Random(seed);
        StateTable table = new StateTable(seed, (_, _) -> {});
        Map<EntryId, Entry> expected = new HashMap<>();
        List<StateFrame.Pushed> all = new ArrayList<>();
        for (int step = 1; step <= 3_000; step++) {
            EntryId id = EntryId.first(StateKind.MAP, "m", Bytes.of("k" + random.nextInt(1_000)));
            Entry entry = Entry.of(id, step, 1, 0, Bytes.EMPTY);
            all.add(new StateFrame.Pushed(entry, 0));
            table.prefetch(all.subList(Math.max(0, step - 10), step));
            if (expected.containsKey(id) && random.nextInt(3) == 0) {
                table.remove(expected.remove(id));
            } else {
                assertSame(expected.put(id, entry), table.put(entry).before());
            }
        }
        for (StateFrame.Pushed each : all) {
            Entry entry = each.entry();
            assertEquals(entry.equals(expected.get(entry.id())), table.contains(entry.hash()));
        }
    }

    @Property(tries = 50)
    void it_knows_the_earliest_end_whatever_is_replaced_or_removed(@ForAll long seed) {
        Random random = new Random(seed);
        StateTable table = new StateTable(seed, (_, _) -> {});
        for (int step = 1; step <= 300; step++) {
            EntryId id = EntryId.first(StateKind.MAP, "m", Bytes.of("k" + random.nextInt(KEYS)));
            Entry entry = Entry.of(id, step, 1, random.nextLong(3) * random.nextInt(50), Bytes.EMPTY);
            table.put(random.nextInt(3) == 0 ? entry.deletedAt(HybridClock.at(random.nextInt(100)), 1) : entry);
            Entry first = table.firstEnding();
            if (first != null && random.nextInt(4) == 0) {
                table.remove(first);
            }
            Entry expiring = table.firstExpiring();
            assertEquals(earliest(table, each -> true), table.firstEndStamp());
            assertEquals(
                    earliest(table, each -> !each.deleted()), expiring == null ? Long.MAX_VALUE : expiring.endStamp());
        }
    }

    private static long earliest(StateTable table, Predicate<Entry> among) {
        return table.entries().values().stream()
                .filter(among)
                .mapToLong(Entry::endStamp)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    @Property(tries = 3)
    void each_snapshot_keeps_what_there_was_when_it_was_taken(@ForAll long seed) {
        Random random = new Random(seed);
        StateTable table = new StateTable(seed, (_, _) -> {});
        Map<EntryId, Entry> model = new TreeMap<>();
        List<Map<EntryId, Entry>> expected = new ArrayList<>();
        List<Map<EntryId, Entry>> snapshots = new ArrayList<>();
        for (int step = 1; step <= 30_000; step++) {
            // Enough keys for an array of four levels.
            EntryId id = EntryId.first(StateKind.MAP, "m" + step % 2, Bytes.of("k" + random.nextInt(4_000)));
            Entry entry = Entry.of(id, step, 1, 0, Bytes.EMPTY);
            if (table.find(id) != null && random.nextInt(3) == 0) {
                table.remove(model.remove(id));
            } else {
                table.put(entry);
                model.put(id, entry);
            }
            if (step % 1_000 == 0) {
                snapshots.add(table.snapshot());
                expected.add(new TreeMap<>(model));
            }
        }
        for (int i = 0; i < snapshots.size(); i++) {
            Map<EntryId, Entry> snapshot = snapshots.get(i);
            assertEquals(expected.get(i), snapshot);
            assertEquals(List.copyOf(expected.get(i).values()), List.copyOf(snapshot.values()));
        }
    }

    @Test
    void ids_with_the_same_hash_stay_apart() {
        Map<Integer, EntryId> byHash = new HashMap<>();
        for (int i = 0; ; i++) {
            EntryId id = EntryId.first(StateKind.MAP, "m", Bytes.of("k" + i));
            EntryId twin = byHash.put(id.hash(1), id);
            if (twin != null) {
                StateTable table = new StateTable(1, (_, _) -> {});
                Entry first = Entry.of(twin, 1, 1, 0, Bytes.EMPTY);
                Entry second = Entry.of(id, 1, 1, 0, Bytes.EMPTY);
                table.put(first);
                assertNull(table.put(second).before());
                table.remove(first);
                assertNull(table.entries().get(twin));
                assertSame(second, table.entries().get(id));
                return;
            }
        }
    }
}
