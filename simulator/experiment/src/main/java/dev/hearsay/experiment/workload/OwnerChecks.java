package dev.hearsay.experiment.workload;

import static dev.hearsay.experiment.workload.PartitionPool.FAILOVER_DELAY;
import static dev.hearsay.experiment.workload.PartitionPool.NEWS;
import static dev.hearsay.experiment.workload.PartitionPool.SERVICE;
import static dev.hearsay.experiment.workload.PartitionPool.SETTLING;
import static dev.hearsay.experiment.workload.PartitionPool.WATCH;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks over time that partitions come to their owners.
 *
 * <ul>
 *   <li>Each map follows its node's member list within seconds.
 *   <li>Soon after the last fault and its verdicts, each partition is held by its owner. One cut link is no excuse.
 *   <li>A warning names the owners that run no handover.
 * </ul>
 */
final class OwnerChecks {
    /** An owner without a handover is named by then, counted from when the map has it. */
    private static final Duration WARNING = Duration.ofSeconds(25);

    /** How long a stalled seed may keep a newcomer from founding a pool, with the pause before its next decision. */
    private static final Duration STALLED_SEED = Duration.ofSeconds(125);

    /** How long a seed can count as stalled after its fault: two joins' timeouts, and the pause between them. */
    private static final Duration NEXT_JOIN = Duration.ofSeconds(30);

    private final Stage stage;
    private final PartitionPool pool;
    private final Separations separations;
    private final PartitionsWorkload.Settings settings;
    private final HandoverChecks handovers;

    OwnerChecks(Stage stage, PartitionsWorkload.Settings settings, PartitionPool pool, HandoverChecks handovers) {
        this.stage = stage;
        this.pool = pool;
        this.separations = pool.separations();
        this.settings = settings;
        this.handovers = handovers;
    }

    /** Checks, and repeats that until the work is over and the cluster has settled. */
    void watch() {
        List<PartitionWorker> up = pool.up();
        pool.watch();
        up.forEach(this::watchList);
        up.forEach(this::checkMap);
        Duration quiet = stage.now().minus(SETTLING).minus(pool.transfer());
        boolean settled = !quiet.isNegative()
                && pool.lastVerdictDue().compareTo(quiet) < 0
                && !separations.splitSince(quiet)
                && !stage.disturbedSince(quiet, this::unsettles);
        if (settled) {
            handovers.forgetSplits();
            checkSettled();
        } else {
            pool.running().forEach(worker -> checkHolds(worker, false));
        }
        up.forEach(worker -> handovers.checkOneHolder(worker, true));
        if (stage.working() || !settled) {
            stage.after(WATCH, this::watch);
        }
    }

    /** A list that has an ended process counts as changing, because a verdict is due. */
    private void watchList(PartitionWorker worker) {
        List<Instance> listed = stage.instances().stream()
                .filter(other -> stage.listsSince(worker.instance, other, stage.now()))
                .toList();
        List<ClusterMember> members = worker.instance.cluster().members();
        // A member that has come and gone between two looks shows only among these.
        List<ClusterMember> gone =
                members.stream().filter(member -> !Separations.answers(member)).toList();
        if (!listed.equals(worker.listed)
                || !worker.gone.containsAll(gone)
                || listed.size() + gone.size() < members.size()) {
            worker.listed = listed;
            worker.gone = gone;
            worker.listChangedAt = stage.now();
        }
    }

    /**
     * An owner needs only the members that it lists, so one side of a split must settle, too. It waits for whomever one of
     * them waits for.
     */
    private void checkHolds(PartitionWorker worker, boolean settled) {
        Instance owner = worker.instance;
        Duration since = stage.now().minus(timeToAcquire()).minus(pool.transfer());
        List<Instance> listed = worker.listed;
        if (awaitsStalledSeed(owner)) {
            worker.awaitsSeedUntil = stage.now().plus(NEWS);
        }
        Excuse excuse = Excuse.RECENT_FAULT
                .when(pool.all().stream()
                        .anyMatch(each -> listed.contains(each.instance)
                                && (each.listChangedAt.compareTo(since) >= 0
                                        || each.mapChangedAt.compareTo(since) >= 0
                                        || each.mapVersion != worker.mapVersion)))
                .or(Excuse.SILENT_SEED.when(stage.now().compareTo(worker.awaitsSeedUntil) < 0))
                .or(Excuse.any(
                        listed,
                        other -> Conditions.between(stage, owner, other, since)
                                .or(Conditions.unlisted(stage, owner, other, since))));
        if (stage.owesAtTick(Promise.PARTITION_HELD, excuse.when(!settled))) {
            for (int partition : worker.partitions.mine()) {
                if (!worker.held.get(partition)) {
                    throw stage.violation(
                            owner,
                            "it owns partition " + partition + " and does not hold it\nholders: "
                                    + PartitionWorker.names(pool.holders(partition)));
                }
            }
        }
    }

