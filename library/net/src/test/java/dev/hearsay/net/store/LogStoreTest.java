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
import dev.hearsay.seeds.OneSeed;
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
class LogStoreTest implements OneSeed {
    private static final int KEYS = 500;
    private static final int STEP = 1024;
    private static final long LIVE_BYTES = (long) KEYS * LogRecords.recordBytes(entry(0, 1));

    private final Random random = new Random(seed());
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

    /** Adds keys until the disk refuses one, and returns the refusal. */
    private IOException fillDisk(EntryStore store) {
        return assertThrows(IOException.class, () -> {
            while (true) {
                put(store, entry(written.size(), 1));
            }
        });
    }

    @Test
    void aDiskOfLittleMoreThanTwiceTheEntriesTakesAnyNumberOfOverwrites() throws IOException {
        disk.capacity = 5 * LIVE_BYTES / 2;
        overwrite(filled(false), 10 * KEYS);
        assertEquals(0, lostIn(disk.afterKill()));
    }

    @Test
    void overwritesGoOnWhenAnotherProgramHasFilledTheDisk() throws IOException {
        EntryStore store = filled(false);
        disk.capacity = disk.length();
        overwrite(store, 5 * KEYS);
        assertEquals(0, lostIn(disk.afterKill()));
    }

    @Test
    void aFullDiskTakesOneBatchThatReplacesAllEntries() throws IOException {
        disk.capacity = 5 * LIVE_BYTES / 2;
        EntryStore store = filled(false);
        disk.capacity = disk.length();
        Map<EntryId, Optional<Entry>> all = new HashMap<>();
        for (int key = 0; key < written.size(); key++) {
            all.put(entry(key, 2).id(), Optional.of(entry(key, 2)));
            written.put(entry(key, 2).id(), entry(key, 2));
        }
        store.write(all, Marks.NONE);
        assertEquals(0, lostIn(disk.afterKill()));
    }

    @Test
    void roomIsReportedMissingBeforeAWriteFailsAndThatAmountIsEnough() throws IOException {
        disk.capacity = 4 * LIVE_BYTES;
        EntryStore store = filled(false);
        assertEquals(0, store.missingBytes());
        while (store.missingBytes() == 0) {
            put(store, entry(written.size(), 1));
        }
        int atWarning = written.size();
        assertTrue(fillDisk(store).getMessage().endsWith("and the disk needs 1 MB more"));
        assertTrue(written.size() > atWarning * 1.2, atWarning + " and " + written.size());

        disk.capacity += store.missingBytes();
        assertEquals(0, store.missingBytes());
        int atRefusal = written.size();
        fillDisk(store);
        assertTrue(written.size() > atRefusal * 1.2, atRefusal + " and " + written.size());
    }

    @Test
    void entriesGrowBeyondHalfOfTheDiskAndLeaveTheRestToOthers() throws IOException {
        disk.capacity = 3 * LIVE_BYTES / 2;
        EntryStore store = filled(false);
        assertTrue(store.missingBytes() > 0);
        assertTrue(disk.freeBytes() > LIVE_BYTES / 6, disk.freeBytes() + " bytes are free");
        assertEquals(0, lostIn(disk.afterKill()));
    }

    @Test
    void aFileWithoutRoomForACompactionTakesWritesAndNeverFillsTheDiskInVain() throws IOException {
        filled(false).close();
        disk.capacity = 9 * LIVE_BYTES / 5;
        disk.open(false, STEP).store().close();
        disk.afterEachChange = () -> assertTrue(disk.length() < 1.5 * LIVE_BYTES, () -> disk.length() + " bytes");
        EntryStore store = disk.open(false, STEP).store();
        overwrite(store, 20);
        put(store, entry(KEYS, 1));
        store.tidy();
        assertTrue(store.missingBytes() > 0);
        assertEquals(0, lostIn(disk.afterKill()));
    }

    @Test
    void aReservationThatAQuotaRefusesIsGivenBackAndNotRepeatedForEachWrite() throws IOException {
        filled(false).close();
        disk.quota = 9 * LIVE_BYTES / 5;
        EntryStore store = disk.open(false, STEP).store();
        long before = disk.bytesWritten;
        overwrite(store, 20);
        assertTrue(disk.bytesWritten - before < LIVE_BYTES / 2);
        assertTrue(disk.length() < 1.5 * LIVE_BYTES, disk.length() + " bytes");
        assertTrue(store.missingBytes() > 0);
    }

    @Test
    void aDiskThatGarbageHasFilledTakesDeletionsAndRecoversWithTheNamedAmount() throws IOException {
        disk.capacity = 9 * LIVE_BYTES / 5;
        EntryStore store = filled(false);
        assertThrows(IOException.class, () -> overwrite(store, KEYS));
        put(store, entry(0, 1).deletedAt(100, 8));

        disk.capacity += store.missingBytes();
        overwrite(store, 5 * KEYS);
        assertEquals(0, store.missingBytes());
        assertEquals(0, lostIn(disk.afterKill()));
    }

    @Test
    void aFileWithoutRoomForACompactionOpensAndRecoversThroughDeletions() throws IOException {
        filled(false).close();
        disk.capacity = 3 * LIVE_BYTES / 2;
        EntryStore store = disk.open(false, STEP).store();
        assertTrue(store.missingBytes() > 0);
        for (int key = 0; key < KEYS; key++) {
            store.write(Map.of(entry(key, 1).id(), Optional.empty()), Marks.NONE);
            written.remove(entry(key, 1).id());
        }
        put(store, entry(0, 2));
        assertEquals(0, store.missingBytes());
        assertEquals(0, lostIn(disk.afterKill()));
    }

    @Test
    void aDamagedFileOpensOnAFullDiskAndCompactionRepairsIt() throws IOException {
        filled(false).close();
        byte[] content = disk.afterKill();
        content[LogHeader.FRONT + 1000] ^= 1;
        ForgetfulDisk full = new ForgetfulDisk(content);
        full.capacity = content.length;
        StoreFiles.Opened opened = full.open(false, STEP);
        assertEquals(KEYS - 1, opened.kept().entries().size());
        assertEquals(1, opened.kept().damaged());
        overwrite(opened.store(), KEYS);
        assertEquals(0, ForgetfulDisk.recover(full.afterKill()).damaged());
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
    void writesThatAFailedSyncDiscardedAreWrittenAgainEvenIfTheCacheHasLostThem() throws IOException {
        EntryStore store = filled(false);
        store.tidy();
        overwrite(store, 4);
        disk.fails = () -> true;
        assertTrue(store.tidy());
        disk.evictCache();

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
