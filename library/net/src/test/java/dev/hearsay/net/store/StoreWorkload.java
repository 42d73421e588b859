package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.EntryStore.Marks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Seeded writes, deletions, syncs, compactions and restarts of one store on a {@link ForgetfulDisk}, with a model of
 * its content. {@code -Dhearsay.storeSeeds=400} tries more seeds.
 */
final class StoreWorkload {
    private static final int WRITES = 70;
    private static final int KEYS = 120;

    private final int seed;
    private final Random random;
    private final boolean sync;

    /** A store is synced every few seconds, so a slow writer has few writes between two syncs. */
    private final boolean slow;

    private final boolean large;

    /** The content after each write that has begun. */
    private final List<Map<EntryId, Entry>> states = new ArrayList<>(List.of(Map.of()));

    private int acknowledged;
    private int synced;

    private StoreWorkload(int seed) {
        this.seed = seed;
        this.random = new Random(seed);
        this.sync = (seed & 1) != 0;
        this.slow = (seed & 2) != 0;
        this.large = (seed & 4) != 0;
    }

    static Stream<StoreWorkload> all() {
        return IntStream.range(0, Integer.getInteger("hearsay.storeSeeds", 8)).mapToObj(StoreWorkload::new);
    }

    /** Calls {@code check} after each change of the file, and after each acknowledgement. */
    void run(Path file, Runnable check) throws IOException {
        MvStoreFile store = new MvStoreFile(file, sync);
        ForgetfulDisk.afterEachChange(check);
        for (int stamp = 1; stamp <= WRITES; stamp++) {
            store.write(nextChanges(stamp), Marks.NONE);
            acknowledged = stamp;
            synced = sync ? stamp : synced;
            check.run();
            if (random.nextInt(slow ? 4 : 25) == 0) {
                store.tidy();
                synced = stamp;
            }
            if (random.nextInt(25) == 0) {
                if (random.nextBoolean()) {
                    store.close();
                } else {
                    store.abandon();
                }
                store = new MvStoreFile(file, sync);
                synced = stamp;
                assertEquals(states.get(stamp), byId(store.read()), this + ", restarted");
            }
        }
        store.close();
        synced = acknowledged;
        check.run();
        ForgetfulDisk.rethrowFailedCheck();
    }

    private Map<EntryId, Optional<Entry>> nextChanges(int stamp) {
        Map<EntryId, Optional<Entry>> changes = new LinkedHashMap<>();
        Map<EntryId, Entry> state = new HashMap<>(states.get(stamp - 1));
        for (int i = large ? random.nextInt(12) : 0; i >= 0; i--) {
            Bytes key = Bytes.of(("key" + random.nextInt(KEYS)).getBytes(StandardCharsets.UTF_8));
            EntryId id = new EntryId(StateKind.MAP, "m", key, 0);
            byte[] value = new byte[random.nextInt(large ? 2000 : 50)];
            random.nextBytes(value);
            if (state.remove(id) == null || random.nextInt(3) > 0) {
                state.put(id, Entry.of(id, stamp, 7, 99, Bytes.of(value)));
            }
            changes.put(id, Optional.ofNullable(state.get(id)));
        }
        states.add(state);
        return changes;
    }

    /** Returns the content after the last acknowledged write, and after the write in progress. */
    List<Map<EntryId, Entry>> sinceAcknowledged() {
        return states.subList(acknowledged, states.size());
    }

    /** Returns the content that the store has promised to be on the disk, and each later one. */
    List<Map<EntryId, Entry>> sinceSynced() {
        return states.subList(synced, states.size());
    }

    /** Starts from a file with that content, and returns what the start found. It empties the folder afterwards. */
    static Kept recover(Path folder, byte[] content) {
        try {
            StoreFiles.Opened opened = StoreFiles.open(Files.write(folder.resolve("copy"), content), false);
            ((MvStoreFile) opened.store()).abandon();
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    Files.delete(file);
                }
            }
            return opened.kept();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Map<EntryId, Entry> byId(Kept kept) {
        return kept.entries().stream().collect(Collectors.toMap(Entry::id, entry -> entry));
    }

    int seed() {
        return seed;
    }

    @Override
    public String toString() {
        return "seed %d (sync %s, slow %s, large %s) after write %d".formatted(seed, sync, slow, large, acknowledged);
    }
}
