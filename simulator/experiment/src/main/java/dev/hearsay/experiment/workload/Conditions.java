package dev.hearsay.experiment.workload;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The conditions under which promises about time and reach hold. */
final class Conditions {
    /** These keep a process from hearing its own timers or callbacks in time. */
    static final Set<Kind> STALLS = Set.of(Kind.PAUSE, Kind.SLOW, Kind.DRIFT, Kind.REJECTED_TASKS, Kind.SLOW_TASKS);

    /** These keep data from moving between machines. */
    static final Set<Kind> OUTAGES = Set.of(Kind.BLOCK, Kind.CUT, Kind.CUT_LINK, Kind.LOSS, Kind.NETWORK);

    /** An idle link is closed by then. Until then nobody notices that its connection was dropped. */
    static final Duration IDLE_LINK = MessageConfig.DEFAULTS.idleTimeout().multipliedBy(2);

    /** The time in which a link that is used notices that its connection is dead. */
    static final Duration DEAD_LINK = Duration.ofSeconds(10);

    private static final Set<Kind> LOSSES = Set.of(Kind.LOSS, Kind.NETWORK);
    private static final Set<Kind> DROPS = Set.of(Kind.DROPPED_CONNECTIONS);

    private Conditions() {}

    /** Returns the fault that has kept two processes from talking at or after that time. Faults elsewhere do not count. */
    static Excuse between(Stage stage, Instance one, Instance other, Duration since) {
        return Excuse.CUT
                .when(!stage.connectedSince(one.machine(), other.machine(), since))
                .or(Excuse.STALLED.when(!bothSpared(stage, one, other, since, STALLS)))
                .or(Excuse.LOSS.when(!bothSpared(stage, one, other, since, LOSSES)));
    }

    static Excuse unlisted(Stage stage, Instance one, Instance other, Duration since) {
        return Excuse.UNLISTED.when(!stage.listsSince(one, other, since) || !stage.listsSince(other, one, since));
    }

    static Excuse dropped(Stage stage, Instance one, Instance other, Duration since) {
        return Excuse.DEAD_CONNECTION.when(!bothSpared(stage, one, other, since, DROPS));
    }

    static Excuse ended(Instance one, Instance other) {
        return Excuse.ENDED.when(one.phase() != Instance.Phase.RUNNING || other.phase() != Instance.Phase.RUNNING);
    }

    /** Returns whether a stopping process has said goodbye, and so closes its node at this instant. */
    static boolean isGone(Instance instance) {
        return instance.phase() != Instance.Phase.RUNNING
                && Lifecycle.of(instance.cluster()).phase() == Lifecycle.Phase.GONE;
    }

    private static boolean bothSpared(Stage stage, Instance one, Instance other, Duration since, Set<Kind> kinds) {
        return spared(stage, one, since, kinds) && spared(stage, other, since, kinds);
    }

    /** Returns the earliest time at which the cause of a callback that runs at this moment may have happened. */
    static Duration causeOfCallback(Stage stage, Instance instance) {
        Duration time = stage.now();
        List<Disturbance> all = stage.disturbances();
        for (int i = all.size() - 1; i >= 0; i--) {
            Disturbance each = all.get(i);
            if (STALLS.contains(each.kind())
                    && each.machines().contains(instance.machine())
                    && each.activeSince(time.minus(DEAD_LINK))) {
                time = each.from();
            }
        }
        return time;
    }

    /** Returns whether no fault of these kinds has touched the process's machine at or after that time. */
    static boolean spared(Stage stage, Instance instance, Duration since, Set<Kind> kinds) {
        return !stage.disturbedSince(
                since, each -> kinds.contains(each.kind()) && each.machines().contains(instance.machine()));
    }

    /** Returns whether the process runs, and has met neither a stall nor an outage since that time. */
    static boolean sound(Stage stage, Instance instance, Duration since) {
        return instance.phase() == Instance.Phase.RUNNING
                && spared(stage, instance, since, STALLS)
                && spared(stage, instance, since, OUTAGES);
    }

    /** Returns whether one process knows the other's present incarnation, and takes it for a member that answers. */
    static boolean knows(Instance one, Instance other) {
        ClusterMember known = one.cluster().member(other.name()).orElse(null);
        return known != null
                && (known.status() == ClusterMember.Status.ALIVE || known.damped())
                && known.incarnation() == other.cluster().self().incarnation();
    }

    /** Returns how much a machine's connections can queue at its uplink: a window of 1 MiB for each. */
    static long mostQueuedBytes(Stage stage) {
        return (1L << 20) * (stage.machines() - 1);
    }

    /** Runs the action just before and just after each fault begins or ends, when it is most likely to go wrong. */
    static void aroundFaults(Stage stage, Runnable action) {
        for (Duration time : stage.faultTimes()) {
            for (int millis :
                    new int[] {-stage.dice().between(1, 50), stage.dice().between(1, 1000)}) {
                Duration delay = time.plusMillis(millis).minus(stage.now());
                if (!delay.isNegative()) {
                    stage.after(delay, () -> {
                        if (stage.working()) {
                            action.run();
                        }
                    });
                }
            }
        }
    }

    /** Runs a check at this interval, until a minute after work has ended. */
    static void watch(Stage stage, Duration interval, Runnable check) {
        watch(stage, interval, check, stage.now());
    }

    private static void watch(Stage stage, Duration interval, Runnable check, Duration lastWork) {
        stage.after(interval, () -> {
            check.run();
            if (stage.now().minus(lastWork).toMinutes() < 1) {
                watch(stage, interval, check, stage.working() ? stage.now() : lastWork);
            }
        });
    }
}
