package dev.hearsay.experiment.workload;

import java.util.List;

/** The workloads that run on the library. */
public final class Workloads {
    /** All types, in the order in which their applications start. */
    public static final List<WorkloadType> ALL = List.of(
            new SharedDataWorkload(),
            new MemberEventsWorkload(),
            new RequestsWorkload(),
            new TopicsWorkload(),
            new ServicesWorkload(),
            new PartitionsWorkload(),
            new CacheWorkload(),
            new LeasesWorkload(),
            new DenseWritesWorkload(),
            new ArrivalWorkload(),
            new RegisterUpdatesWorkload(),
            new CountersWorkload());

    private Workloads() {}
}
