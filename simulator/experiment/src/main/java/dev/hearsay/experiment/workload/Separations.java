package dev.hearsay.experiment.workload;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells when the cluster is split in the sense of docs/partitions.md, so that a partition may have a holder on each side. It
 * judges by the faults, not by the members' verdicts. A split begins
 *
 * <ul>
 *   <li>when faults have kept members apart for the failover delay, or
 *   <li>when a process starts and its seeds cannot tell it of all the others.
 * </ul>
 *
 * It ends {@link #RECONCILING} after those faults are over and all processes list exactly each other, and later by the time that the
 * sides' messages wait behind states on a slow link.
 */
final class Separations {
    /** The time that two sides get to settle on one holder. */
    private static final Duration RECONCILING = Duration.ofSeconds(5);

    /** Faults with less time between them count as one, because a verdict outlasts its cause. */
    private static final Duration RECOVERY = Duration.ofSeconds(5);

    /** A join's timeout, and the time for asking the members that it found. */
    static final Duration JOINING = Duration.ofSeconds(15);

    private static final Set<Kind> SEPARATING =
            EnumSet.of(Kind.PAUSE, Kind.BLOCK, Kind.CUT, Kind.LOSS, Kind.NETWORK, Kind.SLOW);

    private final Stage stage;
    private final Duration failoverDelay;
    private final Duration queueing;
    private @Nullable Duration faultsSince;
    private Duration lastFault = RECOVERY.negated();
    private @Nullable Duration splitUntil;

    /** Before the last split, and before the faults that led to it. */
    private Duration lastWhole = Duration.ZERO;

    Separations(Stage stage, Duration failoverDelay, Duration queueing) {
        this.queueing = queueing;
        this.stage = stage;
        this.failoverDelay = failoverDelay;
    }

    /** Returns whether there has been a split at or after that time. */
    boolean splitSince(Duration time) {
        return splitUntil != null && splitUntil.compareTo(time) >= 0;
    }

    /** Returns whether the sides of a split may have been unsettled at or after that time. */
    boolean reconcilingSince(Duration time) {
        return splitSince(time.minus(queueing));
    }

    /** Returns the excuse of two processes that a split has kept apart. Those that stayed on one side have none. */
    Excuse between(Instance one, Instance other, Duration since) {
        return Excuse.SPLIT.when(reconcilingSince(since)
                && Conditions.unlisted(stage, one, other, Collections.min(List.of(since, lastWhole))) != Excuse.NONE);
    }

    void started(Instance instance) {
        List<Instance> others = stage.instances().stream()
                .filter(other -> other.id() != instance.id())
                .toList();
        boolean noSeed = others.stream().noneMatch(other -> stage.isSeed(other.machine()));
        boolean hindered = stage.disturbedSince(stage.now().minus(RECOVERY), this::separates);
        if (!others.isEmpty() && (noSeed || hindered)) {
            splitUntil = stage.now().plus(JOINING);
        }
    }

    /** Call it several times a second. */
    void watch() {
        Duration now = stage.now();
        boolean fault = stage.disturbedSince(now, this::separates);
        if (fault) {
            faultsSince = now.minus(lastFault).compareTo(RECOVERY) < 0 && faultsSince != null ? faultsSince : now;
            lastFault = now;
        }
        if (!fault && !reconcilingSince(now)) {
            lastWhole = now;
        }
        boolean begins = fault && faultsSince != null && now.minus(faultsSince).compareTo(failoverDelay) >= 0;
        boolean hindersJoin = fault
                && stage.instances().stream()
                        .anyMatch(each -> now.minus(each.startedAt()).compareTo(RECOVERY) < 0);
        boolean lasts =
                splitSince(now) && (fault || reconcilingIsHindered() || !allListEachOther() || verdictsAreDue());
        if (begins || hindersJoin || joinIsStuckInQueue() || lasts) {
            Duration until =
                    now.plus(RECONCILING).plus(fault && linkMayBeDead() ? Conditions.DEAD_LINK : Duration.ZERO);
            splitUntil = splitSince(until) ? splitUntil : until;
        }
    }

    /** A process that is paused or sends nothing notices a dropped connection only after the split. */
    private boolean linkMayBeDead() {
        return faultsSince != null
                && stage.disturbedSince(
                        faultsSince.minus(Conditions.IDLE_LINK), each -> each.kind() == Kind.DROPPED_CONNECTIONS);
    }

    /** States that a slow link has taken, even those of a killed process, can keep a newcomer from its seeds until its join times out. */
    private boolean joinIsStuckInQueue() {
        return queueing.toNanos() >= stage.config().streamTimeoutNanos()
                && stage.instances().stream()
                        .anyMatch(each -> stage.now().minus(each.startedAt()).compareTo(JOINING) < 0
                                && each.cluster().members().size() == 1);
    }

    private boolean separates(Disturbance disturbance) {
        return SEPARATING.contains(disturbance.kind()) || (disturbance.kind() == Kind.CUT_LINK && noThird());
    }

    /** Returns whether the two ends of a cut link may lack a member that reaches both. */
    boolean noThird() {
        List<Instance> running = stage.instances().stream()
                .filter(each -> each.phase() == Instance.Phase.RUNNING)
                .toList();
        return running.stream()
                .noneMatch(third -> stage.instances().stream()
                        .allMatch(other -> other.id() == third.id()
                                || (stage.connected(third.machine(), other.machine())
                                        && !listsFormerAddress(other, third))));
    }

    /** A suspect at its old address keeps its name from a new process until the verdict. */
    private static boolean listsFormerAddress(Instance viewer, Instance other) {
        return viewer.cluster()
                .member(other.name())
                .filter(member ->
                        !member.address().equals(other.cluster().self().address()))
                .isPresent();
    }

    /** The side that loses must run {@code onRelease}, and must hear from the other over a link that works. */
    private boolean reconcilingIsHindered() {
        Set<Kind> kinds = EnumSet.of(Kind.REJECTED_TASKS, Kind.SLOW_TASKS, Kind.DROPPED_CONNECTIONS, Kind.CUT_LINK);
        return stage.disturbedSince(stage.now().minus(JOINING), each -> kinds.contains(each.kind()));
    }

    /** Returns whether a process lists one that has ended. A lone survivor needs long for its verdicts. */
    boolean verdictsAreDue() {
        List<Instance> all = stage.instances();
        return all.stream()
                .anyMatch(viewer -> viewer.cluster().members().stream()
                                .filter(Separations::answers)
                                .count()
                        > all.size());
    }

    private boolean allListEachOther() {
        List<Instance> all = stage.instances();
        return all.stream()
                .allMatch(viewer -> all.stream()
                        .allMatch(other -> viewer.cluster()
                                        .member(other.name())
                                        .filter(Separations::answers)
                                        .isPresent()
                                && !listsFormerAddress(viewer, other)));
    }

    static boolean answers(ClusterMember member) {
        return member.status().live() || member.damped();
    }
}
