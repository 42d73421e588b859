package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.net.store.EntryStore.Marks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PowerCutTest {
    private static final int SEEDS = 3;
    private static final int WRITES = 80;
    private static final int KEYS = 200;

    @TempDir
    private Path directory;

    @Test
    void all_that_the_disk_was_asked_to_keep_is_there_after_a_power_cut() throws IOException {
        int cuts = 0;
        for (int seed = 1; seed <= SEEDS; seed++) {
            cuts += write(seed);
        }
        assertTrue(cuts > SEEDS, cuts + " power cuts");
    }

    private int write(int seed) throws IOException {
        Random random = new Random(seed);
        EntryStore store = new MvStoreFile(ForgetfulDisk.file(directory, "store" + seed), seed % 4 == 0);
        Map<EntryId, Entry> written = new LinkedHashMap<>();
        Map<EntryId, Entry> onDisk = new LinkedHashMap<>();
        int cuts = 0;
        for (int stamp = 1; stamp <= WRITES; stamp++) {
            Map<EntryId, Optional<Entry>> changes = changes(random, stamp);
            store.write(changes, Marks.NONE);
            changes.forEach((id, entry) -> written.put(id, entry.orElseThrow()));
            if (random.nextInt(15) == 0) {
                store.tidy();
            }
            if (ForgetfulDisk.hasAll()) {
                onDisk.putAll(written);
            }
            if (random.nextInt(10) == 0) {
                cuts++;
                assertKept(onDisk, ForgetfulDisk.afterPowerCut(random), "seed " + seed + ", write " + stamp);
            }
        }
        store.close();
        assertTrue(ForgetfulDisk.hasAll(), "a store that is closed is on the disk");
        assertKept(written, ForgetfulDisk.afterPowerCut(random), "seed " + seed + ", closed");
        return cuts;
    }

    private static Map<EntryId, Optional<Entry>> changes(Random random, int stamp) {
        Map<EntryId, Optional<Entry>> changes = new LinkedHashMap<>();
        for (int i = random.nextInt(20); i >= 0; i--) {
            Bytes key = Bytes.of(("key" + random.nextInt(KEYS)).getBytes(StandardCharsets.UTF_8));
            byte[] value = new byte[random.nextInt(3000)];
            random.nextBytes(value);
            EntryId id = new EntryId(StateKind.MAP, "m", key, 0);
            changes.put(id, Optional.of(Entry.of(id, stamp, 7, 99, Bytes.of(value))));
        }
        return changes;
    }

    private void assertKept(Map<EntryId, Entry> onDisk, byte[] content, String when) throws IOException {
        Path file = Files.write(directory.resolve("after"), content);
        StoreFiles.Opened opened = StoreFiles.open(file, false);
        opened.store().close();
        Map<EntryId, Entry> found = new LinkedHashMap<>();
        opened.kept().entries().forEach(entry -> found.put(entry.id(), entry));
        for (Entry entry : onDisk.values()) {
            Entry now = found.get(entry.id());
            assertTrue(
                    now != null && now.stamp() >= entry.stamp(),
                    () -> when + ": " + entry.id() + " of stamp " + entry.stamp() + " is " + now + ", among "
                            + found.size());
        }
    }
}
