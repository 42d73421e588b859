package dev.hearsay.experiment.run;

import static dev.hearsay.experiment.run.ScenarioCluster.only;

import dev.hearsay.core.Prng;
import dev.hearsay.experiment.scenario.Fault;
import dev.hearsay.experiment.workload.Instance;
import dev.hearsay.sim.cluster.StoreCopy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Does what operators do: deploys, cold starts, scaling, new machines and restores. A returned action undoes the step. */
record Operations(ScenarioCluster cluster) {
    /**
     * Restarts the group at that place of the order, then the later ones. A group that is down at the end still starts.
     */
    void roll(Fault.RollingRestart rolling, int[] order, int place, long until) {
        if (place >= order.length || cluster.now() >= until) {
            return;
        }
        BitSet group = new BitSet();
        for (int i = place; i < Math.min(order.length, place + rolling.atOnce()); i++) {
            group.set(order[i]);
        }
        cluster.stop(group, rolling.leave());
        after(rolling.down(), () -> {
            if (rolling.leave() && cluster.scenario.deployment().isEmpty()) {
                // A process that has not finished leaving is killed, as by an impatient supervisor.
                cluster.kill(group, false);
            }
            start(group, rolling.replace());
        });
        after(rolling.every(), () -> roll(rolling, order, place + rolling.atOnce(), until));
    }

    /** Starts processes one after the other, those of {@code first} before the rest, and those of {@code empty} on new machines. */
    void startInRandomOrder(BitSet members, BitSet first, BitSet empty, Duration apart, Prng random) {
        List<Integer> order = new ArrayList<>(members.stream().boxed().toList());
        for (int i = order.size() - 1; i > 0; i--) {
            Collections.swap(order, i, random.below(i + 1));
        }
        order.sort(Comparator.comparing(member -> !first.get(member)));
        for (int i = 0; i < order.size(); i++) {
            int member = order.get(i);
            after(apart.multipliedBy(i), () -> start(only(member), empty.get(member)));
        }
    }

    Runnable scale(Fault.Scale scale) {
        BitSet wanted = new BitSet();
        wanted.set(0, scale.to());
        BitSet surplus = new BitSet();
        surplus.set(scale.to(), cluster.sim.nodes().size());
        start(wanted, scale.replace());
        BitSet stopped = cluster.stop(surplus, scale.leave());
        return () -> start(stopped, scale.replace());
    }

    Runnable replace(BitSet members) {
        cluster.kill(members, true);
        members.stream().forEach(member -> cluster.library().restoreStore(member, StoreCopy.EMPTY));
        return () -> cluster.startOnNewMachines(members);
    }

    /** Returns a map, by machine, that is filled with copies of the stores at that time. */
    Map<Integer, StoreCopy> copyAt(Duration time, BitSet members) {
        Map<Integer, StoreCopy> copies = new TreeMap<>();
        cluster.processes.at(
                time.toNanos(),
                () -> members.stream()
                        .forEach(member -> copies.put(member, cluster.library().copyStore(member))));
        return copies;
    }

    Runnable restore(Map<Integer, StoreCopy> copies) {
        BitSet members = new BitSet();
        copies.keySet().forEach(members::set);
        cluster.kill(members, false);
        copies.forEach(cluster.library()::restoreStore);
        return () -> cluster.start(members, false);
    }

    Runnable runJobs(BitSet members) {
        cluster.start(members, false);
        return () -> cluster.stop(members, true);
    }

    void forceLeave(BitSet members) {
        cluster.library().instances().stream()
                .filter(Instance::isStaying)
                .findFirst()
                .ifPresent(asked -> {
                    for (int member : members.stream().toArray()) {
                        if (!cluster.node(member).isUp()) {
                            var _ = asked.cluster()
                                    .forceLeave(cluster.node(member).name(), false);
                        }
                    }
                });
    }

    private void start(BitSet members, boolean onNewMachines) {
        if (onNewMachines) {
            cluster.startOnNewMachines(members);
        } else {
            cluster.start(members, false);
        }
    }

    private void after(Duration delay, Runnable action) {
        cluster.processes.at(cluster.now() + delay.toNanos(), action);
    }
}
