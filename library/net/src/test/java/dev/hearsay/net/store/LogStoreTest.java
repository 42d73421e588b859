package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.EntryStore.Marks;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damage, space and disk errors, on a disk in memory. */
@Tag("slow")
class LogStoreTest {
    private static final int KEYS = 500;
    private static final int STEP = 1024;
    private static final long LIVE_BYTES = (long) KEYS * LogRecords.recordBytes(entry(0, 1));

    private final Random random = new Random(1);
    private final ForgetfulDisk disk = new ForgetfulDisk(new byte[0]);
    private final Map<EntryId, Entry> written = new HashMap<>();

    private static Entry entry(int key, long stamp) {
        return Entry.of(
                new EntryId(StateKind.MAP, "m", Bytes.of("key" + (10_000 + key)), 0),
                stamp,
                7,
                0,
                Bytes.of(new byte[100]));
    }

    private void put(EntryStore store, Entry entry) throws IOException {
        store.write(Map.of(entry.id(), Optional.of(entry)), Marks.NONE);
        written.put(entry.id(), entry);
        store.compact();
    }

    private EntryStore filled(boolean sync) throws IOException {
        EntryStore store = disk.open(sync, STEP).store();
        for (int key = 0; key < KEYS; key++) {
            put(store, entry(key, 1));
        }
        return store;
    }

    private void overwrite(EntryStore store, int times) throws IOException {
        for (int i = 0; i < times; i++) {
            put(store, entry(random.nextInt(KEYS), random.nextInt(1_000_000)));
        }
    }

    /** Returns how many entries a start misses, and checks that the loss is reported and the file is repaired. */
    private int lostIn(byte[] content) {
        ForgetfulDisk copy = new ForgetfulDisk(content);
        Kept kept = copy.open(false, STEP).kept();
        kept.entries().forEach(entry -> assertEquals(written.get(entry.id()), entry));
        int lost = written.size() - kept.entries().size();
        assertTrue(lost == 0 || kept.damaged() > 0, lost + " entries are lost in silence");
        Kept again = copy.open(false, STEP).kept();
        assertEquals(kept.entries().size(), again.entries().size());
        assertEquals(0, again.damaged());
        return lost;
    }

    private byte[] withFlippedBit() {
        byte[] content = disk.afterKill();
        content[random.nextInt(content.length)] ^= (byte) (1 << random.nextInt(8));
        return content;
    }

    @Test
    void aFlippedBitInSyncedRecordsCostsAtMostOneEntry() throws IOException {
        filled(true);
        for (int i = 0; i < 1000; i++) {
            assertTrue(lostIn(withFlippedBit()) <= 1, "round " + i);
        }
    }

    @Test
    void aFlippedBitInUnsyncedRecordsIsReported() throws IOException {
        filled(false);
        for (int i = 0; i < 200; i++) {
            assertTrue(lostIn(withFlippedBit()) < KEYS / 4, "round " + i);
        }
    }

    @Test
    void truncationAfterAKillIsReportedAndCostsOnlyWhatWasCutOff() throws IOException {
        filled(false);
        for (int i = 0; i < 200; i++) {
            int length = 2 + random.nextInt((int) disk.length() - 2);
            long remaining = Math.max(0, length - LogHeader.FRONT) * (long) KEYS / LIVE_BYTES;
            assertEquals(Math.max(0, KEYS - remaining), lostIn(Arrays.copyOf(disk.afterKill(), length)));
        }
    }

    @Test
    void aZeroedBlockCostsOnlyItsRecords() throws IOException {
        filled(false).close();
        for (int at = 0; at < disk.length(); at += 4096) {
            byte[] content = disk.afterKill();
            Arrays.fill(content, at, Math.min(content.length, at + 4096), (byte) 0);
            assertTrue(lostIn(content) <= 2 + 4096 * KEYS / LIVE_BYTES, "at " + at);
        }
    }

    @Test
    void steadyWritesKeepTheFileAtAboutThreeTimesTheLiveData() throws IOException {
        EntryStore store = filled(false);
        overwrite(store, 2 * KEYS);
        disk.afterEachChange = () -> assertTrue(disk.length() < 3.7 * LIVE_BYTES, () -> disk.length() + " bytes");
        overwrite(store, 10 * KEYS);
        assertEquals(0, lostIn(disk.afterKill()));
    }

    @Test
    void processesThatEndBeforeTheirCompactionDoNotMakeTheFileGrow() throws IOException {
        overwrite(filled(false), KEYS);
        for (int i = 0; i < 100; i++) {
            overwrite(disk.open(false, STEP).store(), 20);
            assertTrue(disk.length() < 4 * LIVE_BYTES, disk.length() + " bytes");
        }
    }

    @Test
    void aFullDiskLosesNothingAndCompactionResumesWhenThereIsRoom() throws IOException {
        EntryStore store = filled(false);
        disk.capacity = 5 * LIVE_BYTES / 2;
        assertThrows(IOException.class, () -> overwrite(store, 2 * KEYS));
        assertEquals(0, lostIn(disk.afterKill()));

        disk.capacity = 4 * LIVE_BYTES;
        store.tidy();
        overwrite(store, 5 * KEYS);
        assertEquals(0, lostIn(disk.afterKill()));
    }

    @Test
    void writesThatAFailedSyncDiscardedAreWrittenAgain() throws IOException {
        EntryStore store = filled(false);
        disk.fails = () -> true;
        assertTrue(store.tidy());
        assertThrows(IOException.class, () -> overwrite(store, 1));

        disk.fails = () -> false;
        store.tidy();
        assertEquals(0, lostIn(disk.afterPowerCut(random)));
    }

    @Test
    void theLargestValueIsStored() throws IOException {
        EntryStore store = filled(false);
        put(store, Entry.of(entry(1, 1).id(), 2, 7, 0, Bytes.of(new byte[StateConfig.MOST_VALUE_BYTES])));
        assertEquals(0, lostIn(disk.afterKill()));
    }
}
