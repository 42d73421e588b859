package dev.hearsay.experiment.scenario;

import dev.hearsay.experiment.workload.WorkloadType;
import dev.hearsay.experiment.workload.Workloads;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a scenario runs the library: each process is a whole {@code Cluster} with applications on it. Other scenarios run the
 * bare protocol, which is cheaper.
 *
 * @param seeds through which every process joins
 * @param stores the machines that have a state store
 * @param uptime the longest that a machine has been up when its first process starts
 * @param workloads by their keys, in the order of {@link Workloads#ALL}
 * @param workUntil when the workloads stop beginning new work; by default halfway from the last fault to the end
 */
public record Deployment(
        MemberSelector seeds,
        MemberSelector stores,
        Duration uptime,
        Map<String, WorkloadType.Plan> workloads,
        Optional<Duration> workUntil) {

    /** Its keys in the {@code cluster} section. */
    static final List<String> CLUSTER_KEYS = List.of("seeds", "stores", "uptime");

    /** Reads it; empty if nothing in the file needs the library. */
    static Optional<Deployment> read(Section cluster, Section workload, Members members, List<Fault> faults) {
        Map<String, WorkloadType.Plan> plans = new LinkedHashMap<>();
        for (WorkloadType type : Workloads.ALL) {
            if (workload.has(type.key())) {
                Section keys = workload.section(type.key());
                plans.put(type.key(), type.read(new SectionKeys(keys)));
                keys.end();
            }
        }
        Optional<Duration> until = workload.value("until", Optional.empty(), Quantity.DURATION.then(Optional::of));
        if (until.isPresent() && plans.isEmpty()) {
            workload.problem("until", "has no effect on 'events' and 'state': give them an 'until' of their own");
        }
        Deployment deployment = new Deployment(
                MemberSelector.read(cluster, "seeds", MemberSelector.ALL, members),
                MemberSelector.read(cluster, "stores", MemberSelector.NOBODY, members),
                cluster.value("uptime", Duration.ofHours(1), Quantity.DURATION),
                Collections.unmodifiableMap(plans),
                until);
        boolean needed = !plans.isEmpty()
                || CLUSTER_KEYS.stream().anyMatch(cluster::has)
                || faults.stream().anyMatch(fault -> fault.action().needsLibrary());
        return needed ? Optional.of(deployment) : Optional.empty();
    }

    private record SectionKeys(Section section) implements WorkloadType.Keys {
        @Override
        public Duration duration(String key, Duration otherwise) {
            return section.value(key, otherwise, Quantity.SOME_TIME);
        }

        @Override
        public int count(String key, int otherwise, int least, int most) {
            return section.value(key, otherwise, Quantity.count(least, most));
        }

        @Override
        public double share(String key, double otherwise) {
            return section.value(key, otherwise, Quantity.SHARE_OF);
        }

        @Override
        public boolean flag(String key, boolean otherwise) {
            return section.value(key, otherwise, Quantity.YES_NO);
        }
    }
}
