package dev.hearsay.net.store;

import dev.hearsay.HearsayException;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.RandomAccessStore;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.StringDataType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of H2's MVStore: a log-structured tree that is never changed in place, so that a batch is there as a whole or not at all. The file
 * is locked while it is open.
 */
final class MvStoreFile implements EntryStore {
    /** What this version writes, and the newest that it reads. */
    static final int FORMAT = 1;

    private static final Logger log = LoggerFactory.getLogger(MvStoreFile.class);

    private static final String OWN = "hearsay.";
    private static final String ENTRIES = OWN + "entries";
    private static final String MARKS = OWN + "marks";
    private static final String FORMAT_MARK = "format";
    private static final String REPLICAS_MARK = "replicas";
    private static final String SYNCED_MARK = "synced";

    /** The greatest height that was dropped. Releases up to 0.3 neither read nor update it. */
    private static final String DROPPED_MARK = "dropped";

    /** 1 if there are entries. The library takes a map whose root it cannot find for an empty one. */
    private static final String FILLED_MARK = "filled";

    /** The last version that was synced. */
    static final String ON_DISK_MARK = "disk";

    /** When less than this share of the file, in percent, is in use, it is rewritten piece by piece. */
    private static final int LEAST_FILL_PERCENT = 60;

    private static final int REWRITE_BYTES = 4 << 20;

    /** A file up to this length is never compacted. */
    private static final long SMALL_BYTES = 256 << 10;

    /** How much the file may grow before it is synced, so that replaced pages can be reused. */
    private static final long UNSYNCED_BYTES = 32 << 20;

    /** The most commits between two syncs. MVStore keeps every version since the last sync, and walks them all at each commit. */
    static final int UNSYNCED_COMMITS = 256;

    private final Path file;
    private final boolean sync;
    private final boolean wentBack;
    private final boolean mapLost;
    private final boolean chunkDamaged;
    private @Nullable MVStore store;
    private MVMap<byte[], byte[]> entries;
    private @Nullable MVMap<String, String> marks;
    /** Keeps MVStore from overwriting the pages of the last synced version. */
    private MVStore.@Nullable TxCounter held;

    private long versionOnDisk;
    private long bytesOnDisk;
    private boolean formatDue;
    private boolean marksDamaged;
    private boolean versionWhole;

    /**
     * Opens the file, or makes it.
     *
     * @param sync whether each write waits for the disk
     * @throws HearsayException if it may not be written, or is another program's or a newer version's
     * @throws RuntimeException if it is in use, damaged beyond use, or the disk refuses; {@link DiskFault} tells
     */
    MvStoreFile(Path file, boolean sync) {
        this.file = file;
        this.sync = sync;
        ChunkFile chunks = new ChunkFile();
        MVStore opened = open(chunks);
        try {
            requireOwn(opened);
            chunkDamaged = chunks.hasDamagedChunk();
            boolean unnamed = opened.getCurrentVersion() > 0 && !(opened.hasMap(ENTRIES) && opened.hasMap(MARKS));
            onDisk(opened);
            entries = entries(opened);
            marks = marksIfSound(opened);
            checkFormat();
            wentBack = opened.getCurrentVersion() < chunks.lastWrittenVersion();
            mapLost = unnamed || (entries.isEmpty() && number(FILLED_MARK) > 0);
        } catch (RuntimeException | Error e) {
            opened.closeImmediately();
            throw e;
        }
    }

    private MVStore open(ChunkFile chunks) {
        MVStore opened = chunks.openStore(file);
        if (opened.isReadOnly()) {
            opened.closeImmediately();
            throw new HearsayException("cannot write the state store " + file + ": this user may only read it", null);
        }
        opened.setVersionsToKeep(0);
        // MVStore waits 45 s before it reuses space, and allows less to a user who syncs first, as onDisk() does.
        opened.setRetentionTime(0);
        store = opened;
        held = null;
        return opened;
    }

    /** Refuses the file of another program that uses MVStore, such as a database. */
    private void requireOwn(MVStore opened) {
        // The table of contents is compressed and has no checksum: one flipped bit can change every name in it.
        if (!opened.getMapNames().isEmpty()
                && opened.getMetaMap().entrySet().stream().noneMatch(row -> namesOwnMap(row.toString()))) {
            throw foreign(file);
        }
    }

