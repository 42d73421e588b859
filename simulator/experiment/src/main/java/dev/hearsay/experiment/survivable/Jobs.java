package dev.hearsay.experiment.survivable;

import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.experiment.survivable.Script.Pace;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The jobs that all replicas of a run register, and their part of the {@link Ledger}. They run under leases if the run has voters,
 * and else under claims.
 *
 * <ol>
 *   <li>A daily job runs once.
 *   <li>A leader does not begin while another one holds its grant.
 *   <li>In the end a frequent job still runs, and there is one leader, however often either has thrown.
 * </ol>
 */
final class Jobs {
    private static final Duration FREQUENT = Duration.ofSeconds(10);

    /** How often a leader does its work. */
    private static final Duration ROUND = Duration.ofSeconds(3);

    private final SimulatedClusters clusters;
    private final Script script;
    private final Ledger ledger;
    private final Bugs bugs;
    private final boolean onLeases;

    /** A leader blocks, so it needs a thread. */
    private final boolean leads;

    private final Map<Integer, Grant> leaders = new TreeMap<>();
    private boolean dailyHasRun;
    private Duration lastFrequentRun = Duration.ZERO;

    Jobs(World world) {
        this.clusters = world.clusters();
        this.script = world.script();
        this.ledger = world.ledger();
        this.bugs = world.bugs();
        this.onLeases = LockedIncrements.voters(script).length > 0;
        this.leads = !script.pace().equals(Pace.INSTANT);
    }

    void register(int machine) {
        Leases leases = clusters.cluster(machine).leases();
        every(leases, "daily", Duration.ofDays(1), () -> runDaily(machine));
        every(leases, "frequent", FREQUENT, () -> {
            lastFrequentRun = clusters.now();
            bugs.maybeThrow("a job");
        });
        if (leads && onLeases) {
            leases.lead("leader", lease -> lead(machine, lease));
        } else if (leads) {
            leases.withClaims().lead("leader", claim -> lead(machine, claim));
        }
    }

    private void every(Leases leases, String name, Duration period, Runnable job) {
        if (onLeases) {
            leases.every(name, period, lease -> job.run());
        } else {
            leases.withClaims().every(name, period, claim -> job.run());
        }
    }

    private void runDaily(int machine) {
        if (dailyHasRun && (onLeases || !script.waives(Exclusion.DNS_HIDES_DATA))) {
            ledger.fail(machine, "a daily job runs twice");
        }
        dailyHasRun = true;
    }

    private void lead(int machine, Grant grant) {
        if (onLeases || !script.waives(Exclusion.CLAIM_ON_EACH_SIDE)) {
            currentLeaders().forEach(other -> ledger.fail(machine, "a leader begins beside n" + other));
        }
        leaders.put(machine, grant);
        while (grant.isHeld() && !Thread.currentThread().isInterrupted()) {
            bugs.maybeThrow("a leader");
            clusters.sleep(ROUND);
        }
    }

    private List<Integer> currentLeaders() {
        return leaders.entrySet().stream()
                .filter(leader -> leader.getValue().isHeld())
                .map(Map.Entry::getKey)
                .toList();
    }

    void onEnded(int machine) {
        leaders.remove(machine);
    }

    boolean hasDailyRun() {
        return dailyHasRun;
    }

    /** Judges a cluster that has been calm for two periods. */
    void verifyProgress() {
        if (clusters.now().minus(lastFrequentRun).compareTo(FREQUENT.multipliedBy(2)) > 0) {
            ledger.fail(Ledger.NOBODY, "a periodic job no longer runs");
        }
        if (leads && currentLeaders().size() != 1) {
            ledger.fail(Ledger.NOBODY, "there is not one leader, but " + currentLeaders());
        }
    }
}
