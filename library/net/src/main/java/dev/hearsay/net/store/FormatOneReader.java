package dev.hearsay.net.store;

import dev.hearsay.HearsayException;
import dev.hearsay.core.state.Entry;
import dev.hearsay.net.store.ChunkIndex.Chunk;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.EntryStore.Marks;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Reads the state files of releases 0.1 to 0.6, and never writes. Those files have the layout of H2's MVStore:
 * copy-on-write trees, of which one has the entries and one the marks.
 *
 * <p>The result is the newest commit that has all its chunks. If that commit is damaged, the earlier commits back to a
 * synced one add what they still have.
 */
final class FormatOneReader {
    private static final String ENTRIES = "hearsay.entries";
    private static final String MARKS = "hearsay.marks";

    /** Bounds the time that a damaged file takes, because each commit is read in full. */
    private static final int MAX_SALVAGED_COMMITS = 4;

    private final RawFile file;
    private final ChunkIndex index;
    private final EntryRecord decoder = new EntryRecord();
    private final Map<String, String> marks = new HashMap<>();
    private long damaged;

    private FormatOneReader(RawFile file) throws IOException {
        this.file = file;
        this.index = new ChunkIndex(file);
    }

    /** @throws HearsayException if the file is another program's */
    static Kept read(RawFile file) throws IOException {
        return new FormatOneReader(file).readNewest();
    }

    private Kept readNewest() throws IOException {
        if (index.newestFirst().isEmpty()) {
            return new Kept(List.of(), Marks.NONE, index.isHeaderLost() || index.lastWritten() > 0 ? 1 : 0);
        }
        ChunkTrees trees = newestCommit();
        List<Entry> entries = new ArrayList<>();
        trees.read(MARKS, ChunkTrees.into(marks));
        trees.read(ENTRIES, into(entries));
        Marks read = new Marks(new LinkedHashSet<>(numbers("replicas")), number("synced"), number("dropped"));
        // A tree whose root is lost looks empty.
        boolean rootLost = entries.isEmpty() && number("filled") > 0;
        long lost = damaged + trees.lostPages() + (rootLost ? 1 : 0);
        if (lost > 0) {
            return salvage(trees, new Kept(entries, read, lost));
        }
        boolean wentBack = trees.commit().version() < index.lastWritten();
        return new Kept(entries, read, wentBack || trees.hasDamagedChunk() || index.isHeaderLost() ? 1 : 0);
    }

    /** A power cut explains missing chunks only back to the synced commit. Beyond it, the newest commit has the most. */
    private ChunkTrees newestCommit() throws IOException {
        for (Chunk chunk : index.newestFirst()) {
            if (chunk.version() >= index.synced()) {
                ChunkTrees trees = new ChunkTrees(file, index, chunk);
                if (trees.isComplete()) {
                    return trees;
                }
            }
        }
        return new ChunkTrees(file, index, index.newestFirst().get(0));
    }

    private Kept salvage(ChunkTrees newest, Kept found) throws IOException {
        // Damage may have cost a store the names of its trees.
        boolean mayBeOwn = newest.hasDamagedChunk() || namesOwnTree();
        Kept kept = found.with(remainingEntries(newest));
        if (!mayBeOwn && kept.entries().isEmpty()) {
            throw StoreErrors.foreign(file);
        }
        long version = newest.commit().version();
        long synced = marks.containsKey("disk") ? number("disk") : version;
        int tried = 0;
        for (Chunk chunk : index.newestFirst()) {
            boolean recent = chunk.version() >= synced && tried < MAX_SALVAGED_COMMITS;
            if (chunk.version() >= version || (!recent && chunk.version() > synced)) {
                continue;
            }
            ChunkTrees trees = new ChunkTrees(file, index, chunk);
            if (recent || trees.isComplete() || kept.entries().isEmpty()) {
                tried++;
                kept = kept.with(remainingEntries(trees));
                if (chunk.version() <= synced && trees.isComplete() && trees.hasTree(ENTRIES)) {
                    break;
                }
            }
        }
        return kept;
    }

    private boolean namesOwnTree() throws IOException {
        for (Chunk chunk : index.newestFirst()) {
            ChunkTrees trees = new ChunkTrees(file, index, chunk);
            if (trees.hasTree(ENTRIES) || trees.hasTree(MARKS)) {
                return true;
            }
        }
        return false;
    }

    /** An entry's hash tells it from the content of other trees, so this needs no table of contents. */
    private List<Entry> remainingEntries(ChunkTrees trees) throws IOException {
        List<Entry> entries = new ArrayList<>();
        trees.read(ENTRIES, into(entries));
        trees.readRemainingPages(into(entries));
        return entries;
    }

    private BiConsumer<ByteBuffer, ByteBuffer> into(List<Entry> entries) {
        return (key, value) -> {
            try {
                Entry entry = decoder.readVersion(decoder.readId(key), value);
                if (entry.intact()) {
                    entries.add(entry);
                } else {
                    damaged++;
                }
            } catch (IllegalArgumentException | BufferUnderflowException e) {
                damaged++;
            }
        };
    }

    private long number(String mark) {
        List<Long> numbers = numbers(mark);
        return numbers.isEmpty() ? 0 : numbers.get(0);
    }

    /** Reads a mark: hexadecimal numbers, separated by commas. */
    private List<Long> numbers(String mark) {
        String text = marks.getOrDefault(mark, "");
        try {
            return text.isEmpty()
                    ? List.of()
                    : Stream.of(text.split(",")).map(ChunkIndex::hex).toList();
        } catch (NumberFormatException e) {
            damaged++;
            return List.of();
        }
    }
}
