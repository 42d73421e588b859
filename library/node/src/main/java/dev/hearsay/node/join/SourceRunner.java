package dev.hearsay.node.join;

/** The driver's way to run a blocking call of a seed source away from the loop. */
@FunctionalInterface
public interface SourceRunner {
    /** Starts the call, and returns the action that interrupts it. */
    Runnable start(Runnable call);
}
