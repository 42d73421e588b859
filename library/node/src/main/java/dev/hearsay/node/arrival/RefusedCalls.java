package dev.hearsay.node.arrival;

import dev.hearsay.api.Condition;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.OwnLineage;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.SeedAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Counts a call with another key, label, transport or datacenter as a seed's refusal. A sole seed has no other sign of
 * its cluster, which calls a missing seed twice a second. The caller may be the misconfigured one, so only a member that
 * is alone heeds it, and only while the calls go on. One that was alone before its start has no cluster to miss it. A member
 * with seeds heeds only connections, because any cluster keeps sending packets to the address of its failed member. On the
 * loop.
 */
final class RefusedCalls {
    /** Far longer than a cluster's pauses, and shorter than those of a stranger that reconnects to a reused address. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final List<ConditionKind> KINDS = List.of(
            ConditionKind.KEY_MISMATCH,
            ConditionKind.LABEL_MISMATCH,
            ConditionKind.TRANSPORT_MISMATCH,
            ConditionKind.TLS_REFUSED,
            ConditionKind.FOREIGN_CLUSTER);

    private final NodeLoop loop;
    private final NodeLifecycle lifecycle;

    /** When this member last refused a merge with members that may be its own cluster. */
    private @Nullable Long mergeRefusedAt;

    RefusedCalls(NodeLoop loop, NodeLifecycle lifecycle) {
        this.loop = loop;
        this.lifecycle = lifecycle;
    }

    void onEvents(List<Event> events) {
        for (Event event : events) {
            if (event instanceof Event.MergeRefused refused && !refused.unrelated()) {
                mergeRefusedAt = loop.nanoTime();
            }
        }
    }

    /** Returns those refusals, and the one between a member with new seeds and its own cluster. */
    List<SeedOutcome> signs(OwnLineage lineage, boolean hasSeeds) {
        List<SeedOutcome> all = new ArrayList<>();
        if (lineage.isBetweenClusters()) {
            all.add(SeedOutcome.unresolved("the state file", "its cluster still runs")
                    .withKind(SeedAnswer.REFUSED_MOVE));
        }
        if (loop.snapshot().live() > 1 || lifecycle.remembered().wasAlone()) {
            return all;
        }
        boolean mergeRefused = mergeRefusedAt != null && loop.nanoTime() - mergeRefusedAt <= RECENT_NANOS;
        for (ConditionKind kind : KINDS) {
            Condition call = loop.conditions().findWithin(kind, RECENT_NANOS, !hasSeeds);
            if (call != null && (kind != ConditionKind.FOREIGN_CLUSTER || mergeRefused)) {
                all.add(SeedOutcome.unresolved(call.name(), call.detail()).withKind(SeedAnswer.REFUSED_CALLER));
            }
        }
        return all;
    }
}
