package dev.hearsay.net.store;

import dev.hearsay.HearsayException;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.net.store.EntryStore.Marks;
import dev.hearsay.net.store.LogReader.Replay;
import dev.hearsay.node.file.AtomicFile;
import dev.hearsay.node.file.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens state stores. A damaged file, or one of an earlier format, is rewritten in place. */
final class StoreFiles {
    private static final int COPY_BYTES = 256 << 10;
    private static final Logger log = LoggerFactory.getLogger(StoreFiles.class);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").withZone(ZoneOffset.UTC);

    private StoreFiles() {}

    /** An open store, what was in it, and its file, which is no symbolic link. */
    record Opened(EntryStore store, Kept kept, Path file) {}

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
        LogHeader header = LogHeader.read(file);
        Replay found = header == null ? readWithoutLog(file) : LogReader.read(file, header);
        Marks marks = found.marks();
        if (found.damaged() > 0) {
            // The member no longer has everything up to the stamp at which it agreed with another.
            marks = new Marks(marks.replicas(), 0, marks.dropped());
        }
        Kept kept = new Kept(List.copyOf(found.live().slots()), marks, found.damaged());
        LogFile records = header != null && kept.damaged() == 0
                ? new LogFile(file, step, header, found.end())
                : rewrite(file, path, step, kept);
        LogStore store = new LogStore(file, sync, step, records, found.live(), marks);
        store.start();
        return new Opened(store, kept, path);
    }

    private static Replay readWithoutLog(RawFile file) throws IOException {
        Kept kept = file.length() == 0 ? new Kept(List.of(), Marks.NONE, 0) : FormatOneReader.read(file);
        LiveEntries live = new LiveEntries();
        kept.entries().forEach(live::put);
        return new Replay(live, kept.marks(), 0, kept.damaged());
    }

    /** The draft comes before the copy, which must not take the draft's room on the disk. */
    private static LogFile rewrite(RawFile file, Path path, int step, Kept kept) throws IOException {
        long length = file.length();
        LogFile draft = LogFile.draft(file, step, kept.entries(), kept.marks());
        if (length == 0) {
            return draft;
        }
        String copy = keepCopy(file, length, path, kept.damaged() > 0 ? ".damaged-" : ".format1-");
        if (kept.damaged() == 0) {
            log.info("state store {}: is converted to a format that releases up to 0.6 refuse. {}", path, copy);
        } else if (kept.entries().isEmpty()) {
            log.error(
                    "state store {}: nothing in it can be read, so this member starts empty and fetches the state from others. {}",
                    path,
                    copy);
        } else {
            log.warn(
                    "state store {}: is damaged in {} places, and is rewritten with its {} intact entries; others may still have the rest. {}",
                    path,
                    kept.damaged(),
                    kept.entries().size(),
                    copy);
        }
        return draft;
    }

    /** Copies the file's first bytes, and returns a sentence for the log. */
    private static String keepCopy(RawFile file, long length, Path path, String suffix) {
        Path copy = path.resolveSibling(path.getFileName() + suffix + TIME.format(Instant.now()));
        try {
            AtomicFile.save(copy, out -> {
                for (long at = 0; at < length; at += COPY_BYTES) {
                    out.write(file.readPadded(at, (int) Math.min(COPY_BYTES, length - at))
                            .array());
                }
                return length;
            });
            return "The old file is kept as " + copy;
        } catch (IOException e) {
            return "No copy of the old file could be kept: " + StoreErrors.reason(e);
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
}
