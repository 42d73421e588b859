package dev.hearsay.experiment.workload;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Follows the states of one partition for {@link HolderChecks}. A state begins whenever the partition is acquired without
 * one. After a split, the holder must have the oldest of those that no process has taken with it, or with a merge all.
 */
final class PartitionStates {
    /** Ages are exact up to the time that a message takes, and a link that is silent for this long has failed. */
    private static final Duration PRECISION = Duration.ofSeconds(12);

    /** The states of a process that is paused for longer may count as new. */
    private static final Duration FROZEN = Duration.ofSeconds(75);

    record Beginning(Duration at, int process) {}

    private final Stage stage;
    private final boolean merges;
    private final Map<Instance, Set<Beginning>> holders = new LinkedHashMap<>();

    /** The states that the partition has had since it last settled. */
    private final Set<Beginning> rivals = new LinkedHashSet<>();

    private boolean mayBeLost;

    PartitionStates(Stage stage, boolean merges) {
        this.merges = merges;
        this.stage = stage;
    }

    /** Returns the beginnings of the state that the process holds. */
    Set<Beginning> acquired(Instance by, Set<Beginning> given) {
        Set<Beginning> held = given.isEmpty() ? Set.of(new Beginning(stage.now(), by.id())) : given;
        holders.put(by, held);
        if (Collections.disjoint(rivals, held)) {
            rivals.add(oldest(held));
        }
        return held;
    }

    void released(Instance by) {
        holders.remove(by);
    }

    /** A process has ended, perhaps with a state that no other process holds. */
    void ended(Instance process) {
        holders.remove(process);
        if (rivals.isEmpty() || promised().stream().allMatch(this::isHeld)) {
            return;
        }
        if (rivals.size() > 1) {
            mayBeLost = true;
        } else {
            rivals.clear();
        }
    }

    /** Judges the state that has survived. The delay is the longest that a message may have waited on a slow link. */
    void settled(Instance holder, Set<Beginning> held, Duration delay) {
        if (rivals.size() > 1) {
            Duration oldest = oldest(rivals).at;
            Duration stalls = stallsSince(oldest);
            boolean survived = merges
                    ? held.containsAll(rivals)
                    : oldest(held)
                                    .at
                                    .minus(oldest)
                                    .compareTo(PRECISION.plus(delay).plus(stalls))
                            < 0;
            Excuse excuse =
                    Excuse.ENDED.when(mayBeLost).or(Excuse.RECENT_FAULT.when(!merges && stalls.compareTo(FROZEN) > 0));
            if (stage.owes(Promise.STATE_SURVIVES_SPLIT, excuse) && !survived) {
                throw stage.violation(
                        holder,
                        (merges ? "a state is missing from a merge" : "the older state has not survived a split")
                                + "\nit holds " + held + " of " + rivals);
            }
        }
        rivals.clear();
        rivals.add(oldest(held));
        mayBeLost = false;
    }

    /** Returns how long messages and callbacks may have waited in all, which distorts the ages. */
    private Duration stallsSince(Duration time) {
        return stage.disturbances().stream()
                .filter(each -> each.kind() == Disturbance.Kind.BLOCK || Conditions.STALLS.contains(each.kind()))
                .filter(each -> each.activeSince(time))
                .map(each ->
                        Objects.requireNonNullElse(each.until(), stage.now()).minus(each.from()))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private static Beginning oldest(Set<Beginning> some) {
        return Collections.min(some, Comparator.comparing(Beginning::at).thenComparingInt(Beginning::process));
    }

    private Set<Beginning> promised() {
        return merges ? rivals : Set.of(oldest(rivals));
    }

    private boolean isHeld(Beginning state) {
        return holders.values().stream().anyMatch(held -> held.contains(state));
    }
}
