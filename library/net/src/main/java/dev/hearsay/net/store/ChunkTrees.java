package dev.hearsay.net.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hearsay.net.store.ChunkIndex.Chunk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The trees of one commit in {@linkplain FormatOneReader format 1}. The <em>layout</em> tree has the place of each
 * chunk and the root of each other tree. A reference to a page holds a chunk's id and an offset in that chunk. A walk
 * skips and counts the pages that it cannot read.
 */
final class ChunkTrees {
    private static final String ROOT = "root.";
    private static final int CHUNK_SHIFT = 38;
    private static final int OFFSET_SHIFT = 6;

    /** Enough to pass over a damaged block or an ordinary page. */
    private static final int SEARCH_BYTES = 16 << 10;

    /** Protects the stack. Trees with large values have few keys in a page, and can be deep. */
    private static final int MAX_DEPTH = 256;

    private final RawFile file;
    private final long fileLength;
    private final ChunkIndex index;
    private final Chunk commit;
    private final Map<String, String> layout = new HashMap<>();
    private final Map<String, String> names = new HashMap<>();
    private final Set<Long> visited = new HashSet<>();
    private long lostPages;
    private boolean chunkMissing;
    private boolean chunkDamaged;

    ChunkTrees(RawFile file, ChunkIndex index, Chunk commit) throws IOException {
        this.file = file;
        this.fileLength = file.length();
        this.index = index;
        this.commit = commit;
        this.chunkDamaged = !commit.seal().intact();
        walk(commit.layout(), 0, into(layout));
        walk(root(layout.get("meta.id")), 0, into(names));
        layout.forEach((key, row) -> {
            if (key.startsWith("chunk.") && !row.contains(",livePages:0,")) {
                chunkMissing |= index.find(ChunkIndex.field(row, "chunk"), 0) == null;
            }
        });
    }

    /** Returns a reader that collects a tree of ASCII texts. */
    static BiConsumer<ByteBuffer, ByteBuffer> into(Map<String, String> texts) {
        return (key, value) -> texts.put(
                ISO_8859_1.decode(key).toString(), ISO_8859_1.decode(value).toString());
    }

    /** Passes on the keys and values of the tree with that name. */
    void read(String name, BiConsumer<ByteBuffer, ByteBuffer> reader) throws IOException {
        walk(root(names.get("name." + name)), 0, reader);
    }

    /** Passes on the keys and values below all unread roots, and below all unread pages of the commit's chunk. */
    void readRemainingPages(BiConsumer<ByteBuffer, ByteBuffer> reader) throws IOException {
        for (String key : layout.keySet()) {
            if (key.startsWith(ROOT)) {
                walk(root(key.substring(ROOT.length())), 0, reader);
            }
        }
        for (int offset = nextPage(0); offset > 0; ) {
            walk((commit.id() << CHUNK_SHIFT) | ((long) offset << OFFSET_SHIFT), 0, reader);
            offset = nextPage(offset + pageLength(commit.id(), commit.offset(), offset));
        }
    }

    /** Returns the offset of the next page in the commit's chunk, or 0 if none begins nearby. */
    private int nextPage(int from) throws IOException {
        ByteBuffer nearby = file.readPadded(commit.offset() + Integer.toUnsignedLong(from), SEARCH_BYTES);
        for (int i = 0; i + TreePage.PREFIX_BYTES <= SEARCH_BYTES; i++) {
            if (TreePage.length(nearby.position(i), commit.id(), from + i) > 0
                    && pageLength(commit.id(), commit.offset(), from + i) > 0) {
                return from + i;
            }
        }
        return 0;
    }

    /** Returns the reference to a tree's root, which is 0 for an empty tree. */
    private long root(@Nullable String tree) {
        try {
            lostPages += tree == null ? 1 : 0;
            return ChunkIndex.hex(layout.getOrDefault(ROOT + tree, "0"));
        } catch (NumberFormatException e) {
            lostPages++;
            return 0;
        }
    }

    private void walk(long reference, int depth, BiConsumer<ByteBuffer, ByteBuffer> reader) throws IOException {
        if (reference == 0 && depth == 0) {
            return;
        }
        TreePage page =
                depth <= MAX_DEPTH && visited.add(reference >>> OFFSET_SHIFT) ? page(reference) : TreePage.MISSING;
        lostPages += page.whole() ? 0 : 1;
        for (long child : page.children()) {
            walk(child, depth + 1, reader);
        }
        for (int i = 0; i < page.values().size(); i++) {
            reader.accept(page.keys().get(i), page.values().get(i));
        }
    }

    private TreePage page(long reference) throws IOException {
        long id = reference >>> CHUNK_SHIFT;
        long listedAt = ChunkIndex.field(layout.getOrDefault("chunk." + Long.toHexString(id), ""), "block")
                * ChunkIndex.BLOCK_BYTES;
        Chunk chunk = id == commit.id() ? commit : index.find(id, listedAt);
        chunkMissing |= chunk == null;
        chunkDamaged |= chunk == null || !chunk.seal().intact();
        long chunkAt = chunk == null ? listedAt : chunk.offset();
        int offset = (int) (reference >>> OFFSET_SHIFT);
        int length = pageLength(id, chunkAt, offset);
        return length == 0
                ? TreePage.MISSING
                : TreePage.parse(file.read(ByteBuffer.allocate(length), chunkAt + offset));
    }

    private int pageLength(long id, long chunkAt, int offset) throws IOException {
        if (chunkAt <= 0 || offset < 0 || chunkAt > fileLength) {
            return 0;
        }
        int length = TreePage.length(file.readPadded(chunkAt + offset, TreePage.PREFIX_BYTES), id, offset);
        return length <= fileLength - chunkAt - offset ? length : 0;
    }

    Chunk commit() {
        return commit;
    }

    boolean hasTree(String name) {
        return names.containsKey("name." + name);
    }

    /** Returns whether the file has every chunk that the commit needs. */
    boolean isComplete() {
        return !chunkMissing;
    }

    /** Returns whether a page was read from a damaged chunk. */
    boolean hasDamagedChunk() {
        return chunkDamaged;
    }

    long lostPages() {
        return lostPages;
    }
}
