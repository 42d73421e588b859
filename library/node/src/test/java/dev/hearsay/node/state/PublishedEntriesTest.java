package dev.hearsay.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PublishedEntriesTest {
    @Test
    void each_snapshot_keeps_what_there_was_when_it_was_published() {
        Random random = new Random(1);
        PublishedEntries entries = new PublishedEntries();
        NavigableMap<EntryId, Entry> model = new TreeMap<>();
        Map<Integer, Entry> slots = new HashMap<>();
        List<List<Entry>> expected = new ArrayList<>();
        List<NavigableMap<EntryId, Entry>> snapshots = new ArrayList<>();
        for (int step = 1; step <= 3_000; step++) {
            int slot = random.nextInt(800);
            EntryId id = EntryId.first(StateKind.MAP, "m", Bytes.of("k" + slot));
            if (model.containsKey(id) && random.nextInt(3) == 0) {
                entries.apply(new Event.StateChanged(model.remove(id), null, slot), model);
            } else {
                Entry entry = Entry.of(id, step, 1, 0, Bytes.EMPTY);
                entries.apply(new Event.StateChanged(model.put(id, entry), entry, slot), model);
            }
            slots.compute(slot, (key, before) -> model.get(id));
            if (step % 100 == 0) {
                entries.publish(new HashMap<>(slots)::get);
                snapshots.add(entries.published());
                expected.add(List.copyOf(model.values()));
            }
        }
        assertEquals(
                expected,
                snapshots.stream().map(each -> List.copyOf(each.values())).toList());
    }
}
