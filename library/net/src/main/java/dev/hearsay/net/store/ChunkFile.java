package dev.hearsay.net.store;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.SFChunk;
import org.h2.mvstore.SingleFileStore;
import org.jspecify.annotations.Nullable;

/**
 * The file below an MVStore, which finds the last commit after a crash.
 *
 * <p>Each commit writes one chunk, with the next version, into any free space. MVStore finds the newest by following
 * hints from the file's header. Those can be out of date: a crash can come between chunk and header, and release 0.4.0
 * let the header name the previous chunk. So a file that was not closed is searched from end to end. MVStore's recovery
 * mode does that too, but it also reads damaged pages as empty ones, which would hide the damage.
 *
 * <p>The search skips two kinds of chunks:
 *
 * <ul>
 *   <li>A <em>torn</em> chunk lost some of its middle in a power cut. MVStore checks only the ends, so each chunk gets a
 *       {@link ChunkSeal}. A chunk that had been synced is damaged rather than torn: it stays, and {@link RecordReader}
 *       saves what it can.
 *   <li>An <em>abandoned</em> chunk was missed at a start of an earlier release, which then used its version again. It
 *       would undo later writes and deletions. Only its time gives it away. Within one history MVStore never lets that
 *       decrease, so a wrong clock cannot affect a file without abandoned chunks.
 * </ul>
 */
final class ChunkFile extends SingleFileStore {
    /** Few pages are read twice, because all entries are in memory anyway. */
    private static final int CACHE_MEGABYTES = 4;

    /**
     * Half of MVStore's default, because a commit compresses and writes each changed page in full. Still smaller pages
     * deepen the tree and slow the start down. The file does not record this number, and may mix sizes.
     */
    private static final int KEYS_PER_PAGE = 24;

    private static final int BLOCK_BYTES = FileHeader.HEADER_BYTES;
    private static final int HEADER_BLOCKS = 2;

    /** While MVStore searches, the positions at which the chunks end that it may find. */
    private @Nullable Set<Long> usableEnds;

    private long lastWrittenVersion = -1;
    private long syncedVersion;
    private boolean markedClean;

    ChunkFile() {
        super(Map.of("cacheSize", CACHE_MEGABYTES));
    }

    /** Opens the store in a file. Closing the store closes the file. */
    MVStore openStore(Path file) {
        open(file.toAbsolutePath().toString(), false, null);
        try {
            return new MVStore.Builder()
                    .adoptFileStore(this)
                    .autoCommitDisabled()
                    .compress()
                    .keysPerPage(KEYS_PER_PAGE)
                    .open();
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    /**
     * Returns the newest version of which the file had a trace when it was opened, or -1. If that version is incomplete,
     * MVStore silently opens an earlier one.
     */
    long lastWrittenVersion() {
        return lastWrittenVersion;
    }

    /**
     * Returns whether a chunk in use fails its checksum. Records have their own checksums, but MVStore's account of live
     * pages has none, and a wrong account would free pages that are still needed.
     */
    boolean hasDamagedChunk() {
        return getChunks().values().stream().anyMatch(chunk -> chunk.maxLenLive > 0 && !isIntact(chunk));
    }

    private boolean isIntact(SFChunk chunk) {
        boolean withinFile =
                chunk.block >= HEADER_BLOCKS && chunk.len > 0 && chunk.block <= size() / BLOCK_BYTES - chunk.len;
        return withinFile && sealOf(chunk).intact();
    }

    private ChunkSeal sealOf(SFChunk chunk) {
        return ChunkSeal.read(readFully(chunk, chunk.block * BLOCK_BYTES, chunk.len * BLOCK_BYTES));
    }

    @Override
    protected void readStoreHeader(boolean recoveryMode) {
        lastWrittenVersion = FileHeader.version(this);
        markedClean = FileHeader.isMarkedClean(this);
        if (!markedClean) {
            usableEnds = usableChunks().stream()
                    .map(chunk -> (chunk.block + chunk.len) * BLOCK_BYTES)
                    .collect(Collectors.toSet());
        }
        super.readStoreHeader(!markedClean);
        usableEnds = null;
    }

    private List<SFChunk> usableChunks() {
        List<SFChunk> intact = new ArrayList<>();
        List<SFChunk> broken = new ArrayList<>();
        long synced = 0;
        long blocks = Math.max(HEADER_BLOCKS, size() / BLOCK_BYTES);
        for (SFChunk chunk = discoverChunk(blocks); chunk != null; chunk = discoverChunk(chunk.block)) {
            if (readChunkHeaderAndFooter(chunk.block, chunk.id) != null) {
                ChunkSeal seal = sealOf(chunk);
                (seal.intact() ? intact : broken).add(chunk);
                synced = Math.max(synced, seal.syncedVersion());
            }
        }
        removeAbandoned(intact);
        List<SFChunk> usable = new ArrayList<>(intact);
        for (SFChunk chunk : broken) {
            // Compaction copies synced chunks, and a power cut can tear the copy.
            if (chunk.version <= synced && intact.stream().noneMatch(other -> other.version == chunk.version)) {
                usable.add(chunk);
            }
            lastWrittenVersion = Math.max(lastWrittenVersion, chunk.version);
        }
        return usable;
    }

    private void removeAbandoned(List<SFChunk> chunks) {
        chunks.stream()
                .filter(chunk -> chunk.version >= lastWrittenVersion)
                .max(Comparator.<SFChunk>comparingLong(chunk -> chunk.time).thenComparingLong(chunk -> chunk.version))
                .ifPresent(last -> {
                    lastWrittenVersion = last.version;
                    chunks.removeIf(chunk -> chunk.version >= last.version && chunk.time < last.time);
                });
    }

    /** Hides unusable chunks from MVStore's search, by reading their footers as zeros. */
    @Override
    public ByteBuffer readFully(@Nullable SFChunk chunk, long position, int length) {
        boolean footer = chunk == null && length == ChunkSeal.FOOTER_BYTES;
        return footer && usableEnds != null && !usableEnds.contains(position + length)
                ? ByteBuffer.allocate(length)
                : super.readFully(chunk, position, length);
    }

    @Override
    protected void writeFully(@Nullable SFChunk chunk, long position, ByteBuffer bytes) {
        if (position == 0) {
            markedClean = storeHeader.containsKey("clean");
        } else if (markedClean) {
            withdrawCleanMark();
        }
        if (chunk != null) {
            ChunkSeal.write(bytes, syncedVersion);
        }
        super.writeFully(chunk, position, bytes);
    }

    /**
     * Erases the header's second copy. MVStore removes the mark of a clean close only after it has written a chunk, so a
     * crash could leave the mark on a file that has changed.
     */
    private void withdrawCleanMark() {
        super.writeFully(null, BLOCK_BYTES, ByteBuffer.allocate(BLOCK_BYTES));
        sync();
        markedClean = false;
    }

    @Override
    public void sync() {
        super.sync();
        syncedVersion = lastChunkVersion();
    }
}
