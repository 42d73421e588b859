package dev.hearsay.experiment.survivable;

import dev.hearsay.experiment.survivable.Script.Action;
import dev.hearsay.experiment.survivable.Script.Fault;
import dev.hearsay.experiment.survivable.Script.Seeding;
import dev.hearsay.experiment.survivable.Script.Step;
import dev.hearsay.experiment.survivable.Script.Trait;
import java.util.List;
import java.util.stream.IntStream;

/** The conditions of docs/reference/guarantees.md and docs/run/lifecycle.md, as conditions on a script. Times are in milliseconds. */
final class Limits {
    /** The longest pause or isolation: less than {@code failoverDelay}. */
    static final int OUTAGE = 12_000;

    /** The most time for the {@code onRelease} calls of all partitions. Twice that time and a fault fit into {@code leaveTimeout}. */
    static final int ALL_RELEASES = 4_000;

    /** The most time for the {@code onAcquire} calls of all partitions: 200 ms for each of the default 1,024. */
    static final int ALL_LOADS = 204_800;

    /** Each step brings three customers to every replica, beside the steady ones. */
    private static final int CUSTOMERS_AT_ONCE = 20;

    private static final int REQUEST_TIMEOUT = 10_000;

    private Limits() {}

    static boolean allow(Script script) {
        return (script.seeding() != Seeding.FIRST_REPLICA || soleSeedSuffices(script))
                && faultIsSurvivable(script)
                && loadsKeepUp(script)
                && cachesSeeNoCrash(script);
    }

    /** A member that only closes is listed as failed, and a cache must assume that it has missed that member's evictions. */
    private static boolean cachesSeeNoCrash(Script script) {
        boolean closes = script.has(Trait.JOBS_ONLY_CLOSE)
                && !script.machines(Action.RUN_JOB).isEmpty();
        return !(closes && script.isFaultless() && script.has(Trait.CACHE));
    }

    /** Without a fault no request may time out, so the loads that one wave of customers needs must fit into the timeout. */
    private static boolean loadsKeepUp(Script script) {
        int loads = Math.min(script.partitions(), CUSTOMERS_AT_ONCE);
        return !script.isFaultless() || loads * script.pace().onAcquire() / script.concurrency() <= REQUEST_TIMEOUT;
    }

    /** A starting member must reach a seed. A restarted sole seed reaches none, and would acquire all partitions. */
    private static boolean soleSeedSuffices(Script script) {
        List<Step> steps = script.steps();
        for (int i = 0; i < steps.size(); i++) {
            boolean stopsSeed = steps.get(i).action() == Action.STOP
                    && steps.get(i).machines().contains(0);
            boolean returns =
                    i + 1 < steps.size() && steps.get(i + 1).machines().contains(0);
            if (stopsSeed && (!returns || script.partitions() > 0)) {
                return false;
            }
        }
        return script.isFaultless();
    }

    private static boolean faultIsSurvivable(Script script) {
        Fault fault = script.fault();
        List<Integer> staying = script.replicasThroughoutFault();
        return switch (fault.kind()) {
            case NONE, DROP_CONNECTIONS, PACKET_LOSS, FLAPPING, DNS_FAILS, DUPLICATE_NAME, SMALLER_HEAP -> true;
            // Seeds that lead only to newcomers look like a cold start, in which the newcomers acquire all partitions.
            case DNS_LAGS, LOAD_BALANCER -> script.partitions() == 0 || script.has(Trait.NEVER_BOOTSTRAPS_AGAIN);
            case KILL, POWER_OFF -> anotherReplicaIsReady(script, script.steps().size());
            case PAUSE ->
                anotherReplicaIsReady(
                        script, fault.step() + script.stepsDuringFault().size());
            // A leaver must reach a member, and a newcomer a seed.
            case ISOLATE ->
                staying.contains(fault.victim())
                        && anotherReplicaIsReady(
                                script, fault.step() + script.stepsDuringFault().size());
            // Without a third member that relays, a cut link is a split.
            case CUT_LINK ->
                fault.victim() != fault.peer()
                        && staying.stream().anyMatch(relay -> relay != fault.victim() && relay != fault.peer());
        };
    }

    /** An old member may stop only while another is ready. The victim does not count, from the fault until that step. */
    private static boolean anotherReplicaIsReady(Script script, int untilStep) {
        return IntStream.rangeClosed(script.fault().step(), untilStep)
                .mapToObj(step -> Script.replicasAfter(script.steps().subList(0, step)))
                .noneMatch(List.of(script.fault().victim())::equals);
    }
}
