package dev.hearsay.experiment.workload;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A fault or an operator's action that has begun. Compound actions appear as their steps: a rolling restart is a series of
 * leaves or crashes, and starts.
 *
 * @param machines the indexes of those it affects, ascending; both sides of a cut
 * @param from virtual time of its beginning
 * @param until virtual time of its end, equal to {@code from} if it has no duration; null while it lasts
 */
public record Disturbance(
        Kind kind,
        List<Integer> machines,
        Duration from,
        @Nullable Duration until) {
    /** What happens. */
    public enum Kind {
        /** A process is killed, or its machine loses power. No duration. */
        CRASH,
        /** A process is told to stop. Lasts until it has exited. */
        LEAVE,
        /** A process starts, other than at the beginning of the run. No duration. */
        START,
        /** A store is emptied, or replaced with an old copy. No duration. */
        DISK,
        /** Processes are frozen. */
        PAUSE,
        /** The timers of processes run, but nothing gets in or out. */
        BLOCK,
        /** The network is cut between two groups, in one or both directions. */
        CUT,
        /** Two machines cannot reach each other. All others reach both. */
        CUT_LINK,
        /** Machines lose packets. */
        LOSS,
        /** The whole network has another loss, latency or bandwidth. */
        NETWORK,
        /** Open connections stop carrying data, and neither end is told. No duration. */
        DROPPED_CONNECTIONS,
        /** Machines need time for each input. */
        SLOW,
        /** Clocks run fast or slow. */
        DRIFT,
        /** Wall clocks are set wrong. */
        CLOCK,
        /** The application's executor rejects tasks. */
        REJECTED_TASKS,
        /** The application's executor runs tasks late. */
        SLOW_TASKS,
        /** A process has started with another gossip key. */
        WRONG_KEY
    }

    /** Returns whether it was active at or after that virtual time. */
    public boolean activeSince(Duration time) {
        return until == null || until.compareTo(time) >= 0;
    }
}
