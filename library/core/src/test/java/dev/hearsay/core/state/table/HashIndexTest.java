package dev.hearsay.core.state.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.SlotIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class HashIndexTest {
    private static final int SLOTS = 40;

    /** So few that they come back, to the same slot and to others. The first is 0, which an unused slot has too. */
    private static final int HASHES = 60;

    @Property(tries = 50)
    void it_finds_the_present_hashes_and_no_replaced_one(@ForAll long seed) {
        Random random = new Random(seed);
        HashIndex index = new HashIndex(seed);
        Map<Integer, Long> there = new TreeMap<>();
        for (int step = 0; step < 500; step++) {
            int slot = random.nextInt(SLOTS);
            long hash = random.nextInt(HASHES);
            if (!there.containsValue(hash)) {
                there.put(slot, hash);
                index.set(slot, hash);
            } else if (there.remove(slot) != null) {
                index.clear(slot);
            }
            for (long each = 0; each < HASHES; each++) {
                int found = index.slot(each);
                assertEquals(there.containsValue(each), found != SlotIndex.NONE);
                assertEquals(each, there.getOrDefault(found, each));
            }
            List<Long> visited = new ArrayList<>();
            index.forEach(visited::add);
            assertEquals(List.copyOf(there.values()), visited);
        }
    }
}
