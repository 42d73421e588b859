package dev.hearsay.node.state;

import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.NodeLeavingException;
import dev.hearsay.core.Node;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.Write;
import dev.hearsay.core.state.merge.DeltaMutator;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Takes the application's writes to the core. Each completes when the store has it and the {@link WritePace} allows. */
final class StateWriter {
    /** A slice of many puts is one turn of the loop, and takes as much of the backlog as a long value. */
    private static final int SLICE_BYTES = 64 << 10;

    /**
     * Computes what a write's caller gets.
     *
     * @param <T> the result
     */
    @FunctionalInterface
    interface Result<T> {
        /** Returns the result, given the entries that were written. */
        @Nullable T of(List<Entry> entries, SharedState state, long now);
    }

    private final FeatureContext context;
    private final StateConfig config;
    private final @Nullable StateStore store;
    private final WritePace pace;

    StateWriter(FeatureContext context, @Nullable StateStore store, WritePace pace) {
        this.context = context;
        this.config = context.setup().state();
        this.store = store;
        this.pace = pace;
    }

    static @Nullable Void nothing(List<Entry> entries, SharedState state, long now) {
        return null;
    }

    /** Returns whether the write has changed anything. */
    static Boolean any(List<Entry> entries, SharedState state, long now) {
        return !entries.isEmpty();
    }

    /**
     * Posts a write to the loop. Any thread.
     *
     * @param write makes it, or throws {@link IllegalArgumentException}, which fails the future
     */
    <T> CompletableFuture<T> write(Supplier<Write> write, Result<T> result) {
        return post(() -> List.of(List.of(write.get())).iterator(), result);
    }

    /** Checks all puts, and then writes them slice by slice, like a writer that waits. Otherwise as {@link #write}. */
    CompletableFuture<Void> putAll(Supplier<List<Write.MapPut>> puts) {
        return post(() -> checkedSlices(puts.get()).iterator(), StateWriter::nothing);
    }

    /** Clears a collection slice by slice, as {@link #putAll} fills one. */
    CompletableFuture<Void> clear(Supplier<Deletions> deletions) {
        return post(deletions::get, StateWriter::nothing);
    }

    private <T> CompletableFuture<T> post(Supplier<Iterator<List<Write>>> slices, Result<T> result) {
        CompletableFuture<T> promise = context.promises().makeForWrite();
        try {
            context.loop().command(new Call<>(slices.get(), result, promise));
        } catch (IllegalArgumentException e) {
            context.promises().fail(promise, e);
        }
        return promise;
    }

    private List<List<Write>> checkedSlices(List<Write.MapPut> puts) {
        List<List<Write>> slices = new ArrayList<>();
        List<Write> slice = new ArrayList<>();
        long bytes = 0;
        for (Write.MapPut put : puts) {
            DeltaMutator.check(put, config);
            if (bytes > Math.min(SLICE_BYTES, config.maxBacklogBytes() / 4)) {
                slices.add(slice);
                slice = new ArrayList<>();
                bytes = 0;
            }
            slice.add(put);
            bytes += Entry.OVERHEAD_BYTES
                    + put.map().length()
                    + put.key().length()
                    + put.value().length();
        }
        slices.add(slice);
        return slices;
    }

    /**
     * The writes of one call. Each run applies one slice in one turn.
     *
     * @param <T> what the caller gets
     */
    private final class Call<T> implements Runnable {
        private final Iterator<List<Write>> slices;
        private final Result<T> result;
        private final CompletableFuture<T> promise;
        private @Nullable T value;

        /** Makes a leave wait for the remaining slices. */
        private RunningWork.@Nullable Task work;

        /** What the last slice has written, and the backlog after it. */
        private long bytes;

        private long backlog;

        Call(Iterator<List<Write>> slices, Result<T> result, CompletableFuture<T> promise) {
            this.slices = slices;
            this.result = result;
            this.promise = promise;
        }

        @Override
        public void run() {
            if (context.loop().stopped() || !context.promises().attempt(promise, this::applySlice)) {
                return;
            }
            if (work == null && slices.hasNext()) {
                RunningWork.Task rest = context.callbacks().work().open(RunningWork.Kind.JOB);
                var unused = promise.whenComplete((done, failure) -> rest.close());
                work = rest;
            }
            CompletableFuture<Void> released = pace.onWritten(bytes, backlog);
            if (store == null) {
                onStored(null, released);
            } else {
                store.whenKept(failure -> onStored(failure, released));
            }
        }

        private void applySlice(Node node, long now, Outbox out) {
            if (context.lifecycle().phase().compareTo(Phase.HANDING_OFF) >= 0) {
                throw new NodeLeavingException(context.name());
            }
            SharedState state = node.state();
            if (store != null) {
                store.admit();
            }
            bytes = 0;
            for (Write write : slices.next()) {
                List<Entry> written = state.write(write, now, out);
                value = result.of(written, state, now);
                for (Entry entry : written) {
                    bytes += entry.bytes();
                }
            }
            backlog = state.backlog();
        }

        /** Any thread, like the next. */
        private void onStored(@Nullable IOException failure, CompletableFuture<Void> released) {
            if (failure == null) {
                var unused = released.thenRun(this::proceed);
            } else {
                context.promises().fail(promise, failure);
            }
        }

        private void proceed() {
            if (!slices.hasNext()) {
                context.promises().complete(promise, value);
            } else if (!promise.isDone()) {
                // A scheduled task lets the loop read its sockets first.
                context.loop().command(() -> context.loop().schedule(this, 0));
            }
        }
    }
}
