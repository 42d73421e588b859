package dev.hearsay.node.state.backup;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.StateBackup.Imported;
import dev.hearsay.api.internal.HearsayIOException;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.RestorePlan;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Write;
import dev.hearsay.node.callback.Promises;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One import, in three passes, of which only the last changes anything. The first checks the input and copies it to a temporary file. The
 * second compares it with the state, for room and for cleared counters. The third writes. Each holds one batch in memory.
 */
public final class StateImport {
    /** A batch is one turn of the node's loop and one batch of its store. Both limits are guesses that keep a turn at a few milliseconds. */
    private static final int BATCH_ENTRIES = 512;

    private static final int BATCH_BYTES = 1 << 18;

    /** A failure names at most so many counters. */
    private static final int MAX_NAMES = 1000;

    /** The member that an import writes to. */
    public interface Target {
        /** Returns its limits. */
        StateConfig config();

        /** Returns its time of day, in milliseconds since 1970. */
        long wallMillis();

        /** Returns a snapshot of its entries. */
        NavigableMap<EntryId, Entry> entries();

        /** Writes a batch when the member admits it, and completes with how many of its entries were needed. */
        CompletableFuture<Integer> write(Write.Restore batch);

        /** Adds to its {@link History}. Completes normally even if there is no room for that. */
        CompletableFuture<?> remember(History ended);

        /** Runs an action on a thread that may read files. */
        void execute(Runnable action);
    }

    private final Target target;
    private final StateConfig config;
    private final boolean overwrite;
    private final FileChannel copy;
    private final long takenMillis;
    private final History history;
    private final Set<String> inexact = new TreeSet<>();
    private long live;
    private long expired;
    private long written;

    private StateImport(Target target, boolean overwrite, BackupReader backup) throws IOException {
        this.target = target;
        this.config = target.config();
        this.overwrite = overwrite;
        this.takenMillis = backup.takenMillis();
        this.history = backup.history();
        this.copy = temporaryFile();
    }

    /**
     * Reads a backup and checks it against the target; {@link #write} must follow. It throws as {@link
     * dev.hearsay.api.StateBackup#importFrom} does.
     *
     * @param overwrite see {@link Write.Restore}
     */
    public static StateImport check(InputStream in, Target target, boolean overwrite) throws IOException {
        BackupReader backup = new BackupReader(in);
        StateImport checked = new StateImport(target, overwrite, backup);
        try {
            checked.copy(backup);
            checked.checkRoom();
            return checked;
        } catch (IOException | RuntimeException | Error e) {
            checked.deleteCopy();
            throw e;
        }
    }

    /** Writes the entries, one batch after the other, until all are written or {@code cancelled} says to stop. */
    public CompletableFuture<Imported> write(BooleanSupplier cancelled) {
        CompletableFuture<Imported> result = new CompletableFuture<>();
        try {
            writeNext(new Batches(), cancelled, result);
        } catch (IOException e) {
            fail(result, e);
        }
        return result.whenComplete((imported, failure) -> deleteCopy());
    }

    /** Returns the failure of an import that has written everything, but not certainly every count; otherwise null. */
    public @Nullable IOException doubt() {
        String message = "the import has written all entries, but counters were cleared, and the backup does not tell"
                + " which counts that removed. Check the values of these (" + inexact.size() + "): "
                + inexact.stream().limit(MAX_NAMES).toList();
        return inexact.isEmpty() ? null : new HearsayIOException(Verdict.ABANDONED, message);
    }

    private void writeNext(Batches batches, BooleanSupplier cancelled, CompletableFuture<Imported> result) {
        try {
            Write.Restore batch = batches.next();
            if (batch == null) {
                // Last, because only a whole import continues the backup.
                Imported imported = new Imported(Instant.ofEpochMilli(takenMillis), written, live - written, expired);
                var _ = target.remember(history.endedAt(takenMillis))
                        .whenComplete((done, failure) -> result.complete(imported));
            } else if (cancelled.getAsBoolean()) {
                fail(result, new CancellationException("it was cancelled"));
            } else {
                var _ = target.write(batch)
                        .whenCompleteAsync(
                                (count, failure) -> {
                                    if (failure == null) {
                                        written += count;
                                        writeNext(batches, cancelled, result);
                                    } else {
                                        fail(result, Promises.cause(failure));
                                    }
                                },
                                target::execute);
            }
        } catch (IOException | RuntimeException | Error e) {
            fail(result, e);
        }
    }

