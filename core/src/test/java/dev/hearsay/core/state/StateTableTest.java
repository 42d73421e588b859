package dev.hearsay.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.SlotIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class StateTableTest {
    private static final int KEYS = 32;

    @Property(tries = 100)
    void it_finds_what_was_put_last_and_not_removed_in_a_slot_of_its_own(@ForAll long seed) {
        Random random = new Random(seed);
        StateTable table = new StateTable(seed);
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
                assertTrue(change.slot() < KEYS, "slots are used again");
            }
            assertEquals(expected.size(), Set.copyOf(slots.values()).size());
            assertEquals(
                    List.copyOf(expected.values()), List.copyOf(table.entries().values()));
            for (Entry each : all) {
                assertSame(expected.get(each.id()), table.find(each.id()));
                assertSame(each.equals(expected.get(each.id())) ? each : null, table.find(each.hash()));
                assertEquals(each.equals(expected.get(each.id())), table.contains(each.hash()));
            }
        }
    }

    @Property(tries = 10)
    void a_large_table_knows_only_the_last_version_of_each_id_whatever_it_prefetches(@ForAll long seed) {
        Random random = new Random(seed);
        StateTable table = new StateTable(seed);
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

    @Property(tries = 100)
    void its_index_keeps_apart_slots_whose_tags_collide(@ForAll long seed) {
        Random random = new Random(seed);
        SlotIndex index = new SlotIndex();
        // Few tags, around the end of the array, where a search wraps.
        int[] tags = random.ints(KEYS, -4, 4).toArray();
        Set<Integer> there = new HashSet<>();
        for (int step = 0; step < 200; step++) {
            int slot = random.nextInt(KEYS);
            if (there.add(slot)) {
                index.add(tags[slot], slot);
            } else {
                there.remove(slot);
                index.remove(tags[slot], slot);
            }
            Set<Integer> found = new HashSet<>();
            for (int tag = -4; tag < 4; tag++) {
                for (int cell = index.first(tag); cell != SlotIndex.NONE; cell = index.next(cell)) {
                    assertEquals(tags[index.slot(cell)], tag);
                    assertTrue(found.add(index.slot(cell)));
                }
            }
            assertEquals(there, found);
        }
    }
}
