package dev.hearsay.net.store;

import dev.hearsay.HearsayException;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.EntryStore.Marks;
import dev.hearsay.node.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Merges the state stores of nodes that do not run, with the result that an exchange between them would have. */
public final class StoreMerge {
    private StoreMerge() {}

    /**
     * Moves all entries of one store into another, which need not exist. The source is deleted only when the disk has
     * the target, so a crash loses nothing. Symbolic links stay, and stand for their targets.
     *
     * @throws HearsayException if a store is in use, or cannot be read or written
     */
    public static void move(Path source, Path target) {
        try {
            Files.deleteIfExists(StoreFiles.oldReserve(AtomicFile.followLinks(source)));
            // A link may lead to another disk, where a move is a copy that is not synced.
            if (Files.notExists(target, LinkOption.NOFOLLOW_LINKS) && !Files.isSymbolicLink(source)) {
                Files.move(source, target);
                return;
            }
            StoreFiles.Opened from = StoreFiles.open(source, false);
            from.store().close();
            StoreFiles.Opened to = StoreFiles.open(target, true);
            try {
                to.store()
                        .write(
                                news(from.kept(), to.kept()),
                                marks(from.kept().marks(), to.kept().marks()));
            } finally {
                to.store().close();
            }
            if (!Files.isSameFile(source, target)) {
                Files.delete(from.file());
            }
        } catch (IOException e) {
            throw new HearsayException(
                    "cannot merge the state store " + source + " into " + target + ": " + StoreErrors.reason(e), e);
        }
    }

    private static Map<EntryId, Optional<Entry>> news(Kept from, Kept to) {
        Set<Entry> known = new HashSet<>(to.entries());
        Map<EntryId, Optional<Entry>> news = new LinkedHashMap<>();
        for (Entry entry : to.with(from.entries()).entries()) {
            if (!known.contains(entry)) {
                news.put(entry.id(), Optional.of(entry));
            }
        }
        return news;
    }

    private static Marks marks(Marks one, Marks other) {
        Set<Long> replicas = new LinkedHashSet<>(one.replicas());
        replicas.addAll(other.replicas());
        return new Marks(replicas, Math.min(one.synced(), other.synced()), Math.max(one.dropped(), other.dropped()));
    }
}
