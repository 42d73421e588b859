package dev.hearsay.net.snapshot;

import dev.hearsay.core.Address;
import dev.hearsay.net.snapshot.SnapshotContent.Known;
import dev.hearsay.net.snapshot.SnapshotFile.Batch;
import dev.hearsay.net.snapshot.SnapshotFile.Change;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the batches of a {@link SnapshotFile}, and knows what the file should contain. Runs on one thread. */
final class SnapshotWriter {
    /** Least time between two writes (Serf's {@code flushInterval} and {@code clockUpdateInterval}). */
    static final long FLUSH_MILLIS = 500;

    /** How long a disk that has failed is left alone (Serf's {@code snapshotErrorRecoveryInterval}); also what limits the log. */
    static final long RETRY_MILLIS = 30_000;

    private static final Logger log = LoggerFactory.getLogger(SnapshotWriter.class);

    private final Path file;
    private final SnapshotLog disk;
    private final Map<String, Optional<Address>> failed;
    private final Map<String, Address> alive = new LinkedHashMap<>();
    private long clock;
    private long eventClock;
    private long queryClock;
    private boolean left;
    /** Whether the file lacks changes or has damaged lines, and so must be rewritten. */
    private boolean behind;

    private boolean failing;
    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong compactions = new AtomicLong();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    SnapshotWriter(Path file, SnapshotContent remembered, SnapshotLog disk) {
        this.failed = new LinkedHashMap<>(remembered.failed());
        this.file = file;
        this.disk = disk;
        for (Known known : remembered.alive()) {
            alive.put(known.name(), known.address());
        }
        this.clock = remembered.clock();
        this.eventClock = remembered.eventClock();
        this.queryClock = remembered.queryClock();
        this.behind = remembered.torn() || remembered.ignored() > 0;
    }

    /** Writes until the last batch. */
    void run(SnapshotFile source) {
        try (disk) {
            long due = after(behind ? FLUSH_MILLIS : 0);
            boolean last = false;
            while (!last) {
                Batch batch = source.take(due, behind);
                write(batch);
                due = after(behind ? RETRY_MILLIS : FLUSH_MILLIS);
                last = batch.last();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            log.warn("peer list file {}: the thread that writes it was interrupted: nothing more is remembered", file);
        } catch (IOException e) {
            log.warn("peer list file {}: cannot be closed: {}", file, e.getMessage());
        } finally {
            ended.complete(null);
        }
    }

    /** Completes when the last batch is written and the file closed. */
    CompletableFuture<Void> ended() {
        return ended;
    }

    long failures() {
        return failures.get();
    }

    long compactions() {
        return compactions.get();
    }

    private void write(Batch batch) {
        String lines = apply(batch);
        try {
            if (behind || disk.tooLong(alive.size() + failed.size())) {
                disk.rewrite(everything());
                compactions.incrementAndGet();
            } else if (!lines.isEmpty()) {
                disk.append(lines);
            }
            if (batch.left() || batch.last()) {
                disk.sync();
            }
            behind = false;
            if (failing) {
                failing = false;
                log.info("peer list file {}: written again", file);
            }
        } catch (IOException e) {
            behind = true;
            failing = true;
            failures.incrementAndGet();
            log.warn(
                    "peer list file {}: cannot be written, tried again in {} s: {}",
                    file,
                    RETRY_MILLIS / 1000,
                    e.getMessage());
        }
    }

    /** Applies the changes, and returns their lines. */
    private String apply(Batch batch) {
        StringBuilder lines = new StringBuilder();
        batch.changes().forEach((name, change) -> lines.append(apply(name, change)));
        if (batch.clock() > clock) {
            clock = batch.clock();
            lines.append("clock: ").append(clock).append('\n');
        }
        if (batch.eventClock() > eventClock) {
            eventClock = batch.eventClock();
            lines.append("event-clock: ").append(eventClock).append('\n');
        }
        if (batch.queryClock() > queryClock) {
            queryClock = batch.queryClock();
            lines.append("query-clock: ").append(queryClock).append('\n');
        }
        if (batch.left() && !left) {
            left = true;
            lines.append("leave\n");
        }
        return lines.toString();
    }

    /**
     * Returns the lines for one change, or nothing if the file has it already. At the limit, the member that was heard
     * of longest ago is dropped.
     */
    private String apply(String name, Change change) {
        Address before = alive.remove(name);
        boolean hadFailed = failed.remove(name) != null;
        Address address = change.address();
        if (address == null || (change.failed() && failed.size() >= SnapshotReader.MAX_NAMES)) {
            return before != null || hadFailed ? notAlive(name) : "";
        }
        boolean same = before != null && before.equals(address);
        if (change.failed()) {
            failed.put(name, Optional.of(address));
            return (same ? "" : alive(name, address)) + failed(name);
        }
        String displaced = "";
        if (alive.size() >= SnapshotReader.MAX_NAMES) {
            String eldest = alive.keySet().iterator().next();
            alive.remove(eldest);
            displaced = notAlive(eldest);
        }
        alive.put(name, address);
        return displaced + (same ? "" : alive(name, address));
    }

    private String everything() {
        StringBuilder lines = new StringBuilder();
        alive.forEach((name, address) -> lines.append(alive(name, address)));
        failed.forEach((name, address) ->
                lines.append(address.map(at -> alive(name, at)).orElse("")).append(failed(name)));
        lines.append("clock: ").append(clock).append('\n');
        lines.append("event-clock: ").append(eventClock).append('\n');
        lines.append("query-clock: ").append(queryClock).append('\n');
        return lines.append(left ? "leave\n" : "").toString();
    }

    private static String alive(String name, Address address) {
        return "alive: " + name + ' ' + address + '\n';
    }

    /** Serf rejoins no failed member, and takes the second line for a comment. */
    private static String failed(String name) {
        return notAlive(name) + SnapshotReader.FAILED + name + '\n';
    }

    private static String notAlive(String name) {
        return "not-alive: " + name + '\n';
    }

    private static long after(long millis) {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
