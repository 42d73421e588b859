package dev.hearsay.gossipsub.node;

import dev.hearsay.api.internal.Verdict;
import dev.hearsay.gossipsub.PeerException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes the application's futures and completes them off the loop. All that are pending fail when the peer closes, so
 * no caller waits for ever. Thread-safe.
 */
final class Futures {
    static final String CLOSED = "the peer is closed";

    private final Host host;
    private final Executor workers;

    @SuppressWarnings("UndefinedEquals") // Futures are compared by identity.
    private final Set<CompletableFuture<?>> pending = new LinkedHashSet<>();

    private final Queue<Runnable> completions = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean workerCalled = new AtomicBoolean();
    private boolean closed;

    Futures(Host host, Executor workers) {
        this.host = host;
        this.workers = workers;
    }

    <T> CompletableFuture<T> make() {
        CompletableFuture<T> future = host.future();
        synchronized (this) {
            if (closed) {
                future.completeExceptionally(failure(Verdict.REFUSED, CLOSED));
            } else {
                pending.add(future);
            }
        }
        return future;
    }

    <T> void complete(CompletableFuture<T> future, T value) {
        settle(future, () -> future.complete(value));
    }

    void fail(CompletableFuture<?> future, Verdict verdict, String message) {
        settle(future, () -> future.completeExceptionally(failure(verdict, message)));
    }

    private static PeerException failure(Verdict verdict, String message) {
        return new PeerException(message, null, verdict.mayHaveTakenEffect, verdict.retryMayHelp);
    }

    /** Returns a reply that settles the future. A failure reads "{@code what}: cause", and has the usual verdict unless it brings one. */
    <V, T> Reply<V> reply(CompletableFuture<T> future, Function<V, T> convert, Verdict usual, Supplier<String> what) {
        return new Reply<>() {
            @Override
            public void done(@Nullable V value) {
                complete(future, convert.apply(Objects.requireNonNull(value)));
            }

            @Override
            public void failed(String cause) {
                failed(usual, cause);
            }

            @Override
            public void failed(Verdict verdict, String cause) {
                fail(future, verdict, what.get() + ": " + cause);
            }
        };
    }

    /** Reads what belongs to the loop, and waits for that. After the loop has ended, the caller reads by itself. */
    <T> T read(Supplier<T> question) {
        if (host.inLoop()) {
            return question.get();
        }
        CompletableFuture<T> answer = make();
        host.execute(() -> {
            try {
                answer.complete(question.get());
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        try {
            return answer.join();
        } catch (CompletionException e) {
            synchronized (this) {
                if (!closed) {
                    throw e;
                }
                return question.get();
            }
        } finally {
            forget(answer);
        }
    }

    /** Fails what is pending. The loop must have ended. */
    void close() {
        List<CompletableFuture<?>> rest;
        synchronized (this) {
            closed = true;
            rest = new ArrayList<>(pending);
            pending.clear();
        }
        rest.forEach(future -> completions.add(() -> future.completeExceptionally(failure(Verdict.ABANDONED, CLOSED))));
        for (Runnable next = completions.poll(); next != null; next = completions.poll()) {
            next.run();
        }
    }

    @SuppressWarnings("CollectionUndefinedEquality") // Identity is meant.
    private synchronized void forget(CompletableFuture<?> future) {
        pending.remove(future);
    }

    private void settle(CompletableFuture<?> future, Runnable completion) {
        completions.add(completion);
        forget(future);
        callWorker();
    }

    private void callWorker() {
        if (!workerCalled.get() && workerCalled.compareAndSet(false, true)) {
            workers.execute(this::drain);
        }
    }

    /** Completes in batches. A chained function may wait for a later future, so another worker is called first. */
    private void drain() {
        workerCalled.set(false);
        for (Runnable next = completions.poll(); next != null; next = completions.poll()) {
            if (!completions.isEmpty()) {
                callWorker();
            }
            next.run();
        }
    }
}
