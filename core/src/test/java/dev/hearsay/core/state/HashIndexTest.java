package dev.hearsay.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.hearsay.core.Bytes;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class HashIndexTest {
    @Property(tries = 100)
    void it_finds_what_was_put_last_and_not_removed(@ForAll long seed) {
        Random random = new Random(seed);
        HashIndex index = new HashIndex(seed);
        Entry[] expected = new Entry[32];
        for (int step = 0; step < 500; step++) {
            int hash = random.nextInt(expected.length);
            if (random.nextInt(3) == 0) {
                expected[hash] = null;
                index.remove(hash);
            } else {
                expected[hash] = new Entry(
                        EntryId.first(StateKind.MAP, "m"), step, false, step, 1, 0, Bytes.EMPTY, Bytes.EMPTY, hash);
                index.put(expected[hash]);
            }
            for (int each = 0; each < expected.length; each++) {
                assertSame(expected[each], index.find(each));
                assertEquals(expected[each] != null, index.contains(each));
            }
        }
    }
}
