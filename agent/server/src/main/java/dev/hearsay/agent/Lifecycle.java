package dev.hearsay.agent;

import dev.hearsay.agent.config.Setting;
import dev.hearsay.api.Cluster;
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
 * Why and how an agent ends; thread-safe. The first reason counts.
 *
 * <p>Signals and exit codes are Serf's: INT leaves and exits 0, TERM stops without leaving and exits 1; two settings change
 * that. Where a signal does not leave, the code is 1. A second signal while the agent leaves ends it at once with 1. {@code
 * leave} over RPC exits 0.
 *
 * <p>Unlike Serf's, an agent that stops without leaving says that it will be back ({@link Cluster#announceRestart}): as a rule
 * it is being restarted, and has not failed.
 *
 * <p>After a signal the agent may go on for a while, so that load balancers notice that it is {@linkplain #ending not ready} any
 * more. Whatever happens next ends that: another signal, or {@code leave}.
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
        /** Says goodbye first; 0. */
        LEAVING,
        /** Has said goodbye; 0. */
        LEFT,
        /** Says that it will be back; 1. */
        STOPPED,
        /** Without a word, because something went wrong; 1. */
        FAILED
    }

    /** A way, a line for the operator, and how long to go on before. */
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

    /** SIGINT. */
    void interrupted() {
        signal("interrupt", !settings.get().on(Setting.SKIP_LEAVE_ON_INTERRUPT));
    }

    /** SIGTERM. */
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

    /** The node has left, as a command wanted. */
    void left() {
        end(Way.LEFT, "");
    }

    /** Nobody needs the agent any more. */
    void stopped(String line) {
        end(Way.STOPPED, line);
    }

    /** It cannot go on. */
    void failed(String line) {
        end(Way.FAILED, line);
    }

    /** Most members say that this node's name is somebody else's. */
    void nameLost(String line) {
        if (!settings.get().on(Setting.DISABLE_NAME_RESOLUTION)) {
            failed(line);
        }
    }

    /** Whether there is a reason to end. */
    boolean ending() {
        return stop.isDone();
    }

    /** Waits for the future or for a reason to end; returns whether the future is done. It must not fail. */
    boolean await(CompletableFuture<?> future) {
        CompletableFuture.anyOf(future.handle((ok, error) -> ok), stop).join();
        return future.isDone();
    }

    /** Waits so long, unless the agent ends. */
    void pause(Duration time) {
        try {
            stop.get(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            throw new IllegalStateException("never completed exceptionally", e);
        }
    }

    /**
     * Waits for the reason to end, and ends the node accordingly; {@link Cluster#close} is the caller's.
     *
     * @param leaveTimeout bound on each of the two steps of leaving, and on saying that the agent will be back
     * @return the exit code
     */
    int end(Cluster cluster, Duration leaveTimeout) {
        Reason reason = stop.join();
        if (!reason.line().isEmpty()) {
            (reason.way() == Way.FAILED ? err : out).println("==> " + PlainText.line(reason.line()));
        }
        drain(reason.drain());
        int code = switch (reason.way()) {
            case LEAVING -> leave(cluster, leaveTimeout.multipliedBy(2).plusSeconds(1));
            case LEFT -> 0;
            case STOPPED -> {
                announceRestart(cluster, leaveTimeout.plusSeconds(1));
                yield 1;
            }
            case FAILED -> 1;
        };
        LOG.info("shutdown complete");
        return code;
    }

    private void drain(Duration time) {
        if (!time.isZero()) {
            out.println("==> Not ready any more, and going on for " + Durations.text(time)
                    + " so that load balancers notice. A second signal ends that.");
            drained.completeOnTimeout(null, time.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
        }
    }

    private void announceRestart(Cluster cluster, Duration bound) {
        Duration within = settings.get().time(Setting.RESTART_TIME);
        if (within.isZero()) {
            return;
        }
        LOG.info("telling the others that this agent will be back within {}", Durations.text(within));
        try {
            awaitDeparture(cluster, cluster.announceRestart(within), bound);
        } catch (ExecutionException e) {
            Throwable reason = Objects.requireNonNullElse(e.getCause(), e);
            LOG.warn("the others will call this agent failed: {}", reason.getMessage());
        } catch (TimeoutException e) {
            LOG.warn("not all may have heard that this agent will be back");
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
                out.println("==> Still handing over this agent's writes. Another signal stops it at once.");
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
