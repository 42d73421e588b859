package dev.hearsay.sim.cluster;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.node.SerfDelegate;
import dev.hearsay.core.Address;
import dev.hearsay.core.Bounds;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.TcpModel;
import dev.hearsay.sim.Timeline;
import dev.hearsay.wire.AnnouncedPeers;
import dev.hearsay.wire.MemberlistSizes;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A test fixture that runs one {@link Cluster} per machine in virtual time. Nodes are named {@code n0}, {@code n1} and
 * so on, and join by name or by {@link #address}.
 *
 * <p>Everything happens on the caller's thread, and time passes only in {@link #run} and the {@code await} methods: there listeners are
 * called and futures complete, each at its moment, and one thing after the other. What an application does takes no time. Its own timers
 * come from {@link #scheduler}, and its time from {@link #clock}; then the settings, the seed and the order of calls decide everything, and
 * equal {@linkplain Simulation#traceHash() hashes} mean equal runs. Calls from another thread while time passes are refused.
 *
 * <p>What a listener, a watcher or a timer throws ends the {@code run} or {@code await} in which it happens, as {@link
 * InvariantViolation}; in production it is logged. So an assertion may stand in a listener.
 */
public final class SimulatedClusters {
    private final FixtureSettings settings;
    private final Timeline timeline;
    private final Simulation simulation;
    private final List<@Nullable VirtualCluster> clusters = new ArrayList<>();
    private final List<@Nullable VirtualScheduler> schedulers = new ArrayList<>();
    private @Nullable Thread runner;
    private @Nullable TcpModel tcp;
    private @Nullable InvariantViolation failure;

    SimulatedClusters(SimulatedClustersBuilder builder) {
        this.settings = builder.common();
        this.timeline = new Timeline(new Simulation.Listener() {
            @Override
            public void onEvent(SimNode node, Event event) {
                at(node).onEvent(event);
            }

            @Override
            public void onActed(SimNode node) {
                at(node).onActed();
            }
        });
        for (int i = 0; i < builder.nodes; i++) {
            clusters.add(null);
            schedulers.add(null);
        }
        var simulated = Simulation.of(builder.nodes)
                .seed(builder.seed)
                .config(builder.config)
                .network(builder.network)
                .sizes(new MemberlistSizes(() -> builder.wire))
                .announces(node -> builder.announced(node.index()))
                .peers(new AnnouncedPeers())
                .delegates(node -> new SerfDelegate(builder.serf, builder.state))
                .durable(node -> builder.durable)
                .tables(this::begin)
                .timeline(timeline);
        this.simulation = (builder.together ? simulated.warm() : simulated).start();
    }

    /**
     * Returns a builder for that many machines. The defaults are the LAN preset, a LAN and seed 1.
     *
     * @throws IllegalArgumentException if the number is not 1 or more
     */
    public static SimulatedClustersBuilder of(int nodes) {
        return new SimulatedClustersBuilder(nodes);
    }

    private MemberTable begin(SimNode node) {
        VirtualCluster started =
                VirtualCluster.start(new VirtualProcess(this, timeline, node), settings, this::addressOf);
        clusters.set(node.index(), started);
        schedulers.set(node.index(), null);
        return started.table();
    }

    TcpModel tcp() {
        if (tcp == null) {
            tcp = new TcpModel(timeline);
        }
        return tcp;
    }

    VirtualCluster at(SimNode node) {
        return at(node.index());
    }

    private VirtualCluster at(int node) {
        VirtualCluster cluster = clusters.get(Bounds.range("node", node, 0, clusters.size() - 1));
        if (cluster == null) {
            throw new IllegalStateException("n" + node + " has not started");
        }
        return cluster;
    }

    private @Nullable Address addressOf(String name) {
        for (SimNode node : simulation.nodes()) {
            if (node.name().equals(name)) {
                return node.address();
            }
        }
        return null;
    }

    // ---- what an application is given

    /** How many machines there are. */
    public int size() {
        return clusters.size();
    }

    /**
     * Returns the node of the machine's latest process. A killed node gets no events, and calls to it fail. {@link
     * #restart} creates a new one.
     *
     * @param node index of the machine, from 0
     */
    public Cluster cluster(int node) {
        return at(node);
    }

    /** The nodes of all machines, in the order of their index. */
    public List<Cluster> clusters() {
        return List.copyOf(clusters);
    }

    /** The name of that machine's node: {@code n0} for the first. */
    public String name(int node) {
        return at(node).process().node().name();
    }

    /** Where that machine listens, as a seed: {@code 10.0.0.1:7946} for the first. */
    public String address(int node) {
        return at(node).process().node().address().toString();
    }

    /** Returns the process's single-threaded scheduler for application tasks. It pauses and ends with the process. */
    public ScheduledExecutorService scheduler(int node) {
        VirtualScheduler known = schedulers.get(node);
        VirtualScheduler scheduler = known == null ? new VirtualScheduler(at(node).process()) : known;
        schedulers.set(node, scheduler);
        return scheduler;
    }

    /** The wall clock of that machine, in UTC. Virtual time begins in November 2023. */
    public Clock clock(int node) {
        return VirtualClock.of(timeline, at(node).process().node());
    }

    // ---- faults

    /**
     * Kills the process with its node, listeners and timers, as {@code kill -9} does. Its pending futures never
     * complete.
     *
     * @throws IllegalStateException if none runs
     */
    public SimulatedClusters crash(int node) {
        simulation.crash(node);
        at(node).killed();
        return this;
    }

    /**
     * Starts a process again, under the same name and address; it knows nobody yet, and begins at this moment.
     *
     * @return its node
     * @throws IllegalStateException if the one before still runs: {@link #crash} or close it first
     */
    public Cluster restart(int node) {
        simulation.restart(node);
        return at(node);
    }

    /** Pauses the process with its node, listeners and timers, as a long garbage collection does. */
    public SimulatedClusters pause(int node) {
        simulation.pause(node);
        return this;
    }

    /** Resumes the process, which handles its queued work at once. */
    public SimulatedClusters resume(int node) {
        simulation.resume(node);
        return this;
    }

    /** Blocks all traffic between these machines and the rest. */
    public SimulatedClusters isolate(int... nodes) {
        List<SimNode> some = new ArrayList<>();
        for (int node : nodes) {
            some.add(simulation.node(node));
        }
        List<SimNode> others = new ArrayList<>(simulation.nodes());
        others.removeAll(some);
        simulation.partition(some, others);
        return this;
    }

    /** Blocks all traffic between the two sides. */
    public SimulatedClusters partition(Collection<Integer> some, Collection<Integer> others) {
        simulation.partition(machines(some), machines(others));
        return this;
    }

    private List<SimNode> machines(Collection<Integer> indices) {
        return indices.stream().sorted().map(simulation::node).toList();
    }

    /** Heals all cuts. */
    public SimulatedClusters heal() {
        simulation.heal();
        return this;
    }

    /** Sets the packet loss, 0 to 1. */
    public SimulatedClusters loss(double share) {
        simulation.loss(share);
        return this;
    }

    /** Replaces the network. */
    public SimulatedClusters network(Network next) {
        simulation.network(next);
        return this;
    }

    /**
     * Returns the underlying simulation, for more network faults and the trace. Crash, restart and end processes
     * through this class only.
     */
    public Simulation simulation() {
        return simulation;
    }

    // ---- time

    /** Virtual time since the start. */
    public Duration now() {
        return Duration.ofNanos(timeline.now());
    }

    /** The seed from which everything random follows. */
    public long seed() {
        return settings.seed();
    }

    /** Advances virtual time. */
    public SimulatedClusters run(Duration time) {
        pass(timeline.now() + time.toNanos(), () -> false);
        return this;
    }

    /**
     * Advances time until the future completes.
     *
     * @return what it completed with
     * @throws InvariantViolation if it is not done within that time
     * @throws CompletionException with the cause, if it failed
     */
    public <T> T await(CompletableFuture<T> future, Duration within) {
        long start = timeline.now();
        if (!pass(start + within.toNanos(), future::isDone)) {
            throw timeline.violation(null, "the future is not done " + within + " after " + Duration.ofNanos(start));
        }
        return future.join();
    }

    /**
     * Advances time until the condition holds, checking every {@value Simulation#LOOK_NANOS} ns.
     *
     * @return how long it took
     * @throws InvariantViolation if it does not hold within that time
     */
    public Duration await(BooleanSupplier condition, Duration within) {
        return await("the condition does not hold", condition, within);
    }

    /** Advances time until the condition holds, and describes the actual state if it does not. */
    public Duration await(String otherwise, BooleanSupplier condition, Duration within) {
        long start = timeline.now();
        long last = start + within.toNanos();
        while (!condition.getAsBoolean()) {
            if (timeline.now() >= last) {
                throw timeline.violation(null, otherwise + ", " + within + " after " + Duration.ofNanos(start));
            }
            pass(Math.min(last, timeline.now() + Simulation.LOOK_NANOS), () -> false);
        }
        return Duration.ofNanos(timeline.now() - start);
    }

    /** Every node but the first joins through the first; waits until all agree. */
    public SimulatedClusters joinAll(Duration within) {
        for (int i = 1; i < clusters.size(); i++) {
            var unused = at(i).join(name(0));
        }
        awaitAgreement(within);
        return this;
    }

    /**
     * Waits until every node that runs, and has not left, knows all of those as alive and nobody else as live.
     *
     * @return how long it took
     * @throws InvariantViolation if they do not agree within that time
     */
    public Duration awaitAgreement(Duration within) {
        return await(
                "not all that run see each other, and nobody else",
                () -> ClusterAgreement.holds(simulation.nodes(), this::at),
                within);
    }

    // ---- inside

    /** Lets time pass up to that moment, or until the condition holds, asked after each thing that happens. Whether it holds. */
    private boolean pass(long until, BooleanSupplier over) {
        if (runner != null) {
            throw new IllegalStateException(
                    "time passes already: run and await are for the test, not for listeners and timers");
        }
        runner = Thread.currentThread();
        try {
            boolean holds = over.getAsBoolean();
            while (!holds && timeline.step(until)) {
                complain();
                holds = over.getAsBoolean();
            }
            return holds;
        } finally {
            runner = null;
        }
    }

    private void complain() {
        InvariantViolation thrown = failure;
        if (thrown != null) {
            failure = null;
            throw thrown;
        }
    }

    /** An application has thrown what nobody catches: the first of these is told. */
    void failed(SimNode node, Throwable thrown) {
        if (failure == null) {
            failure = timeline.violation(node, "the application failed: " + thrown);
            failure.initCause(thrown);
        }
    }

    /** Whoever calls a node does so on the thread on which time passes, or while it does not. */
    void enter() {
        Thread now = runner;
        if (now != null && now != Thread.currentThread()) {
            throw new IllegalStateException("called on " + Thread.currentThread() + " while time passes on " + now
                    + ": what an application does on threads of its own cannot be repeated; give it scheduler(...)");
        }
    }
}
