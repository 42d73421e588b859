package dev.hearsay.net.snapshot;

import dev.hearsay.HearsayException;
import dev.hearsay.core.Address;
import dev.hearsay.node.file.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A snapshot file that a node keeps up to date. A thread of its own writes the changes at most every
 * {@value SnapshotWriter#FLUSH_MILLIS} ms, as in Serf. A crash loses the changes since then.
 *
 * <p>A full or broken disk does not stop the node. The failure is logged and counted, and every
 * {@value SnapshotWriter#RETRY_MILLIS} ms the writer tries to rewrite the file. While the disk hangs, the changes of at
 * most {@value SnapshotReader#MAX_NAMES} members wait, and further ones are lost.
 *
 * <p>Thread-safe. Only {@link #open} waits for the disk.
 */
public final class SnapshotFile {
    private static final Logger log = LoggerFactory.getLogger(SnapshotFile.class);

    /** How many damaged lines are logged one by one. */
    private static final int LOGGED_LINES = 10;

    private final SnapshotContent remembered;
    private final SnapshotWriter writer;
    private final AtomicLong notRecorded = new AtomicLong();

    private Map<String, Change> changes = new LinkedHashMap<>();
    private long clock;
    private long eventClock;
    private long queryClock;
    private boolean clocksMoved;
    private boolean left;
    private boolean goodbyeTaken;
    private boolean closing;

    private SnapshotFile(Path file, SnapshotContent remembered, SnapshotLog open) {
        this.remembered = remembered;
        this.clock = remembered.clock();
        this.eventClock = remembered.eventClock();
        this.queryClock = remembered.queryClock();
        this.writer = new SnapshotWriter(file, remembered, open);
    }

    /** The latest news of a member. The address is null if the member is forgotten. */
    record Change(@Nullable Address address, boolean failed) {}

    /** The changes since the last batch, the present clocks, and whether this batch is the last. */
    record Batch(
            Map<String, Change> changes, long clock, long eventClock, long queryClock, boolean left, boolean last) {}

    /**
     * Reads the file, or makes an empty one, and starts its writer.
     *
     * @param rejoinAfterLeave whether the members above a {@code leave} line still count
     * @param threads makes the thread that writes
     * @throws HearsayException if it cannot be read or written, or is another program's
     */
    public static SnapshotFile open(Path file, boolean rejoinAfterLeave, ThreadFactory threads) {
        try {
            SnapshotContent remembered = read(file, rejoinAfterLeave);
            if (remembered.ignored() > 0 || remembered.torn()) {
                requireSnapshot(file);
            }
            SnapshotLog disk = new SnapshotLog(file);
            if (remembered.ignored() > 0) {
                keep(file, disk);
            }
            if (!disk.claim()) {
                log.warn(
                        "peer list file {}: another member writes it, too, and overwrites this member's entries; give each a file of its own",
                        file);
            }
            SnapshotFile snapshot = new SnapshotFile(file, remembered, disk);
            Thread thread = threads.newThread(() -> snapshot.writer.run(snapshot));
            thread.setName("hearsay-snapshot-" + file.getFileName());
            thread.start();
            return snapshot;
        } catch (IOException e) {
            throw new HearsayException(
                    "cannot read and write the peer list file " + file + ": " + reason(e)
                            + "; make it a file that this user may write, or start without one",
                    e);
        }
    }

    private static SnapshotContent read(Path file, boolean rejoinAfterLeave) throws IOException {
        int[] damaged = new int[1];
        try (InputStream in = Files.newInputStream(file)) {
            SnapshotContent remembered = SnapshotReader.read(in, rejoinAfterLeave, (why, line) -> {
                if (++damaged[0] <= LOGGED_LINES) {
                    log.warn("peer list file {}: line {} is ignored, it {}", file, line, why);
                }
            });
            if (damaged[0] > LOGGED_LINES) {
                log.warn("peer list file {}: {} more lines are ignored", file, damaged[0] - LOGGED_LINES);
            }
            return remembered;
        } catch (NoSuchFileException e) {
            return SnapshotContent.NOTHING;
        }
    }

    /** Refuses another program's file, which a wrong setting must not destroy. */
    private static void requireSnapshot(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            if (!SnapshotReader.isSnapshot(in)) {
                throw new HearsayException(
                        file
                                + " is not a peer list file, but another program's file, and is left as it is; choose another file, or move this one away",
                        null);
            }
        }
    }

    /** Keeps a copy of a damaged file, which may still be of use to a person. */
    private static void keep(Path file, SnapshotLog disk) {
        try {
            log.warn("peer list file {}: is rewritten. The damaged file is kept as {}", file, disk.keep());
        } catch (IOException e) {
            log.warn("peer list file {}: is rewritten. The damaged file could not be kept: {}", file, reason(e));
        }
    }

    /** Returns the content at the time of opening. */
    public SnapshotContent remembered() {
        return remembered;
    }

    /** Records that a member has joined or come back. */
    public void alive(String name, Address address) {
        change(name, new Change(address, false));
    }

    /** Records that a member has left, or that the node no longer lists it. */
    public void notAlive(String name) {
        change(name, new Change(null, false));
    }

    /** Records that a member has failed. It may still run, because this node may be the one that is cut off. */
    public void failed(String name, Address address) {
        change(name, new Change(address, true));
    }

    /**
     * Records the Lamport times that the node has seen. Only later times are written.
     *
     * @param clockNow of intents
     * @param eventClockNow of the last user event that was delivered
     * @param queryClockNow of the last query that was delivered
     */
    public synchronized void clocks(long clockNow, long eventClockNow, long queryClockNow) {
        if (!left && (clockNow > clock || eventClockNow > eventClock || queryClockNow > queryClock)) {
            clock = Math.max(clock, clockNow);
            eventClock = Math.max(eventClock, eventClockNow);
            queryClock = Math.max(queryClock, queryClockNow);
            clocksMoved = true;
            notifyAll();
        }
    }

    /**
     * Records at once that this node leaves, and nothing after it. The next start rejoins only with
     * {@code rejoinAfterLeave}.
     */
    public synchronized void leave() {
        left = true;
        notifyAll();
    }

    /**
     * Writes the remaining changes, and ends the writer.
     *
     * @return completes, never with a failure, when the file is on the disk, or the disk has refused it
     */
    public synchronized CompletableFuture<Void> close() {
        closing = true;
        notifyAll();
        return writer.ended();
    }

    /** Returns how many writes have failed. */
    public long writeFailures() {
        return writer.failures();
    }

    /** Returns how often the file was rewritten. */
    public long compactions() {
        return writer.compactions();
    }

    /** Returns how many changes were left out, because a name does not fit into a line or too many waited. */
    public long notRecorded() {
        return notRecorded.get();
    }

    private synchronized void change(String name, Change change) {
        if (left) {
            return;
        }
        boolean room = changes.size() < SnapshotReader.MAX_NAMES || changes.containsKey(name);
        if (!room || !fitsLine(name)) {
            notRecorded.incrementAndGet();
            return;
        }
        changes.put(name, change);
        notifyAll();
    }

    /** Returns whether a name is safe to write. With a line break in its name, any member could write "leave". */
    private static boolean fitsLine(String name) {
        return !name.isEmpty()
                && name.indexOf('\n') < 0
                && name.getBytes(StandardCharsets.UTF_8).length <= SnapshotReader.MAX_NAME_BYTES;
    }

    /**
     * Waits until there is something to write and it is time to.
     *
     * @param due not before; a goodbye and the end do not wait for it. The clock of {@link System#nanoTime}
     * @param behind whether there is something to write anyway
     */
    synchronized Batch take(long due, boolean behind) throws InterruptedException {
        while (!closing && left == goodbyeTaken) {
            boolean idle = !behind && changes.isEmpty() && !clocksMoved;
            long early = due - System.nanoTime();
            if (idle) {
                wait();
            } else if (early > 0) {
                wait(early / 1_000_000 + 1);
            } else {
                break;
            }
        }
        Batch batch = new Batch(changes, clock, eventClock, queryClock, left, closing);
        changes = new LinkedHashMap<>();
        clocksMoved = false;
        goodbyeTaken = left;
        return batch;
    }

    private static String reason(IOException e) {
        return FileErrors.reason(e, "its directory does not exist");
    }
}
