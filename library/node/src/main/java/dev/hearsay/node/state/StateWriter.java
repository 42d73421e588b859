package dev.hearsay.node.state;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.StoreOverrun;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.api.internal.HearsayIOException;
import dev.hearsay.api.internal.HearsayOverrunException;
import dev.hearsay.api.internal.Refusals;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Node;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.StateOverrun;
import dev.hearsay.core.state.Write;
import dev.hearsay.core.state.merge.DeltaMutator;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NoDataYet;
import dev.hearsay.node.feature.ReservedFacts;
import dev.hearsay.node.feature.ReservedMaps;
import dev.hearsay.node.runtime.BufferPool;
import dev.hearsay.node.runtime.CallLimiter;
import dev.hearsay.node.runtime.HeapBudget;
import dev.hearsay.node.state.confirm.ConfirmQueue;
import dev.hearsay.node.state.confirm.Confirmation;
import dev.hearsay.node.state.confirm.Confirmations;
import dev.hearsay.node.state.store.StateStore;
import dev.hearsay.node.state.store.StoreWatch;
import dev.hearsay.node.state.view.KeyText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes the application's writes to the core. Each completes when the store has it, the {@link WritePace} and the
 * {@link RoomShare} allow, and, if this writer has a {@link Confirmer}, other members have confirmed it.
 */
public final class StateWriter {
    /** A slice of many puts is one turn of the loop, and takes as much of the backlog as a long value. */
    private static final int SLICE_BYTES = 64 << 10;

    /** How many slices of a call may wait for a confirmation that can be expected. */
    private static final int SLICES_AHEAD = 8;

    /**
     * Computes what a write's caller gets.
     *
     * @param <T> the result
     */
    @FunctionalInterface
    public interface Result<T> {
        /** Returns the result, given the entries that were written. */
        @Nullable T of(List<Entry> entries, SharedState state, long now);
    }

    /** Has other members confirm entries. On the loop. */
    record Confirmer(Confirmation confirmation, Supplier<ConfirmQueue> queue) {
        void confirm(List<Entry> entries, boolean withheld, Confirmations.Outcome outcome) {
            queue.get().add(confirmation, entries, withheld, outcome);
        }

        boolean isCutOff() {
            return queue.get().isCutOff(confirmation);
        }
    }

    private final FeatureContext context;
    private final StateConfig config;
    private final @Nullable StoreWatch store;
    private final WritePace pace;
    private final RoomShare share;
    private final @Nullable Confirmer confirmer;
    private final AtomicLong unconfirmed;

    /** The bytes of all writes that wait for the store. */
    private final BufferPool.Account unsavedBytes;

    StateWriter(FeatureContext context, @Nullable StoreWatch store, WritePace pace, RoomShare share) {
        this(
                context,
                store,
                pace,
                share,
                null,
                new AtomicLong(),
                BufferPool.whole(context.loop().budget(), HeapBudget.Share.STORE));
    }

    private StateWriter(
            FeatureContext context,
            @Nullable StoreWatch store,
            WritePace pace,
            RoomShare share,
            @Nullable Confirmer confirmer,
            AtomicLong unconfirmed,
            BufferPool.Account unsavedBytes) {
        this.context = context;
        this.config = context.setup().state();
        this.store = store;
        this.pace = pace;
        this.share = share;
        this.confirmer = confirmer;
        this.unconfirmed = unconfirmed;
        this.unsavedBytes = unsavedBytes;
    }

    /** Returns a writer whose writes also wait for confirmation. */
    StateWriter confirming(Confirmer by) {
        return new StateWriter(context, store, pace, share, by, unconfirmed, unsavedBytes);
    }

    /** On the loop: returns whether this writer refuses to change maps, because the member is cut off. */
    private boolean isCutOff() {
        return confirmer != null && confirmer.isCutOff();
    }

    void addFigures(Map<String, Long> figures) {
        figures.put("state_confirm_failures", unconfirmed.get());
    }

    CompletableFuture<Void> fact(String key, byte[] value) {
        requireNonNull(key, "key is null");
        Bytes content = Bytes.of(requireNonNull(value, "value is null"));
        return write(() -> new Write.Fact(factKey(key), content), StateWriter::nothing);
    }

    CompletableFuture<Void> removeFact(String key) {
        requireNonNull(key, "key is null");
        return write(() -> new Write.Fact(factKey(key), null), StateWriter::nothing);
    }