    private void fail(CompletableFuture<Imported> result, Throwable cause) {
        if (cause instanceof BackupNotNow && written == 0) {
            result.completeExceptionally(cause);
            return;
        }
        boolean passes =
                HearsayFailure.of(cause).map(HearsayFailure::retryMayHelp).orElse(true);
        result.completeExceptionally(new HearsayIOException(
                passes ? Verdict.UNCONFIRMED : Verdict.ABANDONED,
                "the import stopped after writing at least " + written + " of " + live
                        + " entries, and is safe to repeat: " + cause.getMessage(),
                cause));
    }

    private static FileChannel temporaryFile() throws IOException {
        try {
            return FileChannel.open(Files.createTempFile("hearsay-import-", null), READ, WRITE, DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw new HearsayIOException(
                    Verdict.REFUSED,
                    "an import needs a temporary file: set java.io.tmpdir to a writable folder (" + e + ")",
                    e);
        }
    }

    private void deleteCopy() {
        try {
            copy.close();
        } catch (IOException e) {
            // Nothing in it is needed any more, and the outcome of the import matters more.
        }
    }

    private void copy(BackupReader backup) throws IOException {
        BackupWriter writer = new BackupWriter(Channels.newOutputStream(copy), takenMillis);
        long wallMillis = target.wallMillis();
        long bytes = 0;
        for (Entry entry = backup.next(); entry != null; entry = backup.next()) {
            if (!entry.holds(wallMillis)) {
                expired++;
                continue;
            }
            checkValue(entry);
            live++;
            bytes += entry.bytes();
            // Also bounds the temporary file.
            checkLimits(live, bytes);
            writer.write(entry);
        }
        writer.finish();
    }

    private void checkValue(Entry entry) {
        EntryId id = entry.id();
        if (entry.value().length() > config.maxValueBytes()) {
            throw noRoom(
                    StateKind.text(id.kind()) + " '" + id.collection() + "' has a value of "
                            + entry.value().length() + " bytes, and the limit is " + config.maxValueBytes(),
                    "maxValueBytes (state_max_value)");
        }
    }

    private void checkRoom() throws IOException {
        NavigableMap<EntryId, Entry> state = target.entries();
        long wallMillis = target.wallMillis();
        long entries = state.size();
        long bytes = state.values().stream().mapToLong(Entry::bytes).sum();
        Batches batches = new Batches();
        for (Write.Restore batch = batches.next(); batch != null; batch = batches.next()) {
            RestorePlan plan = RestorePlan.of(state, batch, wallMillis);
            inexact.addAll(plan.inexact());
            for (Entry entry : plan.written()) {
                Entry known = state.get(entry.id());
                long growth = entry.bytes() - (known == null ? 0L : known.bytes());
                entries += known == null ? 1 : 0;
                bytes += growth;
                // A full state may be above its limits, and still takes what does not make it larger.
                checkLimits(known == null ? entries : 0, growth > 0 ? bytes : 0);
            }
        }
    }

    private void checkLimits(long entries, long bytes) {
        if (entries > config.maxEntries()) {
            throw noRoom(
                    "the state would have more than " + config.maxEntries() + " entries",
                    "maxEntries (state_max_entries)");
        }
        if (bytes > config.maxBytes()) {
            throw noRoom(
                    "the state would take more than " + config.maxBytes() + " bytes", "maxBytes (state_max_bytes)");
        }
    }

    private static HearsayStateException noRoom(String why, String setting) {
        return new HearsayStateException(
                Verdict.REFUSED, "the backup does not fit: " + why + ". Raise " + setting + " on all members");
    }

    /** One pass over the temporary file. */
    private final class Batches {
        /** Leaves room in the backlog for the application's own writes. */
        private final long mostBytes = Math.min(BATCH_BYTES, config.maxBacklogBytes() / 4);

        private final BackupReader reader;
        private @Nullable Entry next;

        Batches() throws IOException {
            reader = new BackupReader(Channels.newInputStream(copy.position(0)));
            next = reader.next();
        }

        /** Returns the next batch, or null at the end. */
        Write.@Nullable Restore next() throws IOException {
            List<Entry> batch = new ArrayList<>();
            long bytes = 0;
            for (; next != null; next = reader.next()) {
                boolean full = batch.size() >= BATCH_ENTRIES || bytes > mostBytes;
                if (full && !together(batch.get(batch.size() - 1).id(), next.id())) {
                    break;
                }
                batch.add(next);
                bytes += next.bytes();
            }
            return batch.isEmpty() ? null : new Write.Restore(batch, overwrite, takenMillis);
        }
    }

    /** Returns whether both belong to one set element or one register, which are restored as a whole. */
    private static boolean together(EntryId one, EntryId other) {
        return (one.kind() == StateKind.SET || one.kind() == StateKind.REGISTER)
                && one.kind() == other.kind()
                && one.collection().equals(other.collection())
                && one.key().equals(other.key());
    }
}
