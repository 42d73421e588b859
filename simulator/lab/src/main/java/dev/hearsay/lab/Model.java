package dev.hearsay.lab;

import java.util.Map;

/** A simulation that the lab can show. It reports what happens to its {@link Records}. */
interface Model {
    /**
     * Advances virtual time to {@code until}, in nanoseconds, or until there are {@code mostRecords} records. Returns
     * whether it has reached {@code until}, including the events at that moment.
     */
    boolean advance(double until, int mostRecords);

    /** Returns the virtual time, in nanoseconds. */
    double now();

    /** Applies an action that {@link ActionRules} has admitted, at once. */
    void act(LabAction action);

    /** Returns a hash that is equal for equal runs. */
    long hash();

    /** Returns the counters of the whole run, by name. */
    Map<String, Object> totals();

    /**
     * Returns the curve that theory predicts, as pairs of milliseconds and informed nodes; empty if there is no theory.
     */
    double[] theory();

    /** Returns whether the run has come to rest. */
    boolean done();

    /**
     * Returns a node's view of each member: 0 alive, 1 suspect, 2 failed, 3 left, 4 unknown.
     *
     * @throws RuntimeException if nobody believes anything of others here, or the node is down
     */
    byte[] view(int node);
}
