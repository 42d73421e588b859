package dev.hearsay.node.state;

import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.CallLimiter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/**
 * Holds writes back before they are applied, and keeps their order. They count as calls that wait for the loop, so the
 * {@link CallLimiter} bounds them and slows their callers. On the loop.
 */
final class HeldWrites {
    /** How many writes run before the loop reads its sockets again. */
    private static final int BATCH = 64;

    /** How often the first write asks whether it may run. */
    private static final long RETRY_NANOS = 10_000_000;

    private record Held(Runnable write, long contentBytes) {}

    private final FeatureContext context;
    private final BooleanSupplier mustWait;
    private final Deque<Held> held = new ArrayDeque<>(0);

    HeldWrites(FeatureContext context, BooleanSupplier mustWait) {
        this.context = context;
        this.mustWait = mustWait;
    }

    /** Returns false if the write may run at once. Otherwise it runs later, in its turn. */
    boolean defers(Runnable write, long contentBytes) {
        if (held.isEmpty()) {
            if (!mustWait.getAsBoolean()) {
                return false;
            }
            context.loop().schedule(this::runBatch, RETRY_NANOS);
        }
        context.promises().limiter().enterAgain(contentBytes);
        held.add(new Held(write, contentBytes));
        return true;
    }

    private void runBatch() {
        CallLimiter limiter = context.promises().limiter();
        limiter.onLoopRuns();
        for (int i = 0; i < BATCH && !held.isEmpty() && !mustWait.getAsBoolean(); i++) {
            // It stays in the queue while it runs, so that a write that it causes waits behind the others.
            held.element().write.run();
            limiter.leave(CallLimiter.Kind.WRITE, held.remove().contentBytes);
        }
        if (!held.isEmpty() && !context.loop().stopped()) {
            context.loop().schedule(this::runBatch, mustWait.getAsBoolean() ? RETRY_NANOS : 0);
        }
    }
}
