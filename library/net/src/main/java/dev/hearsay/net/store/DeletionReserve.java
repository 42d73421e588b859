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
 * Lets a full disk take deletions, which need space before they free any. A file beside the store reserves that space.
 * While the reserve is in use, only deletions are written. It is restored as soon as the disk has room.
 */
final class DeletionReserve implements EntryStore {

    /** A guess at the room that a few batches of deletions need. */
    static final int BYTES = 1 << 20;

    /** Few enough to fit, even if each stands in another page. */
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
                    DiskFault.describe(e));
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

    @Override
    public Kept read() {
        return store.read();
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
        for (int i = 0; i < deletions.size(); i += AT_ONCE) {
            writeSome(deletions.subList(i, Math.min(i + AT_ONCE, deletions.size())), changes, marks, kept);
        }
        if (kept.size() < changes.size()) {
            throw kept.isEmpty() ? refused : new PartlyKept(refused, kept);
        }
    }

    /** Writes as many deletions as the disk takes. Each may need the space of a whole page. */
    private void writeSome(
            List<EntryId> deletions, Map<EntryId, Optional<Entry>> changes, Marks marks, Set<EntryId> kept) {
        Map<EntryId, Optional<Entry>> some = new LinkedHashMap<>();
        deletions.forEach(id -> some.put(id, changes.getOrDefault(id, Optional.empty())));
        try {
            store.write(some, marks);
            kept.addAll(deletions);
        } catch (IOException e) {
            int half = deletions.size() / 2;
            if (half > 0) {
                writeSome(deletions.subList(0, half), changes, marks, kept);
                writeSome(deletions.subList(half, deletions.size()), changes, marks, kept);
            }
        }
    }

    @Override
    public boolean tidy() {
        return store.tidy();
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
