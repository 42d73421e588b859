package dev.hearsay.node.callback;

import dev.hearsay.node.runtime.NodeLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A future that a node gives to an application. It completes in two steps. First the loop {@linkplain #settle settles}
 * it, and {@code get}, {@code join} and {@code isDone} have the outcome at once, however busy the application's threads
 * are. Then it is {@linkplain #publish published} on the application's executor, which runs the chained functions.
 */
@SuppressWarnings("NullAway") // The outcome of a CompletableFuture<Void> is null.
public final class NodeFuture<T> extends AwaitedFuture<T> {
    /** Has no function of the application chained to it before it is complete, so the loop may complete it. */
    private final CompletableFuture<T> outcome = new CompletableFuture<>();

    private final NodeLoop loop;
    private final WaitStrategy strategy;
    private final AtomicReference<Waiter> waiter = new AtomicReference<>(Waiter.NONE);

    private enum Waiter {
        NONE,
        WAITS,
        PUBLISHES
    }

    public NodeFuture(NodeLoop loop) {
        this(loop, WaitStrategy.SLEEP);
    }

    public NodeFuture(NodeLoop loop, WaitStrategy strategy) {
        this.loop = loop;
        this.strategy = strategy;
    }

    /**
     * Sets the outcome, and returns whether the caller must {@link #publish} it. If nothing is chained and a thread
     * waits, that thread publishes, which saves waking another.
     */
    boolean settle(@Nullable T value, @Nullable Throwable failure) {
        boolean delegated = getNumberOfDependents() == 0 && waiter.compareAndSet(Waiter.WAITS, Waiter.PUBLISHES);
        boolean first = failure == null ? outcome.complete(value) : outcome.completeExceptionally(failure);
        if (delegated) {
            strategy.afterRelease();
        }
        return first && !delegated;
    }

    /** Returns the settled outcome, for the node's own bookkeeping, which may run on the loop. */
    CompletableFuture<T> outcome() {
        return outcome;
    }

    /** Runs the chained functions. */
    void publish() {
        var _ = outcome.whenComplete((value, failure) -> {
            if (failure == null) {
                super.complete(value);
            } else {
                super.completeExceptionally(failure);
            }
        });
    }

    // ---- waiting and polling

    private CompletableFuture<T> awaited() {
        if (!outcome.isDone() && loop.onLoop()) {
            throw new IllegalStateException("waiting here would deadlock: this thread, "
                    + Thread.currentThread().getName()
                    + ", runs the member itself; use whenComplete, or wait on another one");
        }
        waiter.compareAndSet(Waiter.NONE, Waiter.WAITS);
        strategy.beforeSleep(outcome);
        return outcome;
    }

    private void endWait() {
        if (waiter.getAndSet(Waiter.NONE) == Waiter.PUBLISHES) {
            // A wait that timed out can get here just before the outcome.
            outcome.exceptionally(failure -> null).join();
            publish();
        }
    }

    @Override
    public T join() {
        CompletableFuture<T> awaited = awaited();
        try {
            return awaited.join();
        } finally {
            endWait();
        }
    }

    @Override
    protected T await() throws InterruptedException, ExecutionException {
        CompletableFuture<T> awaited = awaited();
        try {
            return awaited.get();
        } finally {
            endWait();
        }
    }

    @Override
    protected T await(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture<T> awaited = awaited();
        try {
            return awaited.get(timeout, unit);
        } finally {
            endWait();
        }
    }

    @Override
    public T getNow(T otherwise) {
        return outcome.getNow(otherwise);
    }

    @Override
    public T resultNow() {
        return outcome.resultNow();
    }

    @Override
    public Throwable exceptionNow() {
        return outcome.exceptionNow();
    }

    @Override
    public State state() {
        return outcome.state();
    }

    @Override
    public boolean isDone() {
        return outcome.isDone();
    }

    @Override
    public boolean isCancelled() {
        return outcome.isCancelled();
    }

    @Override
    public boolean isCompletedExceptionally() {
        return outcome.isCompletedExceptionally();
    }

    // ---- completion by the application

    @Override
    public boolean complete(T value) {
        return published(outcome.complete(value));
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        return published(outcome.completeExceptionally(failure));
    }

    @Override
    public boolean cancel(boolean interrupt) {
        published(outcome.cancel(interrupt));
        return isCancelled();
    }

    private boolean published(boolean first) {
        if (first) {
            publish();
        }
        return first;
    }

    @Override
    public CompletableFuture<T> completeAsync(Supplier<? extends T> supplier, Executor executor) {
        executor.execute(() -> {
            try {
                complete(supplier.get());
            } catch (RuntimeException | Error e) {
                completeExceptionally(new CompletionException(e));
            }
        });
        return this;
    }

    @Override
    public void obtrudeValue(T value) {
        outcome.obtrudeValue(value);
        super.obtrudeValue(value);
    }

    @Override
    public void obtrudeException(Throwable failure) {
        outcome.obtrudeException(failure);
        super.obtrudeException(failure);
    }

    // ---- a function chained to a settled future runs at once, as with any other

    @Override
    public <U> CompletableFuture<U> thenApply(Function<? super T, ? extends U> function) {
        return outcome.isDone() ? outcome.thenApply(function) : super.thenApply(function);
    }

    @Override
    public CompletableFuture<Void> thenAccept(Consumer<? super T> action) {
        return outcome.isDone() ? outcome.thenAccept(action) : super.thenAccept(action);
    }

    @Override
    public CompletableFuture<Void> thenRun(Runnable action) {
        return outcome.isDone() ? outcome.thenRun(action) : super.thenRun(action);
    }

    @Override
    public <U> CompletableFuture<U> thenCompose(Function<? super T, ? extends CompletionStage<U>> function) {
        return outcome.isDone() ? outcome.thenCompose(function) : super.thenCompose(function);
    }

    @Override
    public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> action) {
        return outcome.isDone() ? outcome.whenComplete(action) : super.whenComplete(action);
    }

    @Override
    public <U> CompletableFuture<U> handle(BiFunction<? super T, Throwable, ? extends U> function) {
        return outcome.isDone() ? outcome.handle(function) : super.handle(function);
    }

    @Override
    public CompletableFuture<T> exceptionally(Function<Throwable, ? extends T> function) {
        return outcome.isDone() ? outcome.exceptionally(function) : super.exceptionally(function);
    }
}
