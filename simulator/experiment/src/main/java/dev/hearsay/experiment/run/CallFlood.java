package dev.hearsay.experiment.run;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.experiment.workload.Instance;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Keeps the queue of calls full at some members. The calls change nothing that a workload's checker looks at. */
final class CallFlood {
    private static final int OPEN_CALLS = 200;
    private static final long REFILL_NANOS = 200_000_000;

    private final LibraryProcesses processes;
    private final BitSet who;

    /** By process. */
    private final Map<Integer, Integer> open = new HashMap<>();

    CallFlood(LibraryProcesses processes, BitSet who) {
        this.processes = processes;
        this.who = who;
    }

    /** Floods between those two virtual times. */
    void run(long now, long until) {
        for (Instance instance : processes.instances()) {
            if (who.get(instance.machine()) && !instance.isPaused()) {
                refill(instance.id(), instance.cluster());
            }
        }
        if (now + REFILL_NANOS < until) {
            processes.at(now + REFILL_NANOS, () -> run(now + REFILL_NANOS, until));
        }
    }

    private void refill(int process, Cluster member) {
        List<ClusterMember> live = member.liveMembers();
        for (int i = open.getOrDefault(process, 0); i < OPEN_CALLS; i++) {
            CompletableFuture<?> call = i % 10 == 0 && !live.isEmpty()
                    ? member.request(live.get(i / 10 % live.size()).name(), RequestType.ECHO, new byte[100])
                    : member.coordinates();
            open.merge(process, 1, Integer::sum);
            var _ = call.whenComplete((value, failure) -> open.merge(process, -1, Integer::sum));
        }
    }
}