    /** Returns whether the text has the name of our map, with at most one letter changed. */
    private static boolean namesOwnMap(String text) {
        return IntStream.rangeClosed(0, text.length() - ENTRIES.length())
                .anyMatch(at -> IntStream.range(0, ENTRIES.length())
                                .filter(i -> text.charAt(at + i) != ENTRIES.charAt(i))
                                .count()
                        <= 1);
    }

    /** Returns the refusal of another program's file, which is neither written nor moved. */
    static HearsayException foreign(Path file) {
        return new HearsayException(
                file
                        + " is not a state store, but another program's file, and is left as it is; choose another file, or move this one away",
                null);
    }

    static MVMap<byte[], byte[]> entries(MVStore store) {
        return store.openMap(
                ENTRIES,
                new MVMap.Builder<byte[], byte[]>()
                        .keyType(ByteArrayDataType.INSTANCE)
                        .valueType(ByteArrayDataType.INSTANCE));
    }

    static MVMap<String, String> marks(MVStore store) {
        return store.openMap(
                MARKS,
                new MVMap.Builder<String, String>()
                        .keyType(StringDataType.INSTANCE)
                        .valueType(StringDataType.INSTANCE));
    }

    private @Nullable MVMap<String, String> marksIfSound(MVStore opened) {
        try {
            return marks(opened);
        } catch (RuntimeException e) {
            // The entries matter more. They are rewritten, and then the marks.
            marksDamaged = true;
            return null;
        }
    }

    private void checkFormat() {
        long format = number(FORMAT_MARK);
        if (format > FORMAT) {
            throw new HearsayException(
                    "the state store " + file + " has format " + format + ": this version reads up to " + FORMAT
                            + "; start a newer one, or give another file",
                    null);
        }
        formatDue = format != FORMAT;
    }

    private long number(String mark) {
        Iterator<Long> numbers = numbers(mark).iterator();
        return numbers.hasNext() ? numbers.next() : 0;
    }

    private static String text(Stream<Long> numbers) {
        return numbers.map(Long::toHexString).collect(Collectors.joining(","));
    }

    /** Reads a mark: hexadecimal numbers, separated by commas. */
    private List<Long> numbers(String mark) {
        List<Long> numbers = new ArrayList<>();
        @Nullable String text = "";
        try {
            text = marks == null ? null : marks.get(mark);
            if (text != null && !text.isEmpty()) {
                for (String number : text.split(",")) {
                    numbers.add(Long.parseUnsignedLong(number, 16));
                }
            }
        } catch (RuntimeException e) {
            log.warn("state store {}: its mark '{}' is '{}', which is no number; it is not used", file, mark, text);
            marksDamaged = true;
        }
        return numbers;
    }

    @Override
    public Kept read() {
        if (wentBack) {
            log.warn(
                    "state store {}: its end is missing; what was written last is lost here, and will come from others",
                    file);
        }
        if (mapLost) {
            log.warn("state store {}: its table of contents is damaged; what is lost here will come from others", file);
        }
        boolean incomplete = wentBack || mapLost;
        RecordReader reading = new RecordReader(entries, bytes());
        List<Entry> all = reading.all();
        if (reading.damaged() > 0) {
            log.warn(
                    "state store {}: {} records are damaged and not used, the first because it {}, and {} are sound; others may still have them",
                    file,
                    reading.damaged(),
                    reading.reason(),
                    all.size());
        }
        Marks read = new Marks(
                new LinkedHashSet<>(numbers(REPLICAS_MARK)),
                incomplete ? 0 : number(SYNCED_MARK),
                number(DROPPED_MARK));
        versionWhole = reading.damaged() == 0 && !mapLost && !marksDamaged;
        long damaged = reading.damaged() + (incomplete ? 1 : 0) + (marksDamaged ? 1 : 0);
        if (damaged == 0 && chunkDamaged) {
            log.warn("state store {}: a commit fails its checksum, although all records are readable", file);
            damaged = 1;
        }
        return new Kept(all, read, damaged);
    }

    /** Returns whether the version that was read has all its records and marks. Later versions may be missing. */
    boolean isVersionWhole() {
        return versionWhole;
    }

