package dev.hearsay.node.callback;

import dev.hearsay.api.NodeLeavingException;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Refusals;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.Node;
import dev.hearsay.node.runtime.CallLimiter;
import dev.hearsay.node.runtime.CallLimiter.Kind;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes and completes a node's futures. All that are pending fail when the node stops, so no caller waits for ever. Also
 * takes callers' calls through the {@link CallLimiter} to the loop. Any thread.
 */
public final class Promises {
    private final String node;
    private final NodeLoop loop;
    private final FallbackExecutor executor;
    private final Executor fallback;
    private final CallLimiter limiter;
    private final Map<Long, CompletableFuture<?>> made = new ConcurrentHashMap<>();
    private final Map<Long, CompletableFuture<?>> writes = new ConcurrentHashMap<>();
    private final Map<Long, CompletableFuture<?>> requests = new ConcurrentHashMap<>();
    private final AtomicLong last = new AtomicLong();
    private volatile boolean closing;
    private volatile String closingAdvice = "";
    private volatile BiConsumer<String, Throwable> failures = (call, failure) -> {};
    private volatile @Nullable BooleanSupplier onWorker;

    /**
     * Makes the promises of one node.
     *
     * @param executor runs chained functions
     * @param fallback runs them if the application has shut its executor down
     */
    public Promises(String node, NodeLoop loop, FallbackExecutor executor, Executor fallback) {
        this.node = node;
        this.loop = loop;
        this.executor = executor;
        this.fallback = fallback;
        this.limiter = new CallLimiter(loop.budget(), () -> !closing && loop.pauseCaller());
    }

    /** Returns an object that is the same for all calls from the application's current thread. */
    public static Object caller() {
        return Thread.currentThread();
    }

