package dev.hearsay.experiment.workload;

import dev.hearsay.core.Config;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.experiment.Dice;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.Network;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The run as one workload sees it. Times are virtual and count from the start of the run. */
public interface Stage {
    /** Returns the number of machines. */
    int machines();

    /** Returns whether this is the scenario's only workload on the library. */
    boolean alone();

    /** Returns whether processes join through that machine. */
    boolean isSeed(int machine);

    /** Returns the protocol settings of all nodes. */
    Config config();

    /** Returns the settings of shared state. */
    StateConfig stateConfig();

    /** Returns the network as it is without faults. It may lose a few packets, or have a limited bandwidth. */
    Network network();

    /** Returns this workload's own source of randomness. */
    Dice dice();

    /** Returns the true time, whatever the machines' clocks show. */
    Duration now();

    /** Returns when work stops, which is early enough to settle before {@link WorkloadRun#verify}. */
    Duration workUntil();

    /** Returns whether new work may begin. */
    default boolean working() {
        return now().compareTo(workUntil()) <= 0;
    }

    /** Returns the processes that have not ended, by machine. Some may be paused or stopping. */
    List<Instance> instances();

    /** Returns those that are {@linkplain Instance#isActive active}. */
    default List<Instance> active() {
        return instances().stream().filter(Instance::isActive).toList();
    }

    /** Runs the action at a random one of those, if there is any. */
    default void atAnyActive(Consumer<Instance> action) {
        List<Instance> active = active();
        if (!active.isEmpty()) {
            action.accept(dice().pick(active));
        }
    }

    /** Runs a checker's action after a delay, outside all processes: no fault delays it. */
    void after(Duration delay, Runnable action);

    /** Runs a checker's action at this interval until the run ends. */
    default void every(Duration interval, Runnable action) {
        after(interval, () -> {
            action.run();
            every(interval, action);
        });
    }

    /** At this interval, while {@link #working()}, has a random process act that is not paused. */
    default void work(Duration interval, Consumer<Instance> action) {
        after(interval, () -> {
            if (working()) {
                atAnyActive(action);
                work(interval, action);
            }
        });
    }

    /** Runs the action every few milliseconds at first, and then ever less often, until the process ends. A leave is short. */
    default void untilEnd(Instance stopping, Runnable action) {
        for (long millis = 1; millis < 60_000; millis += 1 + millis / 2) {
            after(Duration.ofMillis(millis), () -> {
                if (stopping.isActive()) {
                    action.run();
                }
            });
        }
    }

    /** While {@link #working()}, has each process act at its first instant, and again when it is ready. */
    void atArrival(Consumer<Instance> action);

    /** Returns the times at which the scenario's faults begin and end, ascending. Work close to them finds the most. */
    List<Duration> faultTimes();

    /** Returns all disturbances that have begun, oldest first. */
    List<Disturbance> disturbances();

    /** Returns whether a matching disturbance was active at or after that time. */
    default boolean disturbedSince(Duration time, Predicate<Disturbance> which) {
        return disturbances().stream().anyMatch(each -> each.activeSince(time) && which.test(each));
    }

    /**
     * Returns whether the cluster had had its time to recover by then, and has met no fault, start or stop since. Only
     * such a cluster owes progress. The answer depends on the scenario alone.
     */
    boolean settledSince(Duration time);

    /** Returns whether work that began at that time must succeed: the cluster has settled, or a test demands it. */
    boolean isDue(Promise promise, Duration began);

    /** Returns whether two machines reach each other in both directions at this moment, as far as cuts and blocks go. */
    boolean connected(int one, int other);

    /** Returns whether two machines have been {@link #connected} ever since that time. */
    boolean connectedSince(int one, int other, Duration time);

    /** Returns whether a process has listed that very process as running ever since that time. A damped one counts. */
    boolean listsSince(Instance viewer, Instance other, Duration time);

    /**
     * Counts an occasion for a check, and returns whether the promise is owed. Call it before looking at the result, so
     * that the {@link Coverage} tells how often a wrong one would be reported.
     */
    boolean owes(Promise promise, Excuse excuse);

    /** Like {@link #owes}, for a check that a timer repeats. The quiet end of a run does not count. */
    default boolean owesAtTick(Promise promise, Excuse excuse) {
        return working() ? owes(promise, excuse) : excuse == Excuse.NONE;
    }

    /** Counts a check that has no excuse. */
    default void checks(Promise promise) {
        owes(promise, Excuse.NONE);
    }

    /**
     * Creates the exception that reports a broken promise. Shrinking keeps failures whose first lines are equal but for
     * digits, so put lists and other details on later lines.
     *
     * @param at where it shows; null if at no single process
     */
    InvariantViolation violation(@Nullable Instance at, String what);
}
