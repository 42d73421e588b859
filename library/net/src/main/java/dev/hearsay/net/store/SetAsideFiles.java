package dev.hearsay.net.store;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.file.AtomicFile;
import dev.hearsay.node.state.backup.BackupWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Saves entries that a node drops without a tombstone or an expiry, as backups that {@code hearsay state import} reads. They lie beside the
 * state store, or in the folder for temporary files if there is no store. Only their owner may read them.
 *
 * <p>This is rare, and must be on the disk before the store forgets the entries, so it blocks the node's loop.
 */
public final class SetAsideFiles {
    /** A file is written anew for each addition, up to this size. Then the next one begins. */
    private static final long FULL_BYTES = 1 << 20;

    private final @Nullable Path store;
    private final Map<EntryId, Entry> saved = new TreeMap<>();
    private @Nullable Path file;

    /** @param store the file of the state store; null if there is none */
    public SetAsideFiles(@Nullable Path store) {
        this.store = store;
    }

    /** Saves the entries, and returns a sentence for the log that says where they are, or why they are nowhere. */
    public String save(List<Entry> entries) {
        if (entries.stream().allMatch(entry -> entry.id().kind() == StateKind.FACT)) {
            return "Per-member values are not saved: their member writes them again";
        }
        try {
            Path target = file;
            if (target == null
                    || !Files.exists(target)
                    || Files.size(target) > FULL_BYTES
                    || entries.stream().anyMatch(entry -> saved.containsKey(entry.id()))) {
                saved.clear();
                target = create();
                file = target;
            }
            entries.forEach(entry -> saved.put(entry.id(), entry));
            AtomicFile.save(target, out -> {
                BackupWriter writer = new BackupWriter(out, System.currentTimeMillis());
                for (Entry entry : saved.values()) {
                    writer.write(entry);
                }
                return writer.finish();
            });
            return "To get them back, run: hearsay state import " + target;
        } catch (IOException e) {
            return "They could not be saved: " + e;
        }
    }

    private Path create() throws IOException {
        if (store == null) {
            return Files.createTempFile("hearsay-state.set-aside-", "");
        }
        Path target = AtomicFile.followLinks(store.toAbsolutePath());
        return Files.createTempFile(target.resolveSibling(""), target.getFileName() + ".set-aside-", "");
    }
}
