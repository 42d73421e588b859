package dev.hearsay.experiment.workload;

import dev.hearsay.api.Lifecycle;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The conditions under which promises of safety hold. */
final class Conditions {
    /** These keep a process from hearing its own timers or callbacks in time. */
    static final Set<Kind> STALLS = Set.of(Kind.PAUSE, Kind.SLOW, Kind.DRIFT, Kind.REJECTED_TASKS, Kind.SLOW_TASKS);

    /** How long callbacks can still be late after a stall. */
    static final Duration BACKLOG = Duration.ofSeconds(10);

    private static final Set<Kind> LOSSES = Set.of(Kind.LOSS, Kind.NETWORK);
    private static final Set<Kind> DROPS = Set.of(Kind.DROPPED_CONNECTIONS);

    private Conditions() {}

    /** Excuses two processes that a fault has kept from talking at or after that time. Faults elsewhere do not count. */
    static Excuse between(Stage stage, Instance one, Instance other, Duration since) {
        return Excuse.RECENT_FAULT.when(!stage.connectedSince(one.machine(), other.machine(), since)
                || !canTalk(stage, one, since)
                || !canTalk(stage, other, since));
    }

    /** Returns whether the process has neither stalled nor lost packets at or after that time. */
    static boolean canTalk(Stage stage, Instance instance, Duration since) {
        return spared(stage, instance, since, STALLS) && spared(stage, instance, since, LOSSES);
    }

    static Excuse unlisted(Stage stage, Instance one, Instance other, Duration since) {
        return Excuse.SPLIT.when(!stage.listsSince(one, other, since) || !stage.listsSince(other, one, since));
    }

    static Excuse dropped(Stage stage, Instance one, Instance other, Duration since) {
        return Excuse.RECENT_FAULT.when(!bothSpared(stage, one, other, since, DROPS));
    }

    static Excuse ended(Instance one, Instance other) {
        return Excuse.ENDED.when(one.phase() != Instance.Phase.RUNNING || other.phase() != Instance.Phase.RUNNING);
    }

    /** Returns whether a stopping process has said goodbye, and so closes its node at this instant. */
    static boolean isGone(Instance instance) {
        return instance.phase() != Instance.Phase.RUNNING
                && instance.cluster().lifecycle().phase() == Lifecycle.Phase.GONE;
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
                    && each.activeSince(time.minus(BACKLOG))) {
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

    /** Excuses a message that may wait behind another workload's transfers. */
    static Excuse sharedSlowLink(Stage stage, Duration sent) {
        return Excuse.POOR_NETWORK.when(sent.compareTo(stage.workUntil()) <= 0
                && !stage.alone()
                && stage.network().bandwidth() > 0);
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
