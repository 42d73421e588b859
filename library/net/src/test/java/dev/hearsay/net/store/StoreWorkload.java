package dev.hearsay.net.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Prng;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.EntryStore.Marks;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Seeded writes, deletions, syncs, compactions, disk errors, crashes and restarts of one store on a
 * {@link ForgetfulDisk}, with a model of its content. Every third seed begins with a conversion. Each seed also runs on
 * a disk that is too small for all keys, where no write may be refused until the entries outgrow half of it.
 * {@code -Dhearsay.storeSeeds=400} tries more seeds.
 */
final class StoreWorkload {
    private static final int WRITES = 120;
    private static final int KEYS = 24;

    /** So many writes stay within half of the disk, so that compactions run with their last bytes of room. */
    private static final int WRITES_THAT_FIT = 80;

    /** More than a log needs beside its entries. */
    private static final int LOG_OVERHEAD_BYTES = 100;

    /** Small enough for several compactions, each with several slices. */
    private static final int STEP = 128;

    private static final List<String> EARLIER_FILES = List.of("killed-0.4.1.db", "killed-twice-0.4.0.db", "dropped.db");

    /** The entries, and a mark that has to change together with them. */
    record Content(Set<Entry> entries, long dropped) {
        static Content of(Kept kept) {
            return new Content(Set.copyOf(kept.entries()), kept.marks().dropped());
        }
    }

    /** Ends the process in the middle of its work. */
    private static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final int seed;
    private final Random random;
    private final boolean sync;

    /** A store is synced every few seconds, so a slow writer has few writes between two syncs. */
    private final boolean slow;

    private final boolean large;

    /** Whether the disk has errors. Otherwise the process crashes. */
    private final boolean failing;

    private final boolean nearlyFull;

    /** The content after each write that has begun. */
    private final List<Content> states = new ArrayList<>();

    private final Map<EntryId, Optional<Entry>> unsaved = new LinkedHashMap<>();
    private ForgetfulDisk disk;
    private int stamp;
    private int acknowledged;
    private int synced;
    private int failures;
    private int refused;
    private boolean outgrown;
    private long capacity = Long.MAX_VALUE;

    BooleanSupplier skipsSync = () -> false;

    StoreWorkload(int seed, boolean nearlyFull) {
        this.nearlyFull = nearlyFull;
        this.seed = seed;
        this.random = new Random(Prng.mix(seed));
        this.sync = (seed & 1) != 0;
        this.slow = (seed & 2) != 0;
        this.large = (seed & 4) != 0;
        this.failing = (seed & 8) != 0;
        byte[] content = seed % 3 == 0 ? fixture(EARLIER_FILES.get(seed / 3 % EARLIER_FILES.size())) : new byte[0];
        this.disk = new ForgetfulDisk(content);
        states.add(Content.of(ForgetfulDisk.recover(content)));
    }

    static Stream<StoreWorkload> all() {
        return IntStream.range(0, Integer.getInteger("hearsay.storeSeeds", 16))
                .boxed()
                .flatMap(seed -> Stream.of(new StoreWorkload(seed, false), new StoreWorkload(seed, true)));
    }

