package dev.hearsay.net.store;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a full disk take deletions and the compaction after them, which need space before they free any.
 * A file beside the store reserves that space.
 * While the reserve is in use, only deletions are written. It is restored as soon as the disk has room.
 */
final class DeletionReserve implements EntryStore {

    /** A guess at the room that a few batches of deletions need. */
    static final int BYTES = 1 << 20;

    /** Deletions are written in small batches, so that as many as possible fit. */
    private static final int AT_ONCE = 32;

    private static final Logger log = LoggerFactory.getLogger(DeletionReserve.class);

    private final EntryStore store;
    private final Path file;
    private boolean lent;

    /** @param path the file of the store */
    DeletionReserve(EntryStore store, Path path) {
        this.store = store;
        this.file = beside(path);
        try {
            take();
        } catch (IOException e) {
            log.warn(
                    "state store {}: there is no room for a reserve of {} kB, without which a full disk may refuse deletions: {}",
                    path,
                    BYTES >> 10,
                    StoreErrors.reason(e));
        }
    }

    private void take() throws IOException {
        if (Files.exists(file) && Files.size(file) == BYTES) {
            return;
        }
        // Zeros would take no space where the file system compresses.
        byte[] content = new byte[BYTES];
        new Random(BYTES).nextBytes(content);
        try {
            PrivateFiles.open(file).close();
            Files.write(file, content);
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    /** Returns the file that reserves space for a store. */
    static Path beside(Path store) {
        return store.resolveSibling(store.getFileName() + ".reserve");
    }

    /** @throws PartlyKept if only deletions were kept */
    @Override
    public void write(Map<EntryId, Optional<Entry>> changes, Marks marks) throws IOException {
        IOException refused;
        try {
            if (lent) {
                take();
                lent = false;
            }
            store.write(changes, marks);
            return;
        } catch (IOException e) {
            refused = e;
        }
        List<EntryId> deletions = changes.entrySet().stream()
                .filter(change ->
                        change.getValue().isEmpty() || change.getValue().get().deleted())
                .map(Map.Entry::getKey)
                .toList();
        if (deletions.isEmpty()) {
            throw refused;
        }
        lent |= Files.deleteIfExists(file);
        Set<EntryId> kept = new HashSet<>();
        try {
            for (int i = 0; i < deletions.size(); i += AT_ONCE) {
                Map<EntryId, Optional<Entry>> some = new LinkedHashMap<>();
                for (EntryId id : deletions.subList(i, Math.min(i + AT_ONCE, deletions.size()))) {
                    some.put(id, changes.getOrDefault(id, Optional.empty()));
                }
                store.write(some, marks);
                kept.addAll(some.keySet());
            }
        } catch (IOException e) {
            refused = e;
        }
        if (kept.size() < changes.size()) {
            throw kept.isEmpty() ? refused : new PartlyKept(refused, kept);
        }
    }

    @Override
    public boolean compact() {
        return store.compact();
    }

    @Override
    public boolean tidy() {
        boolean more = store.tidy();
        long missing = store.missingBytes();
        if (missing > 0 && missing <= BYTES && file.toFile().delete()) {
            lent = true;
            // The next write would take the space back.
            for (boolean compacting = true; compacting; ) {
                compacting = store.compact();
            }
        }
        return more;
    }

    @Override
    public long bytes() {
        return store.bytes();
    }

    @Override
    public void close() {
        store.close();
    }
}
