package dev.hearsay.node.state;

import dev.hearsay.core.state.StateOverrun;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs this process's updates of a register one after the other, so that each reads what the last one wrote. A burst of updates
 * would otherwise leave as many concurrent values. Any thread.
 */
final class RegisterUpdates {
    /** So many updates may wait, for all registers. As many writes may wait for the disk. */
    private static final int MAX_WAITING = 1 << 16;

    private static final long RETRY_MILLIS = 1_000;

    /**
     * Reads a register, calls the application's function, and writes.
     *
     * @param <V> the register's values
     */
    @FunctionalInterface
    interface Update<V> {
        /** Starts the write, which has to run {@code applied} in its turn of the loop. */
        CompletableFuture<V> run(Runnable applied);
    }

    private final FeatureContext context;
    private final AtomicInteger waiting = new AtomicInteger();

    /** By register: completes when readers see the last update, or it has failed. */
    private final Map<String, CompletableFuture<Void>> last = new ConcurrentHashMap<>();

    /** The same for the last write that had no update to wait for. */
    private final Map<String, CompletableFuture<Void>> lastWrite = new ConcurrentHashMap<>();

    RegisterUpdates(FeatureContext context) {
        this.context = context;
    }

    /** Starts a write that reads nothing, such as a set, in the order of the calls. Such writes do not wait for each other. */
    CompletableFuture<Void> write(String register, Update<Void> write) {
        if (last.containsKey(register)) {
            return add(register, write);
        }
        CompletableFuture<Void> visible = new CompletableFuture<>();
        lastWrite.put(register, visible);
        var unusedCleanup = visible.thenRun(() -> lastWrite.remove(register, visible));
        Runnable applied = () -> context.loop().command(() -> visible.complete(null));
        CompletableFuture<Void> written = write.run(applied);
        var unused = Promises.outcome(written).whenComplete((done, failure) -> {
            if (context.loop().stopped()) {
                visible.complete(null);
            } else if (failure != null) {
                applied.run();
            }
        });
        return written;
    }

    /** Runs the update on this thread if no write of the register is under way, and otherwise later on the application's executor. */
    <V> CompletableFuture<V> add(String register, Update<V> update) {
        Promises promises = context.promises();
        CompletableFuture<V> promise = promises.make();
        if (waiting.get() >= MAX_WAITING) {
            fail(
                    promise,
                    new StateOverrun(
                            MAX_WAITING + " updates of registers are waiting: wait for their futures", RETRY_MILLIS));
            return promise;
        }
        RunningWork.Task work = context.callbacks().work().open(RunningWork.Kind.WRITE);
        CompletableFuture<Void> visible = new CompletableFuture<>();
        waiting.incrementAndGet();
        CompletableFuture<Void> lastUpdate = last.put(register, visible);
        CompletableFuture<Void> before = lastUpdate != null ? lastUpdate : lastWrite.get(register);
        var unusedCleanup = visible.thenRun(() -> {
            last.remove(register, visible);
            waiting.decrementAndGet();
            work.close();
        });
        if (before == null) {
            run(update, promise, visible);
        } else {
            var unused = before.thenRun(() -> promises.run(() -> run(update, promise, visible)));
        }
        return promise;
    }

    private <V> void run(Update<V> update, CompletableFuture<V> promise, CompletableFuture<Void> visible) {
        if (promise.isDone()) {
            // It was cancelled, or the node has closed. Going through the loop keeps a long queue off the stack.
            context.loop().command(() -> visible.complete(null));
            return;
        }
        try {
            // In a later turn: a write's own turn publishes its entries only at its end.
            var written = update.run(() -> context.loop().command(() -> visible.complete(null)));
            var unused = Promises.outcome(written).whenComplete((value, failure) -> {
                visible.complete(null);
                if (failure == null) {
                    context.promises().complete(promise, value);
                } else {
                    context.promises().fail(promise, Promises.cause(failure));
                }
            });
        } catch (RuntimeException | Error e) {
            visible.complete(null);
            fail(promise, e);
        }
    }

    private void fail(CompletableFuture<?> promise, Throwable failure) {
        context.promises().fail(context.promises().reported("an update of a register", promise), failure);
    }
}