    private static Bytes factKey(String key) {
        Bytes bytes = KeyText.bytes(key);
        if (ReservedFacts.contains(bytes)) {
            throw new IllegalArgumentException("the key '" + key + "' is reserved for Hearsay: choose another key");
        }
        return bytes;
    }

    public static @Nullable Void nothing(List<Entry> entries, SharedState state, long now) {
        return null;
    }

    /** Returns whether the write has changed anything. */
    static Boolean any(List<Entry> entries, SharedState state, long now) {
        return !entries.isEmpty();
    }

    /**
     * Posts a write to the loop. Any thread, which the {@link CallLimiter} may slow.
     *
     * @param write makes it, or throws {@link IllegalArgumentException}, which fails the future
     */
    public <T> CompletableFuture<T> write(Supplier<Write> write, Result<T> result) {
        return post(promise -> {
            Write made = write.get();
            Call<T> call = new Call<>(List.of(List.of(made)).iterator(), result, promise);
            // Facts have a reserve of their own, so no load holds them up.
            return enter(made.contentBytes(), entryBytes(made), call, made instanceof Write.Fact);
        });
    }

    /** Checks all puts, and then writes them slice by slice, like a writer that waits. Otherwise as {@link #write}. */
    CompletableFuture<Void> putAll(Supplier<List<Write.MapPut>> puts) {
        return post(promise -> {
            List<Write.MapPut> all = puts.get();
            long bytes = all.stream()
                    .mapToLong(put -> Entry.OVERHEAD_BYTES + put.contentBytes())
                    .sum();
            Call<Void> call = new Call<>(checkedSlices(all).iterator(), StateWriter::nothing, promise);
            int sliceBytes = (int) Math.min(
                    SLICES_AHEAD * SLICE_BYTES,
                    all.stream().mapToLong(StateWriter::entryBytes).sum());
            return context.promises().admitUntil(promise, CallLimiter.Kind.BULK_WRITE, bytes)
                    && enter(0, sliceBytes, call, false);
        });
    }

    /** Clears a collection slice by slice, as {@link #putAll} fills one. */
    CompletableFuture<Void> clear(Supplier<Deletions> deletions) {
        return post(
                promise -> enter(0, 0, new Call<>(needingData(deletions).get(), StateWriter::nothing, promise), false));
    }

    /** Marks a write whose effect or result depends on the existing data. It fails as long as a read would throw. */
    <W> Supplier<W> needingData(Supplier<W> write) {
        return () -> {
            W made = write.get();
            context.lifecycle().reads().check();
            return made;
        };
    }

    /** @param posts makes the call and posts it, and returns whether there was room */
    private <T> CompletableFuture<T> post(Predicate<CompletableFuture<T>> posts) {
        if (confirmer != null) {
            context.lifecycle().beginJoin();
        }
        CompletableFuture<T> promise = context.promises().makeForWrite();
        try {
            if (!posts.test(promise)) {
                promise.completeExceptionally(overrun(context.promises().limiter()));
            }
        } catch (IllegalArgumentException | NoDataYet e) {
            context.promises().fail(promise, Refusals.of(e));
        }
        return promise;
    }

    /** Estimates the size of the entry that a write makes. */
    private static int entryBytes(Write write) {
        int bytes = Entry.OVERHEAD_BYTES + write.contentBytes();
        return write instanceof Write.MapPut put
                ? bytes + put.map().length() + put.key().length()
                : bytes;
    }

    /** @param entryBytes about how much of the call waits for confirmation at a time */
    private boolean enter(long contentBytes, int entryBytes, Call<?> call, boolean isFact) {
        if (confirmer != null) {
            CallLimiter limiter = context.promises().limiter();
            limiter.enterConfirmed(entryBytes);
            var _ = Promises.outcome(call.promise).handle((done, failure) -> {
                limiter.leaveConfirmed(entryBytes, failure == null);
                return null;
            });
        }
        Runnable start = isFact ? call : () -> call.runInTurn(contentBytes);
        return context.promises().post(CallLimiter.Kind.WRITE, contentBytes, start);
    }

    /** Returns the failure of a write or an update that the call limiter has refused. */
    static StateOverrun overrun(CallLimiter limiter) {
        return new HearsayOverrunException(Verdict.NOT_NOW, limiter.refusal(), CallLimiter.RETRY_MILLIS);
    }

