package dev.hearsay.net.store;

import static java.util.Objects.requireNonNull;

import dev.hearsay.HearsayException;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.EntryStore.Marks;
import dev.hearsay.net.store.LogReader.Replay;
import dev.hearsay.node.file.AtomicFile;
import dev.hearsay.node.file.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Opens state stores. A damaged file, or one of an earlier format, is rewritten in place. */
final class StoreFiles {
    private StoreFiles() {}

    /** An open store, what was in it, and its file, which is no symbolic link. */
    record Opened(EntryStore store, Kept kept, Path file, RawFile raw) {}

    /** Returns the file in which releases up to 0.7 reserved room for deletions. */
    static Path oldReserve(Path store) {
        return store.resolveSibling(store.getFileName() + ".reserve");
    }

    /**
     * Opens and reads the file, or makes it. A failure leaves the file's content in force. A symbolic link stays, and
     * stands for its target.
     *
     * @throws HearsayException if it is in use, may not or cannot be read or written, or is another program's or a
     *     newer version's
     */
    static Opened open(Path path, boolean sync) {
        try {
            Path target = AtomicFile.followLinks(path);
            checkAccess(target);
            return openTarget(target, sync);
        } catch (IOException e) {
            throw StoreErrors.cannotOpen(path, e);
        }
    }

    private static Opened openTarget(Path path, boolean sync) throws IOException {
        boolean isNew = Files.notExists(path);
        RawFile file = LockedFile.open(path);
        try {
            Opened opened = open(file, path, sync, LogStore.STEP_BYTES);
            if (isNew) {
                Folders.sync(path);
            }
            return opened;
        } catch (IOException | RuntimeException | Error e) {
            try (file) {
                if (isNew) {
                    // Half a header would look like damage at the next start.
                    Files.deleteIfExists(path);
                }
            } catch (IOException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
    }

    /**
     * Opens the store in a file.
     *
     * @param path beside which a copy is kept if the file is rewritten
     * @param step see {@link LogStore#STEP_BYTES}
     */
    static Opened open(RawFile file, Path path, boolean sync, int step) throws IOException {
        if (LogHeader.read(file) != null) {
            // Before the reading: a writer that has lost its lock acknowledges nothing after this.
            file.claim();
        }
        LogHeader header = LogHeader.read(file);
        Replay found = header == null ? readWithoutLog(file) : LogReader.read(file, header);
        Marks marks = found.marks();
        if (found.damaged() > 0) {
            // The member no longer has everything up to the stamp at which it agreed with another.
            marks = new Marks(marks.replicas(), 0, marks.dropped());
        }
        Kept kept = new Kept(List.copyOf(found.live().slots()), marks, found.damaged());
        // The folder may be read-only.
        var _ = oldReserve(path).toFile().delete();
        Rewrite rewrite = header != null && kept.damaged() == 0 ? null : new Rewrite(file, path, step, kept);
        LogStore store;
        if (rewrite != null && (header == null || rewrite.hasRoom())) {
            found.live().setAllStale(false);
            store = new LogStore(file, sync, step, rewrite.draft(), found.live(), marks);
            store.start();
        } else {
            // A damaged log can go on too, and its next compaction removes the holes.
            LogFile records = new LogFile(file, step, requireNonNull(header), found.end());
            store = new LogStore(file, sync, step, records, found.live(), found.marks());
            store.start();
            if (!marks.equals(found.marks())) {
                store.write(Map.of(), marks);
            }
        }
        file.claim();
        return new Opened(store, kept, path, file);
    }

    private static Replay readWithoutLog(RawFile file) throws IOException {
        Kept kept = file.length() == 0 ? new Kept(List.of(), Marks.NONE, 0) : FormatOneReader.read(file);
        LiveEntries live = new LiveEntries();
        kept.entries().forEach(entry -> live.put(entry, false));
        return new Replay(live, kept.marks(), 0, kept.damaged());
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
}
