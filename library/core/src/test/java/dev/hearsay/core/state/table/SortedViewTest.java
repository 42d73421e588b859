package dev.hearsay.core.state.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class SortedViewTest {
    /** Enough for a tree of three levels. */
    private static final int KEYS = 1_500;

    @Property(tries = 3)
    void it_and_its_ranges_read_like_a_tree_map_while_the_table_fills_and_empties(@ForAll long seed) {
        Random random = new Random(seed);
        StateTable table = new StateTable(seed, (_, _) -> {});
        NavigableMap<EntryId, Entry> model = new TreeMap<>();
        List<EntryId> ids = new ArrayList<>(IntStream.range(0, KEYS)
                .mapToObj(i -> new EntryId(StateKind.SET, "s" + i % 2, Bytes.of((byte) (i / 6)), i % 3 - 1))
                .toList());
        for (int pass = 0; pass < 6; pass++) {
            Collections.shuffle(ids, random);
            for (EntryId id : ids) {
                if (pass == 2 || pass == 5) {
                    table.remove(model.remove(id));
                } else {
                    // The first filling has no tombstones, so that both trees begin as one.
                    boolean deleted = pass > 0 && random.nextBoolean();
                    model.put(id, deleted ? Entry.tombstone(id, pass, 1) : Entry.of(id, pass, 1, 0, Bytes.EMPTY));
                    table.put(model.get(id));
                }
                if (random.nextInt(50) == 0 || model.isEmpty()) {
                    List<EntryId> bounds = List.of(id, ids.get(random.nextInt(KEYS)));
                    EntryId from = Collections.min(bounds);
                    EntryId to = Collections.max(bounds);
                    assertEquals(readings(model, from, to), readings(table.entries(), from, to));
                    NavigableMap<EntryId, Entry> undeleted = new TreeMap<>(model);
                    undeleted.values().removeIf(Entry::deleted);
                    assertEquals(
                            readings(undeleted, from, to),
                            readings(table.snapshot().undeleted(), from, to));
                }
            }
        }
    }

    private static List<List<Object>> readings(NavigableMap<EntryId, Entry> all, EntryId from, EntryId to) {
        return Stream.of(all, all.subMap(from, true, to, false), all.headMap(to, true), all.tailMap(from, false))
                .map(map -> Arrays.<Object>asList(
                        List.copyOf(map.entrySet()),
                        map.size(),
                        map.isEmpty(),
                        map.get(from),
                        map.containsKey(to),
                        map.firstEntry(),
                        map.lastEntry(),
                        map.lowerEntry(to),
                        map.floorEntry(to),
                        map.ceilingEntry(from),
                        map.higherEntry(from),
                        map.ceilingKey(to)))
                .toList();
    }
}
