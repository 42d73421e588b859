package dev.hearsay.agent;

import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.remote.MemberCommands;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.GracefulLeave;
import dev.hearsay.node.text.Durations;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when and how an agent stops. The first reason wins. Thread-safe.
 *
 * <p>Signals and exit codes are Serf's: INT leaves the cluster and exits with 0, TERM stops without leaving and exits with 1. Two
 * settings change which signal leaves. A second signal during a leave exits at once with 1. {@code leave} over RPC exits with 0.
 * A shutdown that has lost data exits with {@link MemberCommands#LOST_DATA_EXIT}.
 *
 * <p>An agent that stops without leaving is usually being restarted. So, unlike Serf's, it announces that it will be back
 * ({@link Cluster#announceRestart}).
 *
 * <p>After a signal, the agent can drain: it keeps running but is {@linkplain #ending not ready}, so that load balancers notice.
 * Another signal or a {@code leave} cuts that short.
 */
final class Lifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(Lifecycle.class);

    private final CurrentSettings settings;
    private final PrintStream out;
    private final PrintStream err;
    private final CompletableFuture<Reason> stop = new CompletableFuture<>();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private final CompletableFuture<Void> secondSignal = new CompletableFuture<>();

    /** How an agent ends. */
    private enum Way {
        /** Leaves the cluster, and exits with 0. */
        LEAVING,
        /** Has already left, and exits with 0. */
        LEFT,
        /** Announces a restart, and exits with 1. */
        STOPPED,
        /** Tells no other member, and exits with 1. */
        FAILED
    }

    /** How to stop, what to tell the operator, and how long to drain first. */
    private record Reason(Way way, String line, Duration drain) {
        Reason(Way way, String line) {
            this(way, line, Duration.ZERO);
        }
    }

    Lifecycle(CurrentSettings settings, PrintStream out, PrintStream err) {
        this.settings = settings;
        this.out = out;
        this.err = err;
    }

    /** Handles SIGINT. */
    void interrupted() {
        signal("interrupt", !settings.get().on(Setting.SKIP_LEAVE_ON_INTERRUPT));
    }

    /** Handles SIGTERM. */
    void terminated() {
        signal("terminated", settings.get().on(Setting.LEAVE_ON_TERMINATE));
    }

    private void signal(String name, boolean leave) {
        Duration drain = settings.get().time(Setting.DRAIN);
        Reason reason = new Reason(leave ? Way.LEAVING : Way.STOPPED, "Caught signal: " + name, drain);
        if (!stop.complete(reason) && (stop.join().drain().isZero() || !drained.complete(null))) {
            secondSignal.complete(null);
        }
    }

    private void end(Way way, String line) {
        if (!stop.complete(new Reason(way, line))) {
            drained.complete(null);
        }
    }

    /** Stops the agent after a {@code leave} command has completed. */
    void left() {
        end(Way.LEFT, "");
    }

    /** Stops an agent that is no longer needed. */
    void stopped(String line) {
        end(Way.STOPPED, line);
    }

    /** Stops an agent that cannot continue. */
    void failed(String line) {
        end(Way.FAILED, line);
    }

    /** Stops the agent because it lost the vote on its name, unless a setting forbids that. */
    void nameLost(String line) {
        if (!settings.get().on(Setting.DISABLE_NAME_RESOLUTION)) {
            failed(line);
        }
    }

    /** Returns whether the agent is stopping. */
    boolean ending() {
        return stop.isDone();
    }

    /** Waits until the future completes or the agent is stopping, and returns whether the future is done. */
    boolean await(CompletableFuture<?> future) {
        CompletableFuture.anyOf(future.handle((ok, error) -> ok), stop).join();
        return future.isDone();
    }

    /**
     * Waits for a reason to stop, and then leaves or announces a restart. The caller closes the cluster.
     *
     * @param leaveTimeout the limit for each of the two steps of a leave, and for the announcement
     * @return the exit code
     */
    int end(Cluster cluster, Duration leaveTimeout) {
        Reason reason = stop.join();
        if (!reason.line().isEmpty()) {
            (reason.way() == Way.FAILED ? err : out).println("==> " + PlainText.line(reason.line()));
        }
        drain(cluster.gracefulLeave(), reason.drain());
        int code = switch (reason.way()) {
            case LEAVING -> leave(cluster, leaveTimeout.multipliedBy(2).plusSeconds(1));
            case LEFT -> 0;
            case STOPPED -> {
                announceRestart(cluster, leaveTimeout.plusSeconds(1));
                yield 1;
            }
            case FAILED -> 1;
        };
        if (secondSignal.isDone()) {
            // Keeps the close from handing writes over.
            cluster.gracefulLeave().timeout(Duration.ofNanos(1));
        }
        LOG.info("shutdown complete");
        String loss = MemberCommands.loss(cluster);
        if (!loss.isEmpty()) {
            err.println("==> " + loss);
            return MemberCommands.LOST_DATA_EXIT;
        }
        return code;
    }

    private void drain(GracefulLeave leave, Duration time) {
        if (!time.isZero()) {
            out.println("==> No longer ready, and draining for " + Durations.text(time)
                    + " so that load balancers notice. A second signal ends that.");
            leave.drainPeriod(time);
            var _ = leave.begin(GracefulLeave.WhenLate.WAIT).whenComplete((over, failure) -> drained.complete(null));
            // The timeout is for a node whose loop stands still.
            drained.completeOnTimeout(null, time.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
            leave.drainPeriod(Duration.ZERO);
        }
    }

    private void announceRestart(Cluster cluster, Duration bound) {
        Duration within = settings.get().time(Setting.RESTART_TIME);
        try {
            if (within.isZero()) {
                awaitDeparture(cluster, cluster.gracefulLeave().handOff(), bound);
                return;
            }
            LOG.info("Announcing that this agent will be back within {}", Durations.text(within));
            awaitDeparture(cluster, cluster.announceRestart(within), bound);
        } catch (ExecutionException e) {
            Throwable reason = Objects.requireNonNullElse(e.getCause(), e);
            LOG.warn("Failed to announce the restart, so other members will see a failure: {}", reason.getMessage());
        } catch (TimeoutException e) {
            LOG.warn("The announcement of the restart timed out, so some members may see a failure");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits for a leave or an announcement, or for a second signal. The node hands over its writes first, and gives up by itself when that
     * makes no progress. So only a node whose loop stands still for the whole bound times out here.
     */
    private void awaitDeparture(Cluster cluster, CompletableFuture<Void> departure, Duration bound)
            throws ExecutionException, TimeoutException, InterruptedException {
        CompletableFuture<?> over = CompletableFuture.anyOf(departure, secondSignal);
        while (true) {
            CompletableFuture<?> turn = cluster.coordinate(cluster.self().name());
            try {
                over.get(bound.toNanos(), TimeUnit.NANOSECONDS);
                return;
            } catch (TimeoutException e) {
                if (!turn.isDone() || turn.isCompletedExceptionally()) {
                    throw e;
                }
                out.println("==> Still handing over this agent's work and writes. Another signal stops it at once.");
            }
        }
    }

    private int leave(Cluster cluster, Duration bound) {
        out.println("==> Gracefully shutting down agent...");
        LOG.info("requesting graceful leave");
        CompletableFuture<Void> left = cluster.leave();
        try {
            awaitDeparture(cluster, left, bound);
        } catch (ExecutionException | TimeoutException e) {
            err.println("==> Could not leave gracefully: "
                    + (e.getCause() == null ? "timed out" : e.getCause().getMessage()));
            return 1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 1;
        }
        if (!left.isDone()) {
            err.println("==> Second signal: stopping without having left");
            return 1;
        }
        return 0;
    }
}
