package dev.hearsay.experiment.workload;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Follows the states of one partition for {@link HandoverChecks}. A state begins whenever the partition is acquired without
 * one. After a split, the holder must have the oldest of those that no process has taken with it, or with a merge all.
 */
final class PartitionStates {
    /** Ages are exact up to the time that messages take. */
    private static final Duration PRECISION = Duration.ofSeconds(2);

    /** A link that delivers nothing for longer fails. */
    private static final Duration SILENT_LINK = Duration.ofSeconds(9);

    /** The states of a process that is paused for longer may count as new. */
    private static final Duration FROZEN = Duration.ofSeconds(75);

    /** @param earliest and {@code latest} bound when the node began it, as a callback may be late */
    record Beginning(Duration earliest, Duration latest, int process) {}

    private final Stage stage;
    private final boolean merges;

    /** What each process holds, or has released and nobody has acquired since. */
    private final Map<Instance, Set<Beginning>> copies = new LinkedHashMap<>();

    private final Set<Beginning> rivals = new LinkedHashSet<>();

    /** The states that seem to have ended with a process since the partition last settled. */
    private final Set<Beginning> presumedLost = new LinkedHashSet<>();

    private final Set<Instance> holders = new HashSet<>();

    /** The number of the last release of each state; 0 while it is held. */
    private final Map<Set<Beginning>, Long> releases = new HashMap<>();

    private long lastRelease;

    /** The numbers of the last release, and of the merges that include it. */
    private final Set<Long> withLastRelease = new HashSet<>();

    private boolean forked;
    private Excuse excuse = Excuse.NONE;

    PartitionStates(Stage stage, boolean merges) {
        this.merges = merges;
        this.stage = stage;
    }

    /** Returns whether the partition has had several states since it last settled. */
    boolean contested() {
        return rivals.size() > 1;
    }

    /** Returns whether two processes have gone on from one release. */
    boolean forked() {
        return forked;
    }

    /** Returns whether a state includes the last release, or is, among rivals, the latest of its own line or a new merge. */
    boolean isLatest(Set<Beginning> content, long number) {
        return withLastRelease.contains(number)
                || (contested()
                        && number > 0
                        && (number > lastRelease || releases.getOrDefault(content, number) == number));
    }

    void released(Instance by, Set<Beginning> content, long number) {
        holders.remove(by);
        releases.put(content, number);
        lastRelease = number;
        withLastRelease.clear();
        withLastRelease.add(number);
    }

    void merged(long part, long whole) {
        if (withLastRelease.contains(part)) {
            withLastRelease.add(whole);
        }
    }

    /** Returns the beginnings of the state that the process holds. */
    Set<Beginning> acquired(Instance by, Set<Beginning> given, long number) {
        forked |= number > 0 && releases.getOrDefault(given, number) != number;
        releases.put(given, 0L);
        holders.add(by);
        Set<Beginning> held = given.isEmpty()
                ? Set.of(new Beginning(Conditions.causeOfCallback(stage, by), stage.now(), by.id()))
                : given;
        copies.values().removeIf(held::containsAll);
        copies.put(by, held);
        if (Collections.disjoint(rivals, held)) {
            rivals.add(oldest(held));
        }
        return held;
    }

    private static Beginning oldest(Set<Beginning> some) {
        return Collections.min(some, Comparator.comparing(Beginning::latest).thenComparing(Beginning::process));
    }

    /** A process has ended, perhaps with a state that it held or was about to acquire. */
    void ended(Instance process, boolean owner) {
        holders.remove(process);
        Set<Beginning> had = copies.remove(process);
        if (had != null && process.phase() == Instance.Phase.KILLED) {
            // A copy that an earlier holder has kept is the latest that is left of this state.
            releases.remove(had);
        }
        if (rivals.isEmpty() || (had == null && !owner) || promised().stream().allMatch(this::isHeld)) {
            return;
        }
        if (contested()) {
            excuse = Excuse.ENDED;
        } else {
            presumedLost.addAll(rivals);
            rivals.clear();
        }
    }

    /**
     * Notes a state that turns up as a split heals. If a process ended during its move, the other end may have kept it. It is
     * then a rival of the state that has begun since.
     */
    void foundAfterSplit(Set<Beginning> content) {
        presumedLost.stream().filter(content::contains).forEach(rivals::add);
    }

    private Set<Beginning> promised() {
        return merges ? rivals : Set.of(oldest(rivals));
    }

    private boolean isHeld(Beginning state) {
        return copies.entrySet().stream()
                .anyMatch(each ->
                        holders.contains(each.getKey()) && each.getValue().contains(state));
    }

    /** Judges the state that has survived. The delay is the longest that a message may have waited on a link. */
    void settled(Instance holder, Set<Beginning> held, Duration delay) {
        if (contested()) {
            Beginning oldest = oldest(rivals);
            Duration margin =
                    PRECISION.plus(delay).plus(stalls(oldest.earliest)).plus(retransmissions(oldest.earliest));
            boolean close = !merges
                    && rivals.stream()
                            .anyMatch(each -> !each.equals(oldest)
                                    && each.earliest.minus(oldest.latest).compareTo(margin) < 0);
            if (stage.owes(
                            Promise.STATE_SURVIVES_SPLIT,
                            excuse.or(Excuse.SAME_AGE.when(close))
                                    .or(Excuse.STALLED.when(
                                            !merges && stalls(oldest.earliest).compareTo(FROZEN) > 0)))
                    && !held.containsAll(promised())) {
                throw stage.violation(
                        holder,
                        (merges ? "a state is missing from a merge" : "the older state has not survived a split")
                                + "\nit holds " + held + " of " + rivals);
            }
        }
        copies.keySet().retainAll(Set.of(holder));
        presumedLost.clear();
        rivals.clear();
        rivals.add(oldest(held));
        forked = false;
        excuse = Excuse.NONE;
    }

    /** Returns the longest time for which a message may have waited unread. */
    private Duration stalls(Duration since) {
        return longest(since, Set.of(Disturbance.Kind.PAUSE, Disturbance.Kind.BLOCK));
    }

    /** Returns the longest time for which lost segments may have held a message up. */
    private Duration retransmissions(Duration since) {
        Duration lossy = longest(since, Set.of(Disturbance.Kind.LOSS));
        return lossy.compareTo(SILENT_LINK) < 0 ? lossy : SILENT_LINK;
    }

    private Duration longest(Duration since, Set<Disturbance.Kind> kinds) {
        return stage.disturbances().stream()
                .filter(each -> kinds.contains(each.kind()) && each.activeSince(since))
                .map(each ->
                        Objects.requireNonNullElse(each.until(), stage.now()).minus(each.from()))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }
}