    @Override
    public void write(Map<EntryId, Optional<Entry>> changes, Marks written) throws IOException {
        try {
            MVStore open = store == null ? reopen() : store;
            MVMap<String, String> beside = marks == null ? marks(open) : marks;
            if (formatDue) {
                beside.put(FORMAT_MARK, Integer.toHexString(FORMAT));
                formatDue = false;
            }
            beside.put(REPLICAS_MARK, text(written.replicas().stream()));
            beside.put(DROPPED_MARK, Long.toHexString(written.dropped()));
            beside.put(ON_DISK_MARK, Long.toHexString(versionOnDisk));
            beside.put(SYNCED_MARK, Long.toHexString(written.synced()));
            changes.forEach((id, entry) -> {
                if (entry.isPresent()) {
                    entries.put(EntryRecord.key(id), EntryRecord.value(entry.get()));
                } else {
                    entries.remove(EntryRecord.key(id));
                }
            });
            beside.put(FILLED_MARK, entries.isEmpty() ? "0" : "1");
            open.commit();
            if (sync || isSyncDue(open)) {
                onDisk(open);
            }
        } catch (RuntimeException e) {
            abandon();
            throw new IOException("the state store " + file + " could not be written: " + DiskFault.describe(e), e);
        }
    }

    private boolean isSyncDue(MVStore open) {
        return open.getCurrentVersion() - versionOnDisk >= UNSYNCED_COMMITS || bytes() > bytesOnDisk + UNSYNCED_BYTES;
    }

    /**
     * Syncs the file, and only then lets MVStore overwrite replaced pages. After a power cut the disk may have any part
     * of later writes, so this version must stay whole.
     */
    private void onDisk(MVStore open) {
        open.sync();
        MVStore.TxCounter before = held;
        held = open.registerVersionUsage();
        if (before != null) {
            open.deregisterVersionUsage(before);
        }
        versionOnDisk = open.getCurrentVersion();
        bytesOnDisk = bytes();
    }

    private MVStore reopen() {
        MVStore opened = open(new ChunkFile());
        onDisk(opened);
        marks = marks(opened);
        entries = entries(opened);
        return opened;
    }

    /** Discards the changes since the last commit. */
    void abandon() {
        MVStore open = store;
        store = null;
        formatDue = true;
        if (open != null) {
            open.closeImmediately();
        }
    }

    @Override
    public boolean tidy() {
        MVStore open = store;
        if (open == null) {
            return false;
        }
        try {
            long before = bytes();
            onDisk(open);
            return shrink(open) && bytes() < before;
        } catch (RuntimeException e) {
            log.warn("state store {}: compaction failed, so it is reopened: {}", file, DiskFault.describe(e));
            abandon();
            return false;
        }
    }

    /**
     * Frees unused space, after {@link #onDisk}. MVStore itself does so only when it writes, and only at the end of the
     * file.
     *
     * @return whether there was any to free
     */
    private boolean shrink(MVStore open) {
        if (bytes() <= SMALL_BYTES || !sparse(open.getFileStore())) {
            return false;
        }
        open.compact(LEAST_FILL_PERCENT, REWRITE_BYTES);
        // Without a change nothing is written.
        marks(open).put(ON_DISK_MARK, Long.toHexString(versionOnDisk));
        open.commit();
        onDisk(open);
        if (open.getFileStore() instanceof RandomAccessStore chunks) {
            chunks.compactMoveChunks(LEAST_FILL_PERCENT, REWRITE_BYTES, open);
            onDisk(open);
        }
        return true;
    }

    private static boolean sparse(FileStore<?> chunks) {
        return chunks.getFillRate() * chunks.getChunksFillRate() < LEAST_FILL_PERCENT * 100;
    }

    @Override
    public long bytes() {
        try {
            return Files.size(file);
        } catch (IOException e) {
            return 0;
        }
    }

    @Override
    public void close() {
        MVStore open = store;
        store = null;
        if (open != null) {
            try {
                onDisk(open);
                shrink(open);
                // The library closes cleanly only if nobody uses an earlier version.
                open.deregisterVersionUsage(held);
                open.close();
            } catch (RuntimeException e) {
                log.warn("state store {}: could not be closed cleanly: {}", file, DiskFault.describe(e));
                open.closeImmediately();
            }
        }
    }

    /** Returns whether the file could not be opened because somebody else has it. */
    static boolean inUse(Throwable e) {
        return e instanceof MVStoreException known && known.getErrorCode() == DataUtils.ERROR_FILE_LOCKED;
    }

    /** Returns whether the file is in a format of a later version of the library. */
    static boolean newer(Throwable e) {
        return e instanceof MVStoreException known && known.getErrorCode() == DataUtils.ERROR_UNSUPPORTED_FORMAT;
    }
}
