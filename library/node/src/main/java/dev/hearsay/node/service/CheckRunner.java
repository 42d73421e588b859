package dev.hearsay.node.service;

import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Runs the checks that need a network or a process. Each driver has its own. Called on the node's loop, so it must not block. */
@FunctionalInterface
public interface CheckRunner {
    /**
     * What one run has found.
     *
     * @param status its verdict
     * @param output why, for people
     * @param started false if the check's program could not be started, which says nothing about the service
     */
    record Result(HealthStatus status, String output, boolean started) {
        public Result(HealthStatus status, String output) {
            this(status, output, true);
        }
    }

    /**
     * Decides whether a check may be registered.
     *
     * @throws IllegalArgumentException if not; the message says what to do
     */
    default void admit(CheckTarget target) {}

    /** Runs a check once. The future always completes, on any thread. It is cancelled when the check is removed or the node stops. */
    CompletableFuture<Result> run(CheckTarget target, Duration timeout);
}