    /**
     * Returns whether the write changes an application's map. There the last write wins, so one that fails at a cut-off member
     * would later replace what the others have completed. The other types merge.
     */
    private static boolean changesMap(Write write) {
        return switch (write) {
            case Write.MapPut put -> isOfMap(EntryId.first(StateKind.MAP, put.map()));
            case Write.MapRemove remove -> isOfMap(EntryId.first(StateKind.MAP, remove.map()));
            case Write.Delete delete -> isOfMap(delete.version().id());
            // An import replaces values of any type.
            case Write.Restore batch -> batch.entries().stream().anyMatch(entry -> !ReservedMaps.contains(entry.id()));
            default -> false;
        };
    }

    private static boolean isOfMap(EntryId id) {
        return id.kind() == StateKind.MAP && !ReservedMaps.contains(id);
    }

    private void admit(StoreWatch disk) {
        disk.admit();
        if (unsavedBytes.isOverdrawn()) {
            throw new StoreOverrun(unsavedBytes.bytes()
                    + " bytes wait for the state store: try again later, the disk is slower than this member writes");
        }
    }

    private List<List<Write>> checkedSlices(List<Write.MapPut> puts) {
        List<List<Write>> slices = new ArrayList<>();
        List<Write> slice = new ArrayList<>();
        long bytes = 0;
        for (Write.MapPut put : puts) {
            DeltaMutator.check(put, config);
            if (bytes > Math.min(SLICE_BYTES, config.maxBacklogBytes() / 4) || share.isFullSlice(slice.size(), bytes)) {
                slices.add(slice);
                slice = new ArrayList<>();
                bytes = 0;
            }
            slice.add(put);
            bytes += entryBytes(put);
        }
        slices.add(slice);
        return slices;
    }

    /**
     * The writes of one call. Each run applies one slice in one turn. Very many calls may wait for confirmation, so each
     * keeps as little as it can.
     *
     * @param <T> what the caller gets
     */
    private final class Call<T> implements Runnable, Confirmations.Outcome {
        private Iterator<List<Write>> slices;
        private final Result<T> result;
        private final CompletableFuture<T> promise;
        private @Nullable T value;

        /** Makes a leave wait for the remaining slices. */
        private RunningWork.@Nullable Task work;

        /** Whether any write of the call has been applied. */
        private boolean changed;

        /** What the last slice has written, and the backlog after it. */
        private long bytes;

        private long backlog;

        /** The room that the last slice has taken, and whether that has used up this member's share. */
        private double room;

        private boolean pauses;

        /** Whether the last slice has written nothing but deletions. */
        private boolean onlyDeleted;

        /** What other members have to confirm of the last slice, and whether they have to spread it too. */
        private List<Entry> footprint = List.of();

        private boolean withheld;

        /** Why a slice was not confirmed. The remaining slices are still written, so that the call is applied as a whole. */
        private volatile @Nullable String problem;

        /** How many of the pace, the share, the store and the confirmations the last slice still waits for. */
        private int awaited;

        /** On the loop: how many slices wait for their confirmation. */
        private int unconfirmedSlices;

        /** On the loop: whether the confirmations are among the {@link #awaited}. */
        private boolean awaitsConfirmations;

        /** Whether a member was there to confirm the last slice. */
        private boolean hasPartners;

        Call(Iterator<List<Write>> slices, Result<T> result, CompletableFuture<T> promise) {
            this.slices = slices;
            this.result = result;
            this.promise = promise;
        }

        void runInTurn(long contentBytes) {
            if (share.defers(this, contentBytes)) {
                keepLeaveWaiting();
            } else {
                run();
            }
        }

        private void keepLeaveWaiting() {
            if (work == null) {
                RunningWork.Task rest = context.callbacks().work().open(RunningWork.Kind.WRITE);
                var _ = Promises.outcome(promise).whenComplete((done, failure) -> rest.close());
                work = rest;
            }
        }

