package dev.hearsay.net.store;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.net.store.EntryStore.Marks;
import dev.hearsay.node.state.store.StateStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a {@link StoreWriter} writes, when, and what it tells the callers. It has no I/O, clock or lock.
 *
 * <p>The writer works in rounds, and all that arrives during one round is the next one's batch. A round writes every
 * unsaved change. If the disk refuses that, the round tries the deletions alone, because they make room. Then it answers
 * the batch's callers:
 *
 * <pre>
 * begin --> Write of all -- refused --> Write of the deletions
 *   |            |                              |
 *   +------------+---------> Answer &lt;-----------+
 * </pre>
 *
 * <p>Only the last change of each id waits. What a failing queue retains is the difference between the state and the
 * file, so an entry that comes and goes leaves nothing behind.
 */
final class WriteQueue {
    /** How long the changes of other members gather, so a steady stream costs ten writes a second. A guess, like the next. */
    static final long PACE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long the mark of what others have may be out of date while nothing else is written. */
    static final long MARK_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** How often an idle writer checks that its file is still there. */
    static final long WATCH_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** An attempt encodes all unsaved changes, so a failing writer rests this many times as long, even if a caller waits. */
    private static final int REST_FACTOR = 4;

    /** The last round's writes choose among the first three. A file that is missing or taken over refuses every write. */
    enum State {
        /** The file has every change of the earlier rounds. */
        HEALTHY,
        /** The disk has refused the changes, and has taken no deletions either. */
        FAILING,
        /** The disk has refused the changes, but has taken the deletions among them. */
        DELETIONS_ONLY,
        /** No round follows, and changes are dropped. */
        ENDED
    }

    /** A caller that waits for all changes so far, or only for the deletions among them. */
    record Waiter(Consumer<@Nullable IOException> done, boolean forDeletions) {}

    /**
     * What a round has taken besides the changes.
     *
     * @param deletionReplaced whether a deletion was overwritten before its write, so that the deletions alone satisfy nobody
     * @param last whether the writer ends after this round
     */
    record Batch(List<Waiter> waiters, Marks marks, boolean deletionReplaced, boolean last, long began) {}

    /** What the writer does next in a round. */
    sealed interface Step {
        Batch batch();
    }

    /**
     * Write the changes with the batch's marks, and call {@link #onResult}. Only that call modifies the map.
     *
     * @param refusal null if these are all unsaved changes; otherwise why the disk has refused those
     */
    record Write(
            Batch batch,
            Map<EntryId, Optional<Entry>> changes,
            @Nullable IOException refusal) implements Step {
        boolean isWhole() {
            return refusal == null;
        }
    }

    /** Tell the batch's callers the result, which is null for a success. This ends the round. */
    record Answer(
            Batch batch,
            @Nullable IOException ofAll,
            @Nullable IOException ofDeletions) implements Step {
        void deliver() {
            for (Waiter waiter : batch.waiters) {
                waiter.done.accept(waiter.forDeletions && !batch.deletionReplaced ? ofDeletions : ofAll);
            }
        }
    }

    /** What an ended queue leaves behind. */
    record Remains(List<Waiter> waiters, int changes, String lastFailure) {}

    private final Predicate<EntryId> isInFile;
    private final Upkeep upkeep;
    private State state = State.HEALTHY;
    private boolean closing;

    /** Whether the writer sleeps for longer than its pace. Otherwise a change need not wake it. */
    private boolean idle;

    // The next batch.
    private Map<EntryId, Optional<Entry>> pending = new LinkedHashMap<>();
    private List<Waiter> waiters = new ArrayList<>();
    private Marks marks;
    private boolean deletionAwaited;
    private boolean deletionReplaced;

    /** The changes that are being written, or were refused. */
    private Map<EntryId, Optional<Entry>> unsaved = new LinkedHashMap<>();

    private long syncedInFile;
    private long writtenAt;
    private long attemptNanos;
    private String lastFailure = "the thread that writes it has ended early";

    WriteQueue(Marks stored, Predicate<EntryId> isInFile, Upkeep upkeep, long now) {
        this.isInFile = isInFile;
        this.upkeep = upkeep;
        this.marks = new Marks(Set.of(), stored.synced(), stored.dropped());
        this.syncedInFile = stored.synced();
        this.writtenAt = now;
    }

    State state() {
        return state;
    }

    int waiters() {
        return waiters.size();
    }

    /** Returns how many changes the disk has refused. */
    int refused() {
        return isFailing() ? unsaved.size() : 0;
    }

    int pending() {
        return pending.size();
    }

    /** Takes a change, which is null for a dropped entry. Returns whether to wake the writer. */
    boolean change(EntryId id, @Nullable Entry after) {
        if (state == State.ENDED) {
            return false;
        }
        // While a write hangs, the ids that come and go must not pile up either.
        if (after == null
                && pending.size() > StoreWriter.MAX_WAITING
                && !unsaved.containsKey(id)
                && !isInFile.test(id)) {
            pending.remove(id);
            return false;
        }
        put(pending, id, Optional.ofNullable(after));
        return idle && pending.size() == 1;
    }

