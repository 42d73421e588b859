package dev.hearsay.experiment.workload;

import dev.hearsay.api.Cluster;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;

/** One process of the application, from its start to its end. A restart creates another instance. */
public interface Instance {
    /** The stages of a process. */
    enum Phase {
        /** It runs, perhaps paused. */
        RUNNING,
        /** It was told to stop, and is leaving. */
        STOPPING,
        /** Its leave has completed, and it has exited. */
        LEFT,
        /** It was killed, or its machine lost power. */
        KILLED
    }

    /** Returns the index of its machine, from 0. */
    int machine();

    /** Returns its member's name, such as {@code n3}. */
    String name();

    /** Returns its number among all processes of the run, from 0, in the order of their starts. */
    int id();

    /** Returns the virtual time of its start. */
    Duration startedAt();

    /** Returns whether it started with a state store just as the machine's previous process left it. */
    boolean keptStore();

    /** Returns whether the machine's previous process was killed before its store had saved all its changes. */
    boolean lostUnsavedChanges();

    /** Returns its stage. */
    Phase phase();

    /** Returns whether it has not yet ended. */
    default boolean isUp() {
        return phase() == Phase.RUNNING || phase() == Phase.STOPPING;
    }

    /** Returns whether it is frozen. A frozen application must not call its node. */
    boolean isPaused();

    /** Returns whether its application can work: it does so until it ends, unless it is paused. */
    default boolean isActive() {
        return isUp() && !isPaused();
    }

    /** Returns whether it works, and has not been told to stop. */
    default boolean isStaying() {
        return phase() == Phase.RUNNING && !isPaused();
    }

    /** Returns its node. */
    Cluster cluster();

    /** Returns its scheduler, which pauses and ends with the process. */
    ScheduledExecutorService scheduler();

    /** Returns its machine's wall clock, which may be wrong. */
    Clock clock();

    /** Returns its machine's monotonic clock, in nanoseconds from an arbitrary origin. */
    long nanoTime();
}
