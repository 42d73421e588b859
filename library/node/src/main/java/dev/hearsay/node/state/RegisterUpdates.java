package dev.hearsay.node.state;

import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.CallLimiter;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs this process's updates of a register one after the other, so that each reads what the last one wrote. A burst of updates
 * would otherwise leave as many concurrent values. Any thread.
 */
final class RegisterUpdates {
    private static final String CALL = "an update of a register";

    /** What a function has captured cannot be measured, so this assumes the largest value. */
    private static final int CAPTURED_BYTES = 64 << 10;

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

    /**
     * A write that is under way.
     *
     * @param visible completes when readers see the write, or it has failed
     * @param posted whether the write went to the loop at once, so that a later one cannot overtake it
     */
    private record Pending(CompletableFuture<Void> visible, boolean posted) {}

    private final FeatureContext context;

    /** The last write of each register. */
    private final Map<String, Pending> last = new ConcurrentHashMap<>();

    /**
     * The callers that have an update in a queue. One that waits for each update keeps its data alive anyway, however many such callers
     * there are. Only the further updates of a caller can pile data up, so only they count with {@link #CAPTURED_BYTES}.
     */
    private final Set<Object> queued = ConcurrentHashMap.newKeySet();

    RegisterUpdates(FeatureContext context) {
        this.context = context;
    }

    /** Starts a write that reads nothing, such as a set, in the order of the calls. Such writes do not wait for each other. */
    CompletableFuture<Void> write(String register, Update<Void> write) {
        CompletableFuture<Void> visible = new CompletableFuture<>();
        Pending mine = new Pending(visible, true);
        if (!last.merge(register, mine, (before, next) -> before.posted ? next : before).posted) {
            return add(register, write);
        }
        var _ = visible.thenRun(() -> last.remove(register, mine));
        Runnable applied = () -> context.loop().command(() -> visible.complete(null));
        CompletableFuture<Void> written = write.run(applied);
        var _ = Promises.outcome(written).whenComplete((done, failure) -> {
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
        CompletableFuture<Void> visible = new CompletableFuture<>();
        Object caller = Promises.caller();
        boolean further = queued.contains(caller);
        if (!promises.admitUntil(visible, CallLimiter.Kind.UPDATE, further ? CAPTURED_BYTES : 0)) {
            promises.reported(CALL, promise).completeExceptionally(StateWriter.overrun(promises.limiter()));
            return promise;
        }
        RunningWork.Task work = context.callbacks().work().open(RunningWork.Kind.WRITE);
        Pending mine = new Pending(visible, false);
        Pending before = last.put(register, mine);
        var _ = visible.thenRun(() -> {
            last.remove(register, mine);
            work.close();
        });
        if (before == null) {
            run(update, promise, visible);
        } else {
            if (queued.add(caller)) {
                var _ = before.visible.thenRun(() -> queued.remove(caller));
            }
            var _ = before.visible.thenRun(() -> promises.run(() -> run(update, promise, visible)));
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
            var _ = Promises.outcome(written).whenComplete((value, failure) -> {
                visible.complete(null);
                if (failure == null) {
                    context.promises().complete(promise, value);
                } else {
                    context.promises().fail(promise, Promises.cause(failure));
                }
            });
        } catch (RuntimeException | Error e) {
            visible.complete(null);
            context.promises().fail(context.promises().reported(CALL, promise), e);
        }
    }
}
