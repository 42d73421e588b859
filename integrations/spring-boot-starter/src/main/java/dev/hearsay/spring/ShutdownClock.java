package dev.hearsay.spring;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Times a shutdown from the moment when the context begins to close, and says when the member can wait no longer. Thread-safe. */
final class ShutdownClock {
    static final String JOBS_TIMEOUT = "hearsay.jobs.shutdown-timeout";
    private static final String PHASE_TIMEOUT = "spring.lifecycle.timeout-per-shutdown-phase";

    /** The default of {@code hearsay.drain}. A longer drain adds to the deadlines. */
    private static final Duration INCLUDED_DRAIN = Duration.ofSeconds(2);

    private static final Duration LATEST_DRAIN = Duration.ofSeconds(10);
    private static final Duration LATEST_LEAVE = Duration.ofSeconds(23);

    /** Kubernetes' default. An application that allows a phase more has a more patient supervisor. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

    private final HearsayProperties properties;
    private final Environment environment;
    private volatile @Nullable Long startNanos;

    ShutdownClock(HearsayProperties properties, Environment environment) {
        this.properties = properties;
        this.environment = environment;
    }

    /** Returns whether the application leaves the times of the leave to the node. */
    boolean hasDefaultDeadlines() {
        return properties.leaveBudget().isZero() && !isSet(JOBS_TIMEOUT);
    }

    /** Schedules the actions, which must not block. Writes fail after a leave, so any explicit timeout rules that one out. */
    void start(Runnable drain, Runnable leave) {
        if (Binder.get(environment)
                        .bind(PHASE_TIMEOUT, Duration.class)
                        .orElse(GRACE_PERIOD)
                        .compareTo(GRACE_PERIOD)
                > 0) {
            return;
        }
        long extraNanos = Math.max(0, properties.drain().minus(INCLUDED_DRAIN).toNanos());
        startNanos = System.nanoTime() + extraNanos;
        schedule(
                extraNanos
                        + Math.max(
                                LATEST_DRAIN.toNanos(), properties.leaveBudget().toNanos() / 3),
                drain);
        if (hasDefaultDeadlines()
                && Stream.of(
                                PHASE_TIMEOUT,
                                "spring.task.scheduling.shutdown.await-termination-period",
                                "spring.task.execution.shutdown.await-termination-period")
                        .noneMatch(this::isSet)) {
            schedule(extraNanos + LATEST_LEAVE.toNanos(), leave);
        }
    }

    /** Returns the time that counts against the default deadlines. */
    Duration spent() {
        return startNanos == null ? Duration.ZERO : Duration.ofNanos(Math.max(0, System.nanoTime() - startNanos));
    }

    private boolean isSet(String property) {
        return Binder.get(environment).bind(property, String.class).isBound();
    }

    private static void schedule(long delayNanos, Runnable action) {
        CompletableFuture.delayedExecutor(delayNanos, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(action);
    }
}
