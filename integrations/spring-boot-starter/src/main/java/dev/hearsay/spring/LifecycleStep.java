package dev.hearsay.spring;

import org.springframework.context.SmartLifecycle;

/** A step that runs when the application starts, and is undone when it stops. */
abstract class LifecycleStep implements SmartLifecycle {
    /** Before the join, so that little has to wait for the listeners. */
    static final int LISTEN = Integer.MIN_VALUE;

    /** After the listeners have their beans, and before the join, so that a member usually arrives as a finished one. */
    static final int SERVE = LISTEN + 1;

    /** Before the web server and message consumers, which may call other services. */
    static final int JOIN = SERVE + 1;

    /** After the join, which has used up some of the wait. */
    static final int VOTE = JOIN + 1;

    /** Stops after the web server, whose phase is 2048 below the default, and before executors and connection pools. */
    static final int HAND_OVER = DEFAULT_PHASE - 4096;

    /** Drains the node. It comes before the handoff, because listeners and jobs may use partitions. */
    static final int JOBS = HAND_OVER + 1;

    /** Starts after the web server, and stops before its graceful shutdown. */
    static final int REGISTER = DEFAULT_PHASE;

    private final int phase;
    private volatile boolean running;

    LifecycleStep(int phase) {
        this.phase = phase;
    }

    abstract void onStart();

    abstract void onStop();

    @Override
    public final void start() {
        onStart();
        running = true;
    }

    @Override
    public final void stop() {
        running = false;
        onStop();
    }

    @Override
    public final boolean isRunning() {
        return running;
    }

    @Override
    public final int getPhase() {
        return phase;
    }

    /** Spring asks this before it pauses a cached test context. A drain at each pause would slow tests down. */
    @Override
    public final boolean isPauseable() {
        return false;
    }
}
