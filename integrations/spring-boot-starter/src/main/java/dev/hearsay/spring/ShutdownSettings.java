package dev.hearsay.spring;

import dev.hearsay.api.GracefulLeave.WhenLate;
import java.time.Duration;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Reads from an application's timeouts how long the member should wait for Spring's own shutdown. */
record ShutdownSettings(HearsayProperties properties, Environment environment) {
    static final String JOBS_TIMEOUT = "hearsay.jobs.shutdown-timeout";

    private static final String PHASE_TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase";

    /** Kubernetes' default. An application that allows a phase more has a more patient supervisor. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

    /** Returns whether running work gets the jobs' timeout, and not just its share of the shutdown's. */
    boolean hasWorkTimeout() {
        return !properties.leaveBudget().isZero() || isSet(JOBS_TIMEOUT);
    }

    /** Writes fail after a leave, so the member leaves early only if no other timeout says that beans need longer. */
    WhenLate whenLate() {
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
