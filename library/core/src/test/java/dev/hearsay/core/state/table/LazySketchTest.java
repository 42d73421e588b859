package dev.hearsay.core.state.table;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.Sketch;
import dev.hearsay.core.state.StateKind;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class LazySketchTest {
    private final StateTable table = new StateTable(1, (_, _) -> {});
    private long stamp;

    @Property(tries = 100)
    void a_table_has_the_cells_of_its_entries_however_rarely_it_is_asked(@ForAll long seed) {
        Random random = new Random(seed);
        for (int look = 0; look < 10; look++) {
            for (int changes = random.nextInt(1 << random.nextInt(8)); changes > 0; changes--) {
                Entry entry = put(random.nextInt(40));
                if (random.nextInt(4) == 0) {
                    table.remove(entry);
                }
            }
            assertCells(1 + random.nextInt(3 * StateTable.KEPT_CELLS));
        }
    }

    @Example
    void so_has_a_large_one_with_more_changes_than_may_wait() {
        for (int pass = 0; pass < 2; pass++) {
            for (int key = 0; key < 2 * LazySketch.MAX_WAITING + 1; key++) {
                put(key);
            }
            assertCells(StateTable.KEPT_CELLS);
        }
    }

    @Example
    void a_large_table_has_all_cells_before_it_is_asked_even_if_it_lost_track_while_it_was_small() {
        for (int key = 0; key < LazySketch.LARGE + 10; key++) {
            put(Math.max(0, key - 10));
        }
        assertEquals(StateTable.MAX_CELLS, table.sketch(1).size());
        assertCells(StateTable.MAX_CELLS);
    }

    private Entry put(int key) {
        Entry entry = Entry.of(EntryId.first(StateKind.MAP, "m", Bytes.of("k" + key)), ++stamp, 1, 0, Bytes.EMPTY);
        table.put(entry);
        return entry;
    }

    private void assertCells(int cells) {
        Sketch expected = new Sketch(cells);
        table.entries().values().forEach(entry -> expected.add(entry.hash()));
        assertEquals(expected.cells(cells), table.sketch(cells).cells(cells));
    }
}
