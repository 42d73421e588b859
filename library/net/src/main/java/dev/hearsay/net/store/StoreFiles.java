package dev.hearsay.net.store;

import dev.hearsay.HearsayException;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.EntryStore.Marks;
import dev.hearsay.node.file.AtomicFile;
import dev.hearsay.node.file.Folders;
import dev.hearsay.node.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens state stores, and moves damaged ones aside. */
final class StoreFiles {
    private static final Logger log = LoggerFactory.getLogger(StoreFiles.class);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").withZone(ZoneOffset.UTC);

    private StoreFiles() {}

    /** An open store, what was in it, and its file, which is no symbolic link. */
    record Opened(EntryStore store, Kept kept, Path file) {}

    /**
     * Opens and reads the file, or makes it. A damaged file is moved aside, and replaced by one with its intact
     * entries. Any other failure leaves the file as it is. A symbolic link stays, and all this happens to its target.
     *
     * @throws HearsayException if it is in use, may not or cannot be read or written, or is another program's or a
     *     newer version's
     */
    static Opened open(Path path, boolean sync) {
        Path file = followLinks(path);
        checkAccess(file);
        boolean there = Files.exists(file, LinkOption.NOFOLLOW_LINKS);
        createIfMissing(file);
        try {
            MvStoreFile store = new MvStoreFile(file, sync);
            Kept kept = read(store);
            if (kept.damaged() == 0) {
                if (!there) {
                    Folders.sync(file);
                }
                return new Opened(store, kept, file);
            }
            store.abandon();
            requireReadable(file, DiskFault.reading(file), null);
            return writeAnew(file, sync, kept, !store.isVersionWhole());
        } catch (HearsayException e) {
            throw e;
        } catch (RuntimeException | AssertionError e) {
            requireDamage(file, there, e);
            log.warn("state store {}: cannot be opened: {}", file, e.getMessage());
            return writeAnew(file, sync, new Kept(List.of(), Marks.NONE, 1), true);
        }
    }

    private static Path followLinks(Path path) {
        try {
            return AtomicFile.followLinks(path);
        } catch (IOException e) {
            throw refused(path, DiskFault.describe(e), e);
        }
    }

    /** Creates a missing file, whose mode MVStore would leave to the umask. */
    private static void createIfMissing(Path file) {
        try {
            if (!Files.exists(file)) {
                PrivateFiles.open(file).close();
            }
        } catch (IOException e) {
            throw refused(file, DiskFault.describe(e), e);
        }
    }

    private static Kept read(MvStoreFile store) {
        try {
            return store.read();
        } catch (RuntimeException | Error e) {
            store.abandon();
            throw e;
        }
    }

    /** Throws unless the failure is due to damaged content. */
    private static void requireDamage(Path file, boolean there, Throwable e) {
        if (MvStoreFile.inUse(e)) {
            throw new HearsayException(
                    "the state store " + file + " is in use: each member needs a file of its own", e);
        }
        if (MvStoreFile.newer(e)) {
            throw new HearsayException(
                    "the state store " + file + " has a format of a later version: " + e.getMessage(), e);
        }
        if (!there) {
            discard(file);
            throw refused(file, DiskFault.describe(e), e);
        }
        String fault = DiskFault.of(e);
        requireReadable(file, fault == null ? DiskFault.reading(file) : fault, e);
        try {
            if (FileHeader.foreign(file)) {
                throw MvStoreFile.foreign(file);
            }
        } catch (IOException second) {
            throw refused(file, DiskFault.describe(second), second);
        }
    }

    private static void requireReadable(Path file, @Nullable String fault, @Nullable Throwable e) {
        if (fault != null) {
            throw refused(file, fault, e);
        }
    }

    private static HearsayException refused(Path file, String fault, @Nullable Throwable e) {
        return new HearsayException(
                "cannot open the state store " + file + ": " + fault
                        + "; the file is left as it is: fix that and start again, or start without a store",
                e);
    }

    /** Deletes a file that could not be made. Half a header would look like damage at the next start. */
    private static void discard(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            log.warn("state store {}: the incomplete new file could not be deleted: {}", file, DiskFault.describe(e));
        }
    }

    /**
     * Copies the intact entries to a new file, which replaces the old one. A damaged page cannot be written either.
     *
     * @param withEarlier whether to add the entries of an earlier version. A whole version would only regain dropped ones
     */
    private static Opened writeAnew(Path file, boolean sync, Kept damaged, boolean withEarlier) {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try {
            Kept kept = withEarlier ? damaged.with(EarlierVersion.entries(file, fresh)) : damaged;
            Files.deleteIfExists(fresh);
            createIfMissing(fresh);
            EntryStore copy = new MvStoreFile(fresh, true);
            try {
                Map<EntryId, Optional<Entry>> all = new LinkedHashMap<>();
                kept.entries().forEach(entry -> all.put(entry.id(), Optional.of(entry)));
                copy.write(all, kept.marks());
            } finally {
                copy.close();
            }
            Path aside = keepAside(file);
            if (kept.entries().isEmpty()) {
                log.error(
                        "state store {}: nothing in it can be read; it is kept as {}, and this member starts empty and fetches the state from others",
                        file,
                        aside);
            } else {
                log.warn("state store {}: is rewritten. The damaged file is kept as {}", file, aside);
            }
            AtomicFile.rename(fresh, file);
            return new Opened(new MvStoreFile(file, sync), kept, file);
        } catch (IOException e) {
            throw new HearsayException(
                    "the state store " + file + " is damaged and cannot be rewritten: " + DiskFault.describe(e), e);
        }
    }

    private static void checkAccess(Path file) {
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null || !Files.isDirectory(directory)) {
            throw new HearsayException(
                    "cannot create the state store " + file + ": there is no directory " + directory, null);
        }
        boolean usable = Files.exists(file)
                ? Files.isRegularFile(file) && Files.isReadable(file) && Files.isWritable(file)
                : Files.isWritable(directory);
        if (!usable) {
            throw new HearsayException(
                    "cannot read and write the state store " + file
                            + "; make it a file that this user may write, or start without one",
                    null);
        }
    }

    /**
     * Gives the file a second name. It keeps the first until it is replaced, so a crash in between leaves the node a
     * store.
     */
    private static Path keepAside(Path file) {
        Path aside = file.resolveSibling(file.getFileName() + ".damaged-" + TIME.format(Instant.now()));
        try {
            return Files.createLink(aside, file);
        } catch (UnsupportedOperationException | IOException e) {
            return moveAside(file, aside);
        }
    }

    private static Path moveAside(Path file, Path aside) {
        try {
            return Files.move(file, aside);
        } catch (IOException e) {
            throw new HearsayException(
                    "the state store " + file + " is damaged and cannot be moved aside to " + aside + ": "
                            + DiskFault.describe(e),
                    e);
        }
    }
}
