package dev.hearsay.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class SlotIndexTest {
    private static final int SLOTS = 32;

    @Property(tries = 100)
    void it_keeps_apart_slots_whose_tags_collide(@ForAll long seed) {
        Random random = new Random(seed);
        SlotIndex index = new SlotIndex();
        // Few tags, around the end of the array, where a search wraps.
        int[] tags = random.ints(SLOTS, -4, 4).toArray();
        Set<Integer> there = new HashSet<>();
        for (int step = 0; step < 200; step++) {
            int slot = random.nextInt(SLOTS);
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