    void setReplicas(Set<Long> replicas) {
        marks = new Marks(replicas, marks.synced(), marks.dropped());
    }

    void setDropped(long height) {
        marks = new Marks(marks.replicas(), marks.synced(), height);
    }

    /** Returns whether to wake the writer. */
    boolean setSynced(long stamp) {
        boolean first = marks.synced() == syncedInFile && stamp != syncedInFile;
        marks = new Marks(marks.replicas(), stamp, marks.dropped());
        return first;
    }

    /** Takes a caller. The queue must not have ended. Wake the writer afterwards. */
    void add(Waiter waiter) {
        waiters.add(waiter);
        deletionAwaited |= waiter.forDeletions;
    }

    /** Makes the next round the last. Wake the writer afterwards. */
    void close() {
        closing = true;
    }

    /** Returns how long a writer that has rested since its last round may sleep, unless it is woken; 0 or less to begin. */
    long sleepNanos(long restingSince, long now) {
        long rested = now - restingSince;
        if (closing) {
            return 0;
        } else if (state == State.DELETIONS_ONLY && deletionAwaited) {
            // Whoever makes room by deleting should not wait at all.
            return 0;
        } else if (isFailing()) {
            return (waiters.isEmpty() ? RETRY_NANOS : Math.min(RETRY_NANOS, REST_FACTOR * attemptNanos)) - rested;
        } else if (upkeep.isCompacting() || !waiters.isEmpty()) {
            return 0;
        }
        idle = pending.isEmpty() && rested >= PACE_NANOS;
        return idle
                ? Math.min(WATCH_NANOS - rested, Math.min(nanosUntilMark(now), upkeep.nanosUntilTidying(now)))
                : PACE_NANOS - rested;
    }

    /** Begins a round. */
    Step begin(long now) {
        if (unsaved.isEmpty()) {
            unsaved = pending;
        } else {
            pending.forEach((id, change) -> put(unsaved, id, change));
        }
        Batch batch = new Batch(waiters, marks, deletionReplaced, closing, now);
        pending = new LinkedHashMap<>();
        waiters = new ArrayList<>();
        deletionAwaited = false;
        deletionReplaced = false;
        boolean markDue = closing ? marks.synced() != syncedInFile : nanosUntilMark(now) <= 0;
        return isFailing() || !unsaved.isEmpty() || markDue
                ? new Write(batch, unsaved, null)
                : new Answer(batch, null, null);
    }

    /** Takes the result of a write, which is null for a success. */
    Step onResult(Write write, @Nullable IOException failure, long now) {
        upkeep.onWrite();
        if (failure != null) {
            return write.isWhole() ? onRefused(write.batch, failure) : new Answer(write.batch, write.refusal, failure);
        }
        syncedInFile = write.batch.marks.synced();
        writtenAt = now;
        if (write.isWhole()) {
            state = State.HEALTHY;
            unsaved = new LinkedHashMap<>();
        } else {
            state = State.DELETIONS_ONLY;
            unsaved.keySet().removeIf(write.changes::containsKey);
        }
        return new Answer(write.batch, write.refusal, null);
    }

    private Step onRefused(Batch batch, IOException refusal) {
        state = State.FAILING;
        lastFailure = String.valueOf(refusal.getMessage());
        unsaved.entrySet().removeIf(change -> change.getValue().isEmpty() && !isInFile.test(change.getKey()));
        Map<EntryId, Optional<Entry>> deletions = new LinkedHashMap<>();
        unsaved.forEach((id, change) -> {
            if (isDeletion(change)) {
                deletions.put(id, change);
            }
        });
        return deletions.isEmpty() || deletions.size() == unsaved.size()
                ? new Answer(batch, refusal, refusal)
                : new Write(batch, deletions, refusal);
    }

    /** Takes the time at which a round has done its writes and reported their failure. The longer that took, the longer the pause before the next round. */
    void onFailureReported(Batch batch, long now) {
        attemptNanos = now - batch.began;
    }

    /** Ends the queue, after the last round or in place of one. */
    Remains end() {
        state = State.ENDED;
        unsaved.putAll(pending);
        Remains remains = new Remains(waiters, unsaved.size(), lastFailure);
        unsaved = new LinkedHashMap<>();
        pending = new LinkedHashMap<>();
        waiters = new ArrayList<>();
        return remains;
    }

    private void put(Map<EntryId, Optional<Entry>> changes, EntryId id, Optional<Entry> change) {
        Optional<Entry> replaced = changes.put(id, change);
        deletionReplaced |= replaced != null && isDeletion(replaced) && !isDeletion(change);
    }

    private boolean isFailing() {
        return state == State.FAILING || state == State.DELETIONS_ONLY;
    }

    private long nanosUntilMark(long now) {
        return marks.synced() == syncedInFile ? Long.MAX_VALUE : MARK_NANOS - (now - writtenAt);
    }

    private static boolean isDeletion(Optional<Entry> change) {
        return change.isEmpty() || StateStore.isDeletion(change.get());
    }
}
