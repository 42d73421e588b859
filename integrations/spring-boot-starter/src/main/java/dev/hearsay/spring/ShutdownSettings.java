package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.GracefulLeave.WhenLate;
import dev.hearsay.api.StateType;
import dev.hearsay.api.internal.LocalState;
import dev.hearsay.core.Bytes;
import java.time.Duration;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Reads from an application's timeouts how long the member should wait for Spring's own shutdown. */
record ShutdownSettings(HearsayProperties properties, Environment environment) {
    static final String JOBS_TIMEOUT = "hearsay.jobs.shutdown-timeout";

    private static final String PHASE_TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase";

    private static final Bytes CACHE_HEARTBEATS = Bytes.of("hearsay.cache/");

    /** Kubernetes' default. An application that allows a phase more has a more patient supervisor. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

    /** Returns whether running work gets the jobs' timeout, and not just its share of the shutdown's. */
    boolean hasWorkTimeout() {
        return !properties.leaveBudget().isZero() || isSet(JOBS_TIMEOUT);
    }

    /** Writes fail after a leave, so the member leaves early only without caches, and if no timeout asks for longer. */
    WhenLate whenLate(Cluster cluster) {
        WhenLate byTimeouts = whenLateByTimeouts();
        return byTimeouts == WhenLate.LEAVE && hasCaches(cluster) ? WhenLate.HAND_OVER : byTimeouts;
    }

    /**
     * Any request that still runs may commit and evict, and a member that has left cannot tell the others. If the process
     * is killed instead, they clear their caches. The heartbeat shows caches of any origin, also those that are no beans.
     */
    private static boolean hasCaches(Cluster cluster) {
        try {
            return !LocalState.of(cluster)
                    .snapshot()
                    .page(StateType.FACT, cluster.self().name(), CACHE_HEARTBEATS, null, 1)
                    .isEmpty();
        } catch (UnsupportedOperationException | IllegalStateException noState) {
            return false;
        }
    }

    private WhenLate whenLateByTimeouts() {
        if (!properties.shutdownTimeout().isZero()) {
            return WhenLate.LEAVE;
        }
        if (Binder.get(environment)
                        .bind(PHASE_TIMEOUT, Duration.class)
                        .orElse(GRACE_PERIOD)
                        .compareTo(GRACE_PERIOD)
                > 0) {
            return WhenLate.WAIT;
        }
        boolean beansNeedLonger = Stream.of(
                        PHASE_TIMEOUT,
                        "spring.task.scheduling.shutdown.await-termination-period",
                        "spring.task.execution.shutdown.await-termination-period")
                .anyMatch(this::isSet);
        return beansNeedLonger || hasWorkTimeout() ? WhenLate.HAND_OVER : WhenLate.LEAVE;
    }

    private boolean isSet(String property) {
        return Binder.get(environment).bind(property, String.class).isBound();
    }
}