    static byte[] fixture(String name) {
        try (InputStream in = StoreWorkload.class.getResourceAsStream("/stored/" + name)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Calls {@code check} after each change of the file, and after each promise.
     *
     * @param powerCuts whether a crash may be a power cut
     */
    void run(boolean powerCuts, Consumer<ForgetfulDisk> check) {
        while (stamp < WRITES) {
            disk.skipsSync = skipsSync;
            disk.capacity = capacity;
            disk.afterEachChange = () -> {
                check.accept(disk);
                if (!failing && random.nextInt(100) == 0) {
                    throw new Crash();
                }
            };
            try {
                runProcess(() -> check.accept(disk));
            } catch (Crash crash) {
                if (powerCuts && random.nextBoolean()) {
                    disk = new ForgetfulDisk(disk.afterPowerCut(random));
                    acknowledged = synced;
                }
            }
        }
    }

    private void runProcess(Runnable check) {
        StoreFiles.Opened opened = disk.open(sync, STEP);
        assertTrue(sinceAcknowledged().contains(Content.of(opened.kept())), this + ", restarted");
        states.add(Content.of(opened.kept()));
        synced = acknowledged = states.size() - 1;
        unsaved.clear();
        if (nearlyFull && capacity == Long.MAX_VALUE) {
            long room = LogHeader.FRONT + bytes(states.get(0)) * 17 / 8 + (large ? 44_000 : 5_000);
            disk.capacity = capacity = (Math.max(room, disk.length()) + 4095) / 4096 * 4096;
        }
        EntryStore store = opened.store();
        disk.fails = () -> failing && random.nextInt(30) == 0 && ++failures > 0;
        do {
            write(store);
            check.run();
            if (random.nextInt(slow ? 4 : 25) == 0) {
                int before = failures;
                store.tidy();
                synced = failures == before ? acknowledged : synced;
                check.run();
            }
            do {
                store.compact();
            } while (random.nextInt(3) == 0);
        } while (stamp < WRITES && random.nextInt(50) > 0);
        disk.fails = () -> false;
        store.close();
        synced = acknowledged;
        check.run();
    }

    private void write(EntryStore store) {
        Content next = change(states.get(states.size() - 1));
        states.add(next);
        if (LogHeader.FRONT + 2 * (bytes(next) + LOG_OVERHEAD_BYTES) > capacity) {
            if (stamp <= WRITES_THAT_FIT) {
                return;
            }
            outgrown = true;
        }
        try {
            store.write(unsaved, new Marks(Set.of(7L), 0, next.dropped));
            unsaved.clear();
            acknowledged = states.size() - 1;
            synced = sync ? acknowledged : synced;
        } catch (IOException e) {
            refused++;
            assertTrue(failing || outgrown, () -> this + ": " + e);
        }
    }

    private static long bytes(Content content) {
        return content.entries.stream().mapToLong(LogRecords::recordBytes).sum();
    }

    int refused() {
        return refused;
    }

    /** Small records have one length, so that the leftovers of a crash line up with later records. */
    private Content change(Content before) {
        stamp++;
        Set<Entry> entries = new HashSet<>(before.entries);
        long dropped = before.dropped;
        for (int i = large ? random.nextInt(6) : 0; i >= 0; i--) {
            EntryId id = new EntryId(StateKind.MAP, "m", Bytes.of((byte) random.nextInt(KEYS)), 0);
            byte[] value = new byte[large ? random.nextInt(2000) : 100];
            random.nextBytes(value);
            if (entries.removeIf(entry -> entry.id().equals(id)) && random.nextInt(4) == 0) {
                unsaved.put(id, Optional.empty());
                dropped = stamp;
            } else {
                Entry entry = Entry.of(id, stamp, 7, 99, Bytes.of(value));
                entries.add(entry);
                unsaved.put(id, Optional.of(entry));
            }
        }
        return new Content(entries, dropped);
    }

    /** Returns the content after the last acknowledged write, and after each later attempt. */
    List<Content> sinceAcknowledged() {
        return states.subList(acknowledged, states.size());
    }

    /** Returns the content that the store has promised to be on the disk, and each later one. */
    List<Content> sinceSynced() {
        return states.subList(synced, states.size());
    }

    /** Returns whether the log has been compacted since it was last rewritten. */
    static boolean isCompacted(ForgetfulDisk disk) {
        try {
            LogHeader header = LogHeader.read(disk);
            return header != null && header.start() > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int seed() {
        return seed;
    }

    @Override
    public String toString() {
        return "seed %d (sync %s, slow %s, large %s, failing %s, nearly full %s) at write %d"
                .formatted(seed, sync, slow, large, failing, nearlyFull, stamp);
    }
}
