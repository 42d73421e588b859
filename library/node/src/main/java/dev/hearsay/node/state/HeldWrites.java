package dev.hearsay.node.state;

import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.CallLimiter;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Holds writes back before they are applied, and keeps their order. They count as calls that wait for the loop, so the
 * {@link CallLimiter} bounds them and slows their callers. On the loop.
 */
final class HeldWrites {
    /** How many writes run before the loop reads its sockets again. */
    private static final int BATCH = 64;

    private record Held(Runnable write, long contentBytes) {}

    private final FeatureContext context;
    private final Deque<Held> held = new ArrayDeque<>(0);
    private boolean holding;

    HeldWrites(FeatureContext context) {
        this.context = context;
    }

    /** Returns false if the write may run at once. Otherwise it runs later, in its turn. */
    boolean defers(Runnable write, long contentBytes) {
        if (!holding && held.isEmpty()) {
            return false;
        }
        context.promises().limiter().enterAgain(contentBytes);
        held.add(new Held(write, contentBytes));
        return true;
    }

    /** Holds all further writes until {@link #release}. */
    void hold() {
        holding = true;
    }

    void release() {
        holding = false;
        runBatch();
    }

    private void runBatch() {
        for (int i = 0; i < BATCH && !holding && !held.isEmpty(); i++) {
            Held next = held.remove();
            context.promises().limiter().leave(CallLimiter.Kind.WRITE, next.contentBytes);
            next.write.run();
        }
        if (!holding && !held.isEmpty() && !context.loop().stopped()) {
            context.loop().schedule(this::runBatch, 0);
        }
    }
}
