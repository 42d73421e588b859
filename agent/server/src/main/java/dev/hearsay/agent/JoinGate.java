package dev.hearsay.agent;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.api.internal.BootstrapWaits;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.feature.Obstacle;
import dev.hearsay.node.feature.ReadGate;
import dev.hearsay.node.state.NodeSharedState;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Tells every interface whether the agent can answer for the cluster, because clients keep their data after an error but
 * replace it after an empty answer. The member's {@link ReadGate} decides when that begins. Afterwards, the agent stops
 * answering only for a first fetch or an expired certificate. Thread-safe.
 */
final class JoinGate {
    /** How long {@link #await} holds a request. Most joins end sooner, so their clients see no error. A guess. */
    private static final Duration HOLD = Duration.ofSeconds(2);

    /** The longest wait that {@link #awaitEnd} sits out: the default one. */
    private static final Duration LONGEST_HELD_WAIT = Duration.ofSeconds(15);

    private static final String JOINING = "the agent is still joining its cluster";

    private final NodeLifecycle node;
    private final NodeArrival arrival;
    private final NodeSharedState state;
    private final Duration wait;
    private final BooleanSupplier certificateExpired;
    private final Cluster.Subscription untilSeeded;
    private final boolean waits;

    /** Makes a gate, which is open at once if the agent may bootstrap, and expects nobody or is told to start without a wait. */
    JoinGate(
            Cluster cluster, Bootstrap mode, boolean expectsOthers, Duration wait, BooleanSupplier certificateExpired) {
        this.node = cluster.feature(NodeLifecycle.class);
        this.arrival = cluster.feature(NodeArrival.class);
        this.state = cluster.feature(NodeSharedState.class);
        this.wait = wait;
        this.certificateExpired = certificateExpired;
        // The member of an agent that knows of no others already listens for its cluster.
        boolean listens =
                !expectsOthers && mode != Bootstrap.ALWAYS && node.phase().arriving();
        this.waits =
                mode == Bootstrap.NEVER || listens || (expectsOthers && (mode != Bootstrap.ALWAYS || !wait.isZero()));
        if (!listens) {
            new BootstrapWaits(waits ? wait : Duration.ZERO, Duration.ZERO, "join_wait", false).applyTo(cluster);
        }
        this.untilSeeded = expectsOthers ? node.hold() : () -> {};
        node.limitEarlyWrites();
        node.bootstrap(mode);
        var _ = node.ready();
        if (waits) {
            node.watch(this::onPhase);
        } else {
            open();
        }
    }

    /** Makes the gate of an agent, which also expects the members in its snapshot. */
    static JoinGate of(
            Cluster cluster, Bootstrap mode, boolean hasSeeds, Duration wait, BooleanSupplier certificateExpired) {
        boolean expectsOthers =
                hasSeeds || cluster.feature(NodeLifecycle.class).remembered().expectsOthers();
        return new JoinGate(cluster, mode, expectsOthers, wait, certificateExpired);
    }

    /** Notes that the node has all its seeds. */
    void onSeeded() {
        untilSeeded.close();
    }

    private void onPhase(Phase phase) {
        if (phase == Phase.READY) {
            open();
        }
    }

    /** Keeps reads open, so that a join to a mistyped address cannot stop the answers. */
    private void open() {
        node.allowEarlyReads();
        node.ignoreRefusals();
    }

    /** Returns why the agent cannot answer for the cluster; empty if it can. Scripts know these texts. */
    String reason() {
        if (wait.isZero() && !waits) {
            return "";
        } else if (certificateExpired.getAsBoolean()) {
            return "this agent's certificate has expired";
        } else if (isFetching()) {
            return "the agent is still fetching the shared state";
        } else if (node.reads().isOpen()) {
            return "";
        }
        Obstacle obstacle = node.obstacle();
        return obstacle == null
                ? JOINING
                : (obstacle.cause() == Obstacle.Cause.REFUSAL ? "" : JOINING + ": ")
                        + obstacle.summary().replace("this member", "this agent");
    }

    /**
     * Returns why a rolling update must not go on, and what ends that; empty if it may. A voter answers requests before it votes.
     *
     * @param withHosts whether the reader may learn whom the agent waits for
     */
    String notReady(boolean withHosts) {
        String reason = reason();
        if (reason.isEmpty()) {
            return node.awaitsVote() ? "this voter does not vote for 5 s after its start" : "";
        }
        return reason + (certificateExpired.getAsBoolean() ? "" : arrival.explainWait(withHosts));
    }

    /**
     * Returns whether a supervisor may go on to the next host. An agent that has waited for other members in vain lets it,
     * because those may be installed or started only afterwards. An agent that a running cluster shuts out never does,
     * nor does one that stops.
     */
    boolean completesStart(boolean hasWaited) {
        boolean needsOnlyTime = isFetching() || (node.awaitsVote() && isOpen());
        boolean completes = notReady(false).isEmpty() || (hasWaited && !needsOnlyTime && !isShutOut());
        // Read last, because a stop clears the obstacle.
        return completes && !isStopping();
    }

    /** Returns whether the agent has begun its shutdown. */
    boolean isStopping() {
        return node.phase().departing();
    }

    /** Returns whether the agent has found a running cluster, and cannot join it with its own settings. */
    boolean isShutOut() {
        Obstacle obstacle = node.obstacle();
        return obstacle != null && obstacle.cause() != Obstacle.Cause.NO_ANSWER;
    }

    private boolean isFetching() {
        // A fetch whose source has failed leaves the agent searching.
        boolean fetches = node.reads().isOpen() ? node.phase().arriving() : node.phase() == Phase.FETCHING;
        return fetches && node.obstacle() == null && state.isInFirstFetch();
    }

    /** Returns whether the agent can answer for the cluster. Does not block. */
    boolean isOpen() {
        return reason().isEmpty();
    }

    /** Waits briefly for the gate to open, and returns the {@link #reason} that remains. */
    String await() {
        return await(HOLD);
    }

    /** Like {@link #await()}, but outlasts a wait of ordinary length. A script that reads right after the start then gets its answer. */
    String awaitEnd() {
        return await(wait.compareTo(LONGEST_HELD_WAIT) <= 0 ? wait.plus(HOLD) : HOLD);
    }

    private String await(Duration hold) {
        if (!isOpen()) {
            CompletableFuture<Void> arrived = new CompletableFuture<>();
            Cluster.Subscription watch = node.watch(phase -> {
                if (!phase.arriving()) {
                    arrived.complete(null);
                }
            });
            arrived.completeOnTimeout(null, hold.toNanos(), TimeUnit.NANOSECONDS)
                    .join();
            watch.close();
        }
        return reason();
    }
}
