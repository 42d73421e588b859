package dev.hearsay.net.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hearsay.HearsayException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the commits in a file of {@linkplain FormatOneReader format 1}. Each commit wrote one <em>chunk</em>, with the
 * next version, into any free space. The header's hints can be out of date, so the whole file is searched.
 *
 * <p>The search skips two kinds of chunks:
 *
 * <ul>
 *   <li>A <em>torn</em> chunk fails its {@link ChunkSeal}, and was never synced. A synced one is damaged, and stays.
 *   <li>An <em>abandoned</em> chunk was missed at a start of release 0.4.0, which then used its version again. It would
 *       undo later writes and deletions. Only its time gives it away, which never decreases within one history.
 * </ul>
 */
final class ChunkIndex {
    static final int BLOCK_BYTES = 4096;

    private static final int LINE_BYTES = 512;
    private static final int MVSTORE_FORMAT = 3;
    private static final Pattern NUMBER = Pattern.compile("[0-9a-f]{1,16}");

    /**
     * @param offset in the file
     * @param layout a reference to the table of contents; 0 if that is unknown
     */
    record Chunk(long id, long version, long time, long offset, long layout, ChunkSeal seal) {}

    private final RawFile file;
    private final List<Chunk> chunks = new ArrayList<>();
    private final Map<Long, Chunk> byId = new HashMap<>();
    private final Map<Long, Chunk> byOffset = new HashMap<>();
    private final boolean headerLost;
    private long lastWritten;
    private long synced;

    /** @throws HearsayException if the file is another program's */
    ChunkIndex(RawFile file) throws IOException {
        this.file = file;
        String first = line(0);
        String second = line(BLOCK_BYTES);
        if (isForeign(first, second)) {
            throw StoreErrors.foreign(file);
        }
        String header = field(first, "format") == MVSTORE_FORMAT ? first : second;
        headerLost = field(header, "format") != MVSTORE_FORMAT || file.length() < 2 * BLOCK_BYTES;
        lastWritten = headerLost ? 0 : field(header, "version");
        scan();
        if (first.equals(second) && field(header, "clean") == 1) {
            synced = Math.max(synced, lastWritten);
            addIfMissed(header);
        }
        removeAbandoned();
        chunks.forEach(chunk -> lastWritten = Math.max(lastWritten, chunk.seal.intact() ? 0 : chunk.version));
        chunks.removeIf(chunk -> !chunk.seal.intact() && chunk.version > synced);
        // Compaction copied synced chunks, and a power cut can have torn the copy.
        chunks.sort(Comparator.comparingLong(Chunk::version)
                .thenComparing(chunk -> chunk.seal.intact())
                .thenComparingLong(Chunk::time)
                .reversed());
        for (Chunk chunk : chunks) {
            byId.putIfAbsent(chunk.id, chunk);
            byOffset.put(chunk.offset, chunk);
        }
    }

    /** Zeros are not foreign, because a power cut may leave them. Nor is a log with damaged headers. */
    private boolean isForeign(String first, String second) throws IOException {
        if (!first.startsWith("H:") && !second.startsWith("H:")) {
            return !file.readPadded(0, 2 * BLOCK_BYTES).equals(ByteBuffer.allocate(2 * BLOCK_BYTES));
        }
        return first.equals(second)
                && field(first, "format") != MVSTORE_FORMAT
                && !LogHeader.FIRST_LINE.startsWith(first);
    }

    private void scan() throws IOException {
        long length = file.length();
        for (long offset = 2 * BLOCK_BYTES; offset + BLOCK_BYTES <= length; offset += BLOCK_BYTES) {
            String head = line(offset);
            long blocks = head.startsWith("chunk:") ? field(head, "len") : 0;
            if (blocks > 0 && blocks <= (length - offset) / BLOCK_BYTES) {
                long footerAt = offset + blocks * BLOCK_BYTES - ChunkSeal.FOOTER_BYTES;
                String footer = line(footerAt);
                long id = field(head, "chunk");
                long version = field(head, "version");
                if (footer.startsWith("chunk:")
                        && field(footer, "chunk") == id
                        && field(footer, "version") == version) {
                    ChunkSeal seal = ChunkSeal.read(file, offset, footerAt, footer);
                    synced = Math.max(synced, seal.syncedVersion());
                    chunks.add(new Chunk(id, version, field(head, "time"), offset, field(head, "root"), seal));
                }
            }
        }
    }

    /** The header of a closed file leads to the last chunk, even if the chunk's first or last line is damaged. */
    private void addIfMissed(String header) throws IOException {
        long offset = field(header, "block") * BLOCK_BYTES;
        if (offset > 0 && offset < file.length() && chunks.stream().noneMatch(chunk -> chunk.version == lastWritten)) {
            String head = line(offset);
            chunks.add(
                    new Chunk(field(header, "chunk"), lastWritten, 0, offset, field(head, "root"), ChunkSeal.BROKEN));
        }
    }

    private void removeAbandoned() {
        chunks.stream()
                .filter(chunk -> chunk.seal.intact() && chunk.version >= lastWritten)
                .max(Comparator.comparingLong(Chunk::time).thenComparingLong(Chunk::version))
                .ifPresent(last -> {
                    lastWritten = last.version;
                    chunks.removeIf(
                            chunk -> chunk.seal.intact() && chunk.version >= last.version && chunk.time < last.time);
                });
    }

    List<Chunk> newestFirst() {
        return chunks;
    }

    /** Returns the chunk with an id, preferably the one at that offset; null if there is none. */
    @Nullable Chunk find(long id, long offset) {
        Chunk chunk = byOffset.get(offset);
        return chunk != null && chunk.id == id && chunk.seal.intact() ? chunk : byId.get(id);
    }

    /** Returns the newest version of which the file has a trace. */
    long lastWritten() {
        return lastWritten;
    }

    /** Returns the newest version that is known to have reached the disk. */
    long synced() {
        return synced;
    }

    boolean isHeaderLost() {
        return headerLost;
    }

    private String line(long offset) throws IOException {
        String text = new String(file.readPadded(offset, LINE_BYTES).array(), ISO_8859_1);
        int end = text.indexOf('\n');
        return end < 0 ? text : text.substring(0, end);
    }

    /** Returns a number from a line like {@code chunk:1f,len:2}; 0 if it is missing or malformed. */
    static long field(String line, String name) {
        int at = ("," + line).indexOf("," + name + ":");
        Matcher number = NUMBER.matcher(line);
        return at >= 0 && number.region(at + name.length() + 1, line.length()).lookingAt() ? hex(number.group()) : 0;
    }

    static long hex(String text) {
        return Long.parseUnsignedLong(text, 16);
    }
}