    /** Starts and leaves cost no failover delay, but a join may have to time out. */
    private Duration timeToAcquire() {
        if (stage.disturbedSince(
                stage.now().minus(Conditions.IDLE_LINK), each -> each.kind() == Kind.DROPPED_CONNECTIONS)) {
            return SETTLING;
        }
        Duration recently = stage.now().minus(SETTLING);
        boolean faults = pool.disturbedSince(recently)
                || separations.splitSince(recently)
                || pool.lastVerdictDue().compareTo(recently) >= 0;
        return faults ? FAILOVER_DELAY.plus(NEWS) : Separations.JOINING;
    }

    /** Such a member must begin no partition, because the seed may hold it. Its word counts only if a fault explains it. */
    private boolean awaitsStalledSeed(Instance owner) {
        return stage.now().minus(owner.startedAt()).compareTo(STALLED_SEED) < 0
                && Lifecycle.of(owner.cluster()).reason().contains(" stalled")
                && stage.disturbedSince(stage.now().minus(NEXT_JOIN).minus(pool.transfer()), OwnerChecks::stallsJoin);
    }

    private static boolean stallsJoin(Disturbance disturbance) {
        return switch (disturbance.kind()) {
            case PAUSE, SLOW, CRASH, DROPPED_CONNECTIONS -> true;
            default -> Conditions.OUTAGES.contains(disturbance.kind());
        };
    }

    private boolean unsettles(Disturbance disturbance) {
        return switch (disturbance.kind()) {
            case CLOCK, DRIFT, DISK -> false;
            case CUT_LINK ->
                separations.noThird() || stage.now().minus(disturbance.from()).compareTo(SETTLING) < 0;
            default -> true;
        };
    }

    private void checkMap(PartitionWorker worker) {
        Instance instance = worker.instance;
        PartitionMap map = worker.partitions.map();
        if (map.version() != worker.mapVersion) {
            worker.mapVersion = map.version();
            worker.mapChangedAt = stage.now();
        }
        List<ClusterMember> members = new ArrayList<>(instance.cluster().members());
        members.removeIf(member -> member.tags().containsKey("hearsay-closed/default"));
        if (settings.service()) {
            List<String> providers = instance.cluster().services().allInstances(SERVICE).stream()
                    .map(ServiceInstance::member)
                    .toList();
            // The catalog does not show what a damped member offers.
            members.removeIf(member -> !(member.damped() ? map.members() : providers).contains(member.name()));
        }
        PartitionMap right = map.withMembers(members);
        if (!stage.owesAtTick(
                        Promise.MAP_FOLLOWS,
                        Conditions.ended(instance, instance).or(Excuse.STALLED.when(instance.isPaused())))
                || right.equals(map)) {
            worker.mapAgreedAt = stage.now();
        } else if (stage.now().minus(worker.mapAgreedAt).compareTo(NEWS) > 0) {
            throw stage.violation(
                    instance, "its map does not follow its members\n" + map.members() + ", not " + right.members());
        }
    }

    private void checkSettled() {
        List<String> owners = stage.instances().stream()
                .filter(each -> !pool.isBystander(each) || pool.misconfigured())
                .map(Instance::name)
                .sorted()
                .toList();
        for (PartitionWorker worker : pool.running()) {
            PartitionMap map = worker.partitions.map();
            if (!map.members().equals(owners)) {
                throw stage.violation(
                        worker.instance, "its map has the wrong members\n" + map.members() + ", not " + owners);
            }
            checkHolds(worker, true);
            handovers.settled(worker);
            checkWarnings(worker);
        }
    }

    private void checkWarnings(PartitionWorker worker) {
        List<String> warnings = worker.partitions.warnings();
        List<String> idle = stage.instances().stream()
                .filter(each -> pool.isBystander(each) && pool.misconfigured())
                .map(Instance::name)
                .toList();
        boolean right = idle.isEmpty()
                ? warnings.isEmpty()
                : warnings.stream().anyMatch(warning -> warning.contains(": " + idle.get(0) + "."));
        boolean early =
                !idle.isEmpty() && stage.now().minus(worker.mapChangedAt).compareTo(WARNING) <= 0;
        if (stage.owes(Promise.ABSENT_OWNER_NAMED, Excuse.STARTING.when(early)) && !right) {
            throw stage.violation(
                    worker.instance,
                    "its warnings are wrong\nowners without a handover: " + idle + ", but " + warnings);
        }
    }

    /** Checks the end of the run. */
    void verify() {
        if (!separations.splitSince(stage.now().minus(SETTLING))) {
            checkSettled();
            pool.up().forEach(worker -> handovers.checkOneHolder(worker, false));
        }
    }
}