        @Override
        public void run() {
            if (context.loop().stopped()) {
                return;
            }
            boolean cutOff = !changed && isCutOff();
            if (!context.promises().attempt(promise, (node, now, out) -> applyOrRefuse(node, cutOff, now, out))) {
                return;
            }
            if (!slices.hasNext()) {
                slices = Collections.emptyIterator();
            } else {
                keepLeaveWaiting();
            }
            countAwaited(1);
            CompletableFuture<Void> paced = pace.onWritten(bytes, backlog);
            if (pauses) {
                countAwaited(1);
                share.pause(this::onWaitEnded);
            }
            if (confirmer != null && problem == null) {
                unconfirmedSlices++;
                confirmer.confirm(footprint, withheld, this);
                awaitsConfirmations = !mayGoOn();
                countAwaited(awaitsConfirmations ? 1 : 0);
            }
            footprint = List.of();
            if (store != null) {
                countAwaited(1);
                unsavedBytes.add(bytes);
                Consumer<@Nullable IOException> done = failure -> {
                    unsavedBytes.add(-bytes);
                    onStored(failure);
                };
                if (onlyDeleted && bytes > 0) {
                    store.whenDeleted(done);
                } else {
                    store.whenKept(done);
                }
            }
            var _ = paced.thenRun(this::onWaitEnded);
        }

        private synchronized int countAwaited(int more) {
            awaited += more;
            return awaited;
        }

        @Override
        public void accept(@Nullable String unconfirmedBecause) {
            unconfirmedSlices--;
            problem = problem == null ? unconfirmedBecause : problem;
            if (awaitsConfirmations && mayGoOn()) {
                awaitsConfirmations = false;
                onWaitEnded();
            }
        }

        /** Returns whether the confirmations allow the next slice, or the end of the call. */
        private boolean mayGoOn() {
            if (problem != null) {
                return true;
            }
            return slices.hasNext() ? unconfirmedSlices < SLICES_AHEAD || !hasPartners : unconfirmedSlices == 0;
        }

        private void applyOrRefuse(Node node, boolean cutOff, long now, Outbox out) {
            try {
                applySlice(node, cutOff, now, out);
            } catch (IllegalArgumentException | IllegalStateException refusal) {
                throw changed ? Refusals.ofRest(refusal) : refusal;
            }
        }

        private void applySlice(Node node, boolean cutOff, long now, Outbox out) {
            if (context.lifecycle().phase().compareTo(Phase.HANDING_OFF) >= 0) {
                throw context.promises().leavingFailure(changed);
            }
            SharedState state = node.state();
            if (store != null) {
                admit(store);
            }
            bytes = 0;
            onlyDeleted = true;
            footprint = confirmer == null ? List.of() : new ArrayList<>();
            List<Entry> unspread = confirmer == null || problem != null ? null : new ArrayList<>();
            for (Write write : slices.next()) {
                if (cutOff && changesMap(write)) {
                    throw new CutOffException(context.name());
                }
                // The result tells whether the key was there.
                Write plain = write instanceof Write.MapRemove remove
                        ? new Write.MapRemove(remove.map(), remove.key())
                        : write;
                List<Entry> written = state.write(plain, unspread, now, out);
                changed |= !written.isEmpty();
                value = result.of(written, state, now);
                if (written.isEmpty() && !plain.equals(write)) {
                    written = state.write(write, unspread, now, out);
                }
                if (confirmer != null) {
                    footprint.addAll(WriteFootprint.of(write, written, context.name(), state.entries()));
                }
                for (Entry entry : written) {
                    bytes += entry.bytes();
                    onlyDeleted &= StateStore.isDeletion(entry);
                }
            }
            backlog = state.backlog();
            room = share.onWritten();
            pauses = share.pausesAfter(room, state);
            withheld = unspread != null && !unspread.isEmpty();
            hasPartners = slices.hasNext() && state.hasPartners();
        }

        /** Any thread, like the methods below. */
        private void onStored(@Nullable IOException failure) {
            if (failure == null) {
                onWaitEnded();
            } else {
                share.onEnded(room);
                context.promises()
                        .fail(promise, new HearsayIOException(Verdict.UNCONFIRMED, failure.getMessage(), failure));
            }
        }

        private void onWaitEnded() {
            if (countAwaited(-1) > 0) {
                return;
            }
            share.onEnded(room);
            if (!slices.hasNext() && problem != null) {
                unconfirmed.incrementAndGet();
                boolean retryMayHelp = !requireNonNull(confirmer).confirmation.isDefault();
                context.promises().fail(promise, new UnconfirmedWriteException(problem, retryMayHelp));
            } else if (!slices.hasNext()) {
                context.promises().complete(promise, value);
            } else if (!promise.isDone()) {
                // A scheduled task lets the loop read its sockets first.
                context.loop().command(() -> context.loop().schedule(() -> runInTurn(0), 0));
            }
        }
    }
}
