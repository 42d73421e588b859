package dev.hearsay.node.state.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.seeds.Seeded;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

class CollectionSizesTest {
    private static final int KEYS = 20;

    @Seeded(3)
    void sizes_are_what_counting_gives_at_any_time(long seed) {
        Random random = new Random(seed);
        NavigableMap<EntryId, Entry> entries = new TreeMap<>();
        CollectionSizes sizes = CollectionSizes.NONE;
        for (int step = 1; step <= 5_000; step++) {
            Bytes key = Bytes.of("k" + random.nextInt(KEYS));
            EntryId id = random.nextBoolean()
                    ? new EntryId(StateKind.MAP, "c", key, 0)
                    : new EntryId(StateKind.SET, "c", key, 1 + random.nextInt(3));
            Entry after = switch (random.nextInt(5)) {
                case 0 -> null;
                case 1 -> Entry.tombstone(id, step, 1);
                case 2 -> Entry.of(id, step, 1, 0, Bytes.EMPTY);
                default -> Entry.of(id, step, 1, 1 + random.nextInt(10), Bytes.EMPTY);
            };
            Entry before = after == null ? entries.remove(id) : entries.put(id, after);
            sizes = sizes.after(new Event.StateChanged(before, after, 0), entries);

            long now = random.nextInt(12);
            int keys = count(each -> Views.mapValue(entries, "c", each, now) != null);
            int elements = count(each -> Views.contains(entries, "c", each, now));
            assertEquals(keys, sizes.of(StateKind.MAP, "c", now), "step " + step);
            assertEquals(elements, sizes.of(StateKind.SET, "c", now), "step " + step);
            assertEquals(keys + elements, sizes.total(now), "step " + step);
            assertEquals(Math.min(1, keys), sizes.collections(StateKind.MAP, now), "step " + step);
            assertEquals(Math.min(1, elements), sizes.collections(StateKind.SET, now), "step " + step);
        }
    }

    private static int count(Predicate<Bytes> isThere) {
        return (int) IntStream.range(0, KEYS)
                .mapToObj(i -> Bytes.of("k" + i))
                .filter(isThere)
                .count();
    }
}
