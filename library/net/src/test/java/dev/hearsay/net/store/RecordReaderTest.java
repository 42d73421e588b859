package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordReaderTest {
    private static final int KEYS = 300;
    private static final long FILE_BYTES = 1 << 20;

    private final MVStore store = new MVStore.Builder().keysPerPage(4).open();
    private final MVMap<byte[], byte[]> map = MvStoreFile.entries(store);

    @AfterEach
    void close() {
        store.close();
    }

    private static Entry entry(int number) {
        return Entry.of(new EntryId(StateKind.MAP, "m", Bytes.of("k" + (1000 + number)), 0), 1, 1, 1, Bytes.of("v"));
    }

    private void put(Entry entry) {
        map.put(EntryRecord.key(entry.id()), EntryRecord.value(entry));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void treeThatGrowsAndShrinksIsNeverTakenForDamaged(long seed) {
        Random random = new Random(seed);
        Set<Entry> expected = new HashSet<>();
        for (int round = 0; round < 200; round++) {
            boolean growing = round % 50 < 10;
            for (int i = 0; i < 50; i++) {
                Entry entry = entry(random.nextInt(KEYS));
                if (growing) {
                    put(entry);
                    expected.add(entry);
                } else {
                    map.remove(EntryRecord.key(entry.id()));
                    expected.remove(entry);
                }
            }
            RecordReader reader = new RecordReader(map, FILE_BYTES);
            assertEquals(expected, Set.copyOf(reader.all()));
            assertEquals(0, reader.damaged());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 2})
    void innerKeyThatHidesOneRecordIsDamage(int shift) {
        for (int number = 0; number < KEYS; number++) {
            put(entry(number));
        }
        byte[] separator = map.getRootPage().getKey(0);
        byte[] wrong = map.getKey(map.getKeyIndex(separator) + shift);
        // The leaf shares the array with the root.
        map.remove(separator);
        System.arraycopy(wrong, 0, separator, 0, wrong.length);

        RecordReader reader = new RecordReader(map, FILE_BYTES);
        List<Entry> read = reader.all();
        assertEquals(1, reader.damaged());
        assertEquals(map.size() - 1, read.size());
        assertEquals(read.size(), Set.copyOf(read).size());
    }
}
