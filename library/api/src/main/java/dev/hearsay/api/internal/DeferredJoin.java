package dev.hearsay.api.internal;

/** Lets a framework that gives the member its seeds late keep {@code ready()} from completing before the join. */
public interface DeferredJoin {
    /** Runs the action at the next call of {@code ready()}, on the caller's thread. The action gives the member its seeds. */
    void beforeReady(Runnable join);
}
