package dev.hearsay.agent;

import java.util.concurrent.CompletableFuture;

/** Turns HUP into a reload. A signal that comes during the start takes effect once the agent can reload. Thread-safe. */
public final class ReloadSignal {
    private final CompletableFuture<Runnable> reload = new CompletableFuture<>();
    private volatile boolean heard;

    private ReloadSignal() {}

    /** Begins to listen. Call it before reading the configuration, so that no later change is missed. */
    public static ReloadSignal listen() {
        ReloadSignal signal = new ReloadSignal();
        // Each signal has a thread of its own, so it can wait.
        signal.heard = Signals.on("HUP", () -> signal.reload.join().run());
        return signal;
    }

    /** Sets what a signal does, and returns whether the JVM hears the signal at all. */
    boolean deliverTo(Runnable action) {
        reload.complete(action);
        return heard;
    }
}
