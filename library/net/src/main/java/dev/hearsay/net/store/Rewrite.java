package dev.hearsay.net.store;

import dev.hearsay.core.Prng;
import dev.hearsay.core.state.Entry;
import dev.hearsay.net.store.EntryStore.Kept;
import dev.hearsay.node.file.AtomicFile;
import dev.hearsay.node.file.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts or repairs a file at a start: drafts a log behind the old content, and keeps a copy of that content.
 *
 * <p>A <em>trailer</em> behind the draft is written first, and names the old length and the time of the first attempt.
 * After a kill, the next attempt therefore reuses the draft's place and the copy's name.
 */
final class Rewrite {
    /** The length, the time and a seal. Aligned to its size, a trailer lies in one sector. */
    private static final int TRAILER_BYTES = 32;

    private static final int COPY_BYTES = 256 << 10;
    private static final Logger log = LoggerFactory.getLogger(Rewrite.class);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS").withZone(ZoneOffset.UTC);

    private final RawFile file;
    private final Path path;
    private final int step;
    private final Kept kept;
    private final long logBytes;

    /** Of the old header and entries, so that a trailer counts only for the content that it was written for. */
    private final long digest;

    private long length;
    private long millis = System.currentTimeMillis();

    Rewrite(RawFile file, Path path, int step, Kept kept) throws IOException {
        this.file = file;
        this.path = path;
        this.step = step;
        this.kept = kept;
        this.logBytes = LogRecords.logBytes(
                kept.entries().stream().mapToLong(LogRecords::recordBytes).sum(), kept.marks());
        this.digest = LogRecords.checksum(file.readPadded(0, LogHeader.BYTES), 0, LogHeader.BYTES)
                + kept.entries().stream().mapToLong(Entry::hash).sum();
        this.length = file.length();
    }

    boolean hasRoom() {
        return file.freeBytes() > logBytes + LogHeader.FRONT + step;
    }

    /** Returns the new log, whose {@link LogFile#trim} puts it in force. A failure leaves the old content. */
    LogFile draft() throws IOException {
        if (length == 0) {
            return LogFile.draft(file, step, 0, kept.entries(), kept.marks());
        }
        ByteBuffer last = file.readPadded(Math.max(0, length - TRAILER_BYTES), TRAILER_BYTES);
        if (last.equals(trailer(last.getLong(0), last.getLong(Long.BYTES)))) {
            length = last.getLong();
            millis = last.getLong();
        }
        Path partial = path.resolveSibling(path.getFileName() + ".partial");
        var _ = partial.toFile().delete();
        LogFile draft;
        try {
            long end = Math.max(LogHeader.FRONT, length) + logBytes;
            file.write(trailer(length, millis), (end / TRAILER_BYTES + 1) * TRAILER_BYTES);
            file.sync();
            draft = LogFile.draft(file, step, length, kept.entries(), kept.marks());
        } catch (IOException e) {
            file.truncate(length);
            throw withNeed(e);
        }
        report(keepCopy(partial));
        var _ = partial.toFile().delete();
        return draft;
    }

    private ByteBuffer trailer(long oldLength, long time) {
        return ByteBuffer.allocate(TRAILER_BYTES)
                .putLong(oldLength)
                .putLong(time)
                .putLong(Prng.mix(Prng.mix(digest + oldLength) + time + 1))
                .clear();
    }

    /** The amount includes the room that the new log needs for its first writes. */
    private IOException withNeed(IOException e) {
        long needed = logBytes + LogStore.deletionRoom(step) + step;
        long free = Math.min(needed, file.freeBytes());
        return new IOException(StoreErrors.reason(e) + ". Its " + (kept.damaged() > 0 ? "repair" : "conversion")
                + " needs " + StoreErrors.megabytes(needed) + " of free space"
                + (free < needed
                        ? ", which is " + StoreErrors.megabytes(needed - free) + " more than the disk has"
                        : ""));
    }

    /** Returns a sentence for the log. */
    private String keepCopy(Path partial) {
        String suffix = (kept.damaged() > 0 ? ".damaged-" : ".format1-") + TIME.format(Instant.ofEpochMilli(millis));
        Path copy = path.resolveSibling(path.getFileName() + suffix);
        if (Files.notExists(copy)) {
            if (file.freeBytes() < length + LogStore.roomBeside(logBytes, step)) {
                return "The disk has no room for a copy of the old file";
            }
            try {
                try (FileChannel out = PrivateFiles.open(partial)) {
                    for (long at = 0; at < length; at += COPY_BYTES) {
                        ByteBuffer part = file.readPadded(at, (int) Math.min(COPY_BYTES, length - at));
                        while (part.hasRemaining()) {
                            out.write(part);
                        }
                    }
                    out.force(true);
                }
                AtomicFile.rename(partial, copy);
            } catch (IOException e) {
                return "No copy of the old file could be kept: " + StoreErrors.reason(e);
            }
        }
        return "The old file is kept as " + copy;
    }

    private void report(String copy) {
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
    }
}
