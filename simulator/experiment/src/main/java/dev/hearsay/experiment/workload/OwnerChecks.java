package dev.hearsay.experiment.workload;

import static dev.hearsay.experiment.workload.PartitionPool.NEWS;
import static dev.hearsay.experiment.workload.PartitionPool.SERVICE;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.service.ServiceInstance;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks over time that partitions come to their owners.
 *
 * <ul>
 *   <li>Each map follows its node's member list within seconds.
 *   <li>In a settled cluster, each partition is held by its owner alone.
 *   <li>A warning names the owners that run no handoff.
 * </ul>
 */
record OwnerChecks(Stage stage, PartitionsWorkload.Settings settings, PartitionPool pool, HolderChecks handoffs) {
    /** Call it once in each {@link PartitionPool#WATCH}. */
    void watch() {
        pool.up().forEach(this::checkMap);
        handoffs.watch();
        if (stage.settledSince(stage.now())) {
            checkSettled();
        }
    }

    private void checkHolds(PartitionWorker owner) {
        stage.checks(Promise.PARTITION_HELD);
        for (int partition : owner.partitions.mine()) {
            List<PartitionWorker> holders = pool.holders(partition);
            if (!holders.equals(List.of(owner))) {
                throw stage.violation(
                        owner.instance,
                        "it owns partition " + partition
                                + (holders.contains(owner) ? ", which still has two holders" : " and does not hold it")
                                + "\nholders: " + PartitionWorker.names(holders));
            }
        }
    }

    private void checkMap(PartitionWorker worker) {
        Instance instance = worker.instance;
        PartitionMap map = worker.map().orElse(null);
        if (map == null) {
            worker.mapAgreedAt = stage.now();
            return;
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
        PartitionMap right = PartitionMap.of(members, map.settings());
        if (!stage.owesAtTick(
                        Promise.MAP_FOLLOWS,
                        Conditions.ended(instance, instance).or(Excuse.RECENT_FAULT.when(instance.isPaused())))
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
            PartitionMap map = worker.map().orElseThrow(() -> stage.violation(worker.instance, "it has not joined"));
            if (!map.members().equals(owners)) {
                throw stage.violation(
                        worker.instance, "its map has the wrong members\n" + map.members() + ", not " + owners);
            }
            checkHolds(worker);
            handoffs.settled(worker);
            checkWarnings(worker);
        }
        pool.settled();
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
        if (stage.settledSince(stage.now()) && stage.owes(Promise.ABSENT_OWNER_NAMED, Excuse.NONE) && !right) {
            throw stage.violation(
                    worker.instance, "its warnings are wrong\nowners without a handoff: " + idle + ", but " + warnings);
        }
    }

    /** Checks the final state, unless the run ends too soon after a split. */
    void verify() {
        if (stage.settledSince(stage.now()) || pool.split() == Excuse.NONE) {
            checkSettled();
        }
    }
}
