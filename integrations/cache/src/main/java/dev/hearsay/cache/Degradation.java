package dev.hearsay.cache;

import dev.hearsay.api.internal.IntegrationConditions;
import dev.hearsay.cache.Freshness.Verdict;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Tells the operator why the caches hit less, and what ends that. Thread-safe. */
final class Degradation {
    private static final String CONDITION = "cache_degraded";
    private static final int MAX_NAMES = 10;

    private final Group group;

    /** Null on a wrapper of a cluster that hides them. */
    private final @Nullable IntegrationConditions conditions;

    private boolean raised;
    private boolean bypass;

    Degradation(Group group) {
        this.group = group;
        this.conditions = conditionsOf(group);
    }

    private static @Nullable IntegrationConditions conditionsOf(Group group) {
        try {
            return group.cluster().conditions() instanceof IntegrationConditions own ? own : null;
        } catch (UnsupportedOperationException notForwarded) {
            return null;
        }
    }

    /** Call it in each interval, because another group on this member may have ended the condition. */
    synchronized void report(Verdict verdict) {
        if (verdict.bypass() && !bypass) {
            LoggerFactory.getLogger(Freshness.class)
                    .warn("This instance is cut off from most of cache group {}: caches are bypassed", group.name());
        }
        bypass = verdict.bypass();
        List<String> silent = verdict.silent();
        if (silent.isEmpty()) {
            end();
        } else if (conditions != null) {
            raised = true;
            conditions.raise(
                    CONDITION,
                    "cache group " + group.name() + " does not hear from "
                            + silent.stream().limit(MAX_NAMES).toList()
                            + (silent.size() > MAX_NAMES ? " and others" : "")
                            + ", so its caches are "
                            + (bypass
                                    ? "bypassed"
                                    : "cleared every " + TimeUnit.NANOSECONDS.toMillis(group.stalenessNanos()) + " ms"),
                    conditions.remedyForSilence());
        }
    }

    synchronized void end() {
        if (raised && conditions != null) {
            conditions.clear(CONDITION);
        }
        raised = false;
    }
}