    /** Returns the failure without the wrapper that dependent futures add. */
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
    }

    /** Returns a future with the same result, whose chained functions do not wait for the application's executor. */
    public static <T> CompletableFuture<T> outcome(CompletableFuture<T> promise) {
        return promise instanceof NodeFuture<T> answer ? answer.outcome() : promise;
    }

    /** Makes a future that fails if the node is or becomes closed. */
    public <T> CompletableFuture<T> make() {
        return make(failure -> {});
    }

    /**
     * Like {@link #make()}, with an action for when it fails or is cancelled. The action runs on any thread, and must
     * not block.
     */
    public <T> CompletableFuture<T> make(Consumer<Throwable> onFailure) {
        return track(loop.promise(), made, onFailure);
    }

    /** Like {@link #make()}, for a write. If the node closes while it is pending, the failure says that it may have been applied. */
    public <T> CompletableFuture<T> makeForWrite() {
        return track(
                loop.quickPromise(), writes, failure -> failures.accept("a write to shared state", cause(failure)));
    }

    /** Makes a group of {@link #reported} futures, which fail if the node is or becomes closed. */
    public PromiseGroup makeGroup(String call) {
        CompletableFuture<Void> shared = outcome(track(new NodeFuture<Void>(loop), made, failure -> {}));
        PromiseGroup group =
                new PromiseGroup(shared, loop::promise, (futures, failure) -> settleAll(call, futures, failure));
        var _ = shared.whenComplete((value, failure) -> group.onOutcome(failure));
        return group;
    }

    /** Futures without chained functions share one task. Any other gets its own, because a function may block. */
    private void settleAll(String call, List<CompletableFuture<Void>> futures, @Nullable Throwable failure) {
        List<NodeFuture<Void>> unchained = new ArrayList<>(futures.size());
        for (CompletableFuture<Void> future : futures) {
            if (failure != null) {
                failures.accept(call, failure);
            }
            if (!(future instanceof NodeFuture<Void> answer) || answer.getNumberOfDependents() > 0) {
                settle(future, null, failure);
            } else if (answer.settle(null, failure)) {
                unchained.add(answer);
            }
        }
        if (!unchained.isEmpty()) {
            run(executor::executeForNews, () -> unchained.forEach(this::publishUnchained));
        }
    }

    private void publishUnchained(NodeFuture<Void> future) {
        if (future.getNumberOfDependents() == 0) {
            future.publish();
        } else {
            run(future::publish);
        }
    }

    /** Sets who hears of the failures of writes and other {@link #reported} calls, on any thread. */
    public void reportFailuresTo(BiConsumer<String, Throwable> listener) {
        failures = listener;
    }

    /** Returns the future, and reports its failure, which the application may never read. {@code call} must be a constant. */
    public <T> CompletableFuture<T> reported(String call, CompletableFuture<T> future) {
        var _ = outcome(future).handle((value, failure) -> {
            if (failure != null) {
                failures.accept(call, cause(failure));
            }
            return null;
        });
        return future;
    }

    /** Like {@link #make(Consumer)}, for a request of the application, which a shutdown waits for. */
    public <T> CompletableFuture<T> makeForRequest(Consumer<Throwable> onFailure) {
        return track(loop.promise(), requests, onFailure);
    }

    /** Counts the open requests as running work, each once. Doing so at each request would slow all of them down. */
    public void trackRequests(RunningWork work) {
        requests.forEach((number, promise) -> {
            made.put(number, promise);
            requests.remove(number);
            RunningWork.Task task = work.open(RunningWork.Kind.REQUEST);
            var _ = outcome(promise).whenComplete((value, failure) -> task.close());
        });
    }

    private <T> CompletableFuture<T> track(
            CompletableFuture<T> promise, Map<Long, CompletableFuture<?>> pending, Consumer<Throwable> onFailure) {
        long number = last.incrementAndGet();
        pending.put(number, promise);
        var _ = outcome(promise).handle((value, failure) -> {
            if (failure != null) {
                onFailure.accept(failure);
            }
            pending.remove(number);
            return null;
        });
        if (closing) {
            promise.completeExceptionally(closedFailure(""));
        }
        return promise;
    }

    /** Returns the loop's call limiter, for the reason of a refusal, and for calls that are counted in batches. */
    public CallLimiter limiter() {
        return limiter;
    }

    /**
     * Gives a call to the loop, which skips it if the node is closing. Returns false if there is no room for the call. Its
     * future must then fail with {@code completeExceptionally}, because a task on the application's executor would pile up too.
     */
    public boolean post(Kind kind, long contentBytes, Runnable call) {
        if (!limiter.enter(kind, contentBytes)) {
            return false;
        }
        loop.submit(() -> {
            limiter.leave(kind, contentBytes);
            // The future of a late call has failed already, and says that nothing has changed.
            if (!closing && !loop.stopped()) {
                call.run();
            }
        });
        return true;
    }

    /** Posts a {@link Kind#COMMAND}, or fails its new future if there is no room. Returns whether it is posted. */
    public boolean post(CompletableFuture<?> promise, long contentBytes, Runnable command) {
        boolean posted = post(Kind.COMMAND, contentBytes, command);
        if (!posted) {
            promise.completeExceptionally(new HearsayStateException(Verdict.NOT_NOW, limiter.refusal()));
        }
        return posted;
    }

    /** Admits a call that waits elsewhere than in the loop's queue, and counts it until {@code end} completes. Returns false if there is no room. */
    public boolean admitUntil(CompletableFuture<?> end, Kind kind, long contentBytes) {
        boolean admitted = limiter.enter(kind, contentBytes);
        if (admitted) {
            leaveWhenDone(end, kind, contentBytes);
        }
        return admitted;
    }

    /**
     * Like {@link #admitUntil}, for a call that makes its own future. If there is no room, the call is not made.
     *
     * @param refusal makes the failure for that case, from the reason
     */
    public <T> CompletableFuture<T> admit(
            Kind kind, long contentBytes, Supplier<CompletableFuture<T>> call, Function<String, Throwable> refusal) {
        if (!limiter.enter(kind, contentBytes)) {
            return CompletableFuture.failedFuture(refusal.apply(limiter.refusal()));
        }
        CompletableFuture<T> result = call.get();
        leaveWhenDone(result, kind, contentBytes);
        return result;
    }

    private void leaveWhenDone(CompletableFuture<?> end, Kind kind, long contentBytes) {
        var _ = outcome(end).whenComplete((value, failure) -> limiter.leave(kind, contentBytes));
    }

    /** Reads from the node on its loop, and completes with the answer. */
    public <T> CompletableFuture<T> ask(BiFunction<Node, Long, T> question) {
        CompletableFuture<T> result = make();
        post(result, 0, () -> loop.turn((node, now, out) -> complete(result, question.apply(node, now))));
        return result;
    }

    /** Gives the node an input that it may refuse by throwing. The future fails with the refusal. */
    public CompletableFuture<Void> attempt(long contentBytes, NodeLoop.Input input) {
        CompletableFuture<Void> result = make();
        post(result, contentBytes, () -> {
            if (attempt(result, input)) {
                complete(result, null);
            }
        });
        return result;
    }

    /** On the loop: returns whether the node has taken the input. If it has refused, the promise fails. */
    public boolean attempt(CompletableFuture<?> promise, NodeLoop.Input input) {
        boolean[] refused = new boolean[1];
        loop.turn((node, now, out) -> {
            try {
                input.apply(node, now, out);
            } catch (IllegalArgumentException | IllegalStateException e) {
                refused[0] = true;
                fail(promise, Refusals.of(e));
            }
        });
        return !refused[0];
    }

    /** Makes all later futures fail at once, because the node is about to stop. */
    public void refuseCalls() {
        closing = true;
    }

    /** Returns whether new futures fail at once. */
    public boolean refusesCalls() {
        return closing;
    }

    /** Sets a sentence for the failures that the shutdown causes. */
    public void setClosingAdvice(String advice) {
        closingAdvice = advice;
    }

    /** Fails all pending futures, because the node has stopped. */
    public void close() {
        made.putAll(requests);
        made.values().forEach(promise -> fail(promise, closedFailure(Verdict.ABANDONED, "")));
        writes.values()
                .forEach(promise ->
                        fail(promise, closedFailure(Verdict.ABANDONED, ": the write may have been applied")));
    }

    /** Completes a future. Waiting threads go on at once, and chained functions run on the application's executor. */
    public <T> void complete(CompletableFuture<T> promise, @Nullable T value) {
        settle(promise, value, null);
    }

    /** Fails a future, as {@link #complete} completes one. */
    public void fail(CompletableFuture<?> promise, Throwable failure) {
        settle(promise, null, failure);
    }

    private <T> void settle(CompletableFuture<T> promise, @Nullable T value, @Nullable Throwable failure) {
        if (promise instanceof NodeFuture<T> answer) {
            if (answer.settle(value, failure)) {
                run(answer.getNumberOfDependents() == 0 ? executor::executeForNews : executor, answer::publish);
            }
        } else if (failure == null) {
            run(() -> promise.complete(value));
        } else {
            run(() -> promise.completeExceptionally(failure));
        }
    }

    /**
     * Runs application code on its executor. If that is shut down, the code runs on the fallback, and after that has
     * ended, on this thread.
     */
    public void run(Runnable action) {
        run(executor, action);
    }

    /** Names a thread that completes futures, but must not run chained functions. A direct executor runs them on the loop instead. */
    public void keepOff(BooleanSupplier isWorker) {
        onWorker = isWorker;
    }

    private void run(Executor wanted, Runnable action) {
        BooleanSupplier isWorker = onWorker;
        if (isWorker == null || !isWorker.getAsBoolean()) {
            submit(wanted, action);
            return;
        }
        submit(wanted, () -> {
            if (isWorker.getAsBoolean()) {
                loop.execute(action);
            } else {
                action.run();
            }
        });
    }

    private void submit(Executor wanted, Runnable action) {
        try {
            wanted.execute(action);
        } catch (RejectedExecutionException e) {
            try {
                fallback.execute(action);
            } catch (RejectedExecutionException ended) {
                action.run();
            }
        }
    }

    /** Returns the failure of a call to a closed member. The detail follows the words "is closed". */
    public IllegalStateException closedFailure(String detail) {
        return closedFailure(Verdict.REFUSED, detail);
    }

    private IllegalStateException closedFailure(Verdict verdict, String detail) {
        String advice = closingAdvice.isEmpty() ? "" : ". " + closingAdvice;
        return new HearsayStateException(verdict, "member '" + node + "' is closed" + detail + advice);
    }

    /** Returns the failure of a write that comes too late for the handoff. */
    public NodeLeavingException leavingFailure(boolean partlyApplied) {
        return new NodeLeavingException(node, partlyApplied, closingAdvice);
    }
}
