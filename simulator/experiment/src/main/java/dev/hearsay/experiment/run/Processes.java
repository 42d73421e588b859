package dev.hearsay.experiment.run;

import dev.hearsay.experiment.workload.Coverage;
import dev.hearsay.experiment.workload.Disturbance;
import dev.hearsay.sim.Simulation;
import java.util.BitSet;

/** What runs on the machines of a scenario, and the virtual time that it runs in: the bare protocol, or the library. */
interface Processes {
    Simulation simulation();

    /** Starts the work of the processes that exist at time 0. */
    void begin(Coverage coverage);

    /** Schedules an action of the scenario for that moment, in virtual nanoseconds. */
    void at(long nanos, Runnable action);

    /** Lets everything happen up to that moment. */
    void runUntil(long nanos);

    /** Adds what the workloads have left unchecked. */
    default void report(Measurements measured) {}

    /** Kills a process, or takes the power from its machine. */
    void kill(int member, boolean power);

    /** Makes a process leave and exit. */
    void leave(int member);

    /** Starts a process on a machine that has none. */
    void start(int member, boolean elsewhere);

    /** Records that a disturbance begins, and returns what records its end. */
    default Runnable disturb(Disturbance.Kind kind, BitSet members) {
        return () -> {};
    }
}
