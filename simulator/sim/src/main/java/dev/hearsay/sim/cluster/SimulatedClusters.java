package dev.hearsay.sim.cluster;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.internal.BootstrapWaits;
import dev.hearsay.api.internal.DeferredJoin;
import dev.hearsay.core.Address;
import dev.hearsay.core.Bounds;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.feature.NoDataYet;
import dev.hearsay.node.serf.SerfDelegate;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.TcpModel;
import dev.hearsay.sim.Timeline;
import dev.hearsay.sim.WireCodec;
import dev.hearsay.wire.AnnouncedPeers;
import dev.hearsay.wire.MemberlistSizes;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A test fixture that runs one {@link Cluster} per machine in virtual time. Nodes are named {@code n0}, {@code n1} and
 * so on, and join by name or by {@link #address}.
 *
 * <p>Everything happens on the caller's thread, and time passes only in {@link #run}, in the {@code await} methods,
 * and while the test waits for a member's future with {@code get} or {@code join}.
 * These call the listeners and complete the futures, one at a time and each at its moment. An application's code takes
 * no time. If it takes its timers from {@link #scheduler} and its time from {@link #clock}, the settings, the seed and
 * the order of calls decide everything, and equal {@linkplain Simulation#traceHash() hashes} mean equal runs. Calls
 * from another thread while time passes are refused.
 *
 * <p>An exception in a listener, a watcher or a timer ends the current {@code run} or {@code await} with an
 * {@link InvariantViolation}, whereas production logs it. So a listener may contain assertions, and a test must
 * {@linkplain SimulatedClustersBuilder#tolerate name the exceptions} that it expects. A callback that
 * {@linkplain SimulatedClustersBuilder#blockingLimit does not return} fails the test in the same way.
 *
 * <p>With {@link SimulatedClustersBuilder#callbackThreads}, callbacks run on other threads, and can {@link #sleep}
 * and wait for futures.
 */
public final class SimulatedClusters implements AutoCloseable {
    /** The lineage of members that start together. */
    private static final long FIRST_CLUSTER = 8;

    private final FixtureSettings settings;
    private final Timeline timeline;
    private final Simulation simulation;
    private final List<@Nullable VirtualCluster> clusters = new ArrayList<>();
    private final List<@Nullable VirtualScheduler> schedulers = new ArrayList<>();
    private final List<Machine> machines = new ArrayList<>();
    private final Seeds seeds;
    private final BootstrapWaits bootstrapWaits;
    private Function<String, List<Integer>> dns = name -> List.of();
    private @Nullable Thread runner;
    private @Nullable TcpModel tcp;
    private @Nullable InvariantViolation failure;
    private boolean closed;

    final Watchdog watchdog;
    final Waits waits;
    final Predicate<? super Throwable> tolerated;

    /** Null if callbacks run on the test's thread. */
    final @Nullable CallbackThreads threads;

    /** Sees what links carry, for transcripts. */
    VirtualConnection.Tap tap = (from, to, chunk) -> {};

    SimulatedClusters(SimulatedClustersBuilder builder) {
        this.settings = builder.common();
        this.watchdog = new Watchdog(builder.blockingLimit);
        this.waits = new Waits(this, builder.blockingLimit);
        this.tolerated = builder.tolerated;
        this.threads = builder.callbackThreads ? new CallbackThreads(watchdog) : null;
        this.timeline = new Timeline(
                new Simulation.Listener() {
                    @Override
                    public void onEvent(SimNode node, Event event) {
                        at(node).onEvent(event);
                    }

                    @Override
                    public void onActed(SimNode node) {
                        at(node).onActed();
                    }

                    @Override
                    public void onWrongKey(SimNode node, Address from) {
                        at(node).onWrongKey(from);
                    }
                },
                node -> at(node)::prepare);
        this.seeds = Seeds.of(builder.seeds);
        this.bootstrapWaits = builder.bootstrapWaits ? BootstrapWaits.DEFAULT : BootstrapWaits.NONE;
        for (int i = 0; i < builder.nodes; i++) {
            clusters.add(null);
            schedulers.add(null);
            machines.add(new Machine());
            machines.get(i).store =
                    builder.durable.test(i) ? new VirtualStore(StoreCopy.EMPTY, builder.syncStores) : null;
        }
        var simulated = Simulation.of(builder.nodes)
                .seed(builder.seed)
                .config(builder.config)
                .network(builder.network)
                .sizes(new MemberlistSizes(() -> builder.wire))
                .announces(node -> builder.announced(node.index(), timeline.starts(node)))
                .peers(new AnnouncedPeers())
                .delegates(node -> new SerfDelegate(builder.serf, builder.state.apply(node.index())))
                .damage(new WireCodec())
                .clockErrors(node -> machine(node.index()).clockError)
                .tables(this::begin)
                .timeline(timeline);
        if (builder.streamsCounted) {
            simulated.countStreams();
        }
        if (builder.zones != null) {
            simulated.zones(builder.zones);
        }
        if (builder.uptimes != null) {
            simulated.uptimes(builder.uptimes);
        }
        this.simulation = (builder.together ? simulated.warm() : simulated).start();
        for (int i = 0; i < builder.nodes; i++) {
            if (builder.together) {
                // A cluster that has just formed has no data to miss.
                at(i).feature(DeferredJoin.class).allowEarlyReads();
            }
            seeking(i);
            if (builder.together) {
                at(i).feature(NodeSharedState.class).assumeCluster(FIRST_CLUSTER);
            }
        }
    }

    /** Returns the node of a process that has just started, after giving it the seeds. */
    private Cluster seeking(int node) {
        if (!seeds.addresses().isEmpty()) {
            at(node).seeds(seeds);
        }
        return at(node);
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
        VirtualCluster started = VirtualCluster.start(
                new VirtualProcess(this, timeline, node, machine(node.index())), settings, this::lookUp);
        bootstrapWaits.applyTo(started);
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

    Machine machine(int node) {
        return machines.get(Bounds.range("node", node, 0, machines.size() - 1));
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

    private List<Address> lookUp(String host) {
        for (SimNode node : simulation.nodes()) {
            if (host.equals("n" + node.index())) {
                return List.of(node.address());
            }
        }
        return dns.apply(host).stream()
                .map(node -> simulation.node(node).address())
                .toList();
    }

    // ---- what an application is given

    /** Returns how many machines there are. */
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

    /** Returns the nodes of all machines, in the order of their index. */
    public List<Cluster> clusters() {
        return List.copyOf(clusters);
    }

    /** Returns the name of that machine's node: {@code n0} for the first. */
    public String name(int node) {
        return at(node).process().node().name();
    }

    /** Returns that machine's address, for use as a seed: {@code 10.0.0.1:7946} for the first. */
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

    /** Returns the wall clock of that machine, in UTC. Virtual time begins in November 2023. */
    public Clock clock(int node) {
        return VirtualClock.of(timeline, at(node).process().node());
    }

    /** Returns that machine's monotonic clock, in nanoseconds from an arbitrary origin. */
    public long nanoTime(int node) {
        return at(node).process().nanos();
    }

    /**
     * Lets the calling listener, handler, job or task take virtual time, as a call to a database does. Everything else goes on
     * meanwhile, so do not hold a lock that other code needs. An interrupt ends the sleep early, and stays set. In a killed process,
     * the sleep lasts until {@link #close}.
     *
     * @throws IllegalArgumentException if the time is negative
     * @throws IllegalStateException without {@link SimulatedClustersBuilder#callbackThreads}, or outside a callback
     */
    public void sleep(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time is " + time + ": must not be negative");
        }
        if (threads == null) {
            throw refuseSleep("a callback cannot sleep on the test's thread: set callbackThreads() on the builder");
        }
        if (!threads.isCurrent()) {
            throw refuseSleep(
                    "only listeners, handlers, jobs and tasks can sleep. A test calls run, and code on the node's thread must not block");
        }
        threads.sleep(time.toNanos());
    }

    /** Also fails the run, because a future or a request handler would swallow the exception. */
    private IllegalStateException refuseSleep(String reason) {
        IllegalStateException refusal = new IllegalStateException(reason);
        if (runner != null) {
            failed(null, refusal);
        }
        return refusal;
    }

    // ---- faults

    /** Like {@link #terminate(int, Duration, Supplier)}, for a process that leaves at the signal and is killed after 30 s. */
    public CompletableFuture<Boolean> terminate(int node) {
        return terminate(node, Supervisor.GRACE, at(node)::leave);
    }

    /**
     * Sends the stop signal, and kills the process if it still runs after the grace period, as Kubernetes does.
     *
     * @param shutdown the application's shutdown hook, which runs as a callback. When its stage completes, the process closes its
     *     node and exits. A failed stage fails the test
     * @return completes with true when the process has exited by itself, or else with false after the grace period
     * @throws IllegalArgumentException if the grace period is negative
     * @throws IllegalStateException if no process runs
     */
    public CompletableFuture<Boolean> terminate(
            int node, Duration grace, Supplier<? extends CompletionStage<?>> shutdown) {
        if (grace.isNegative()) {
            throw new IllegalArgumentException("grace is " + grace + ": must not be negative");
        }
        if (!at(node).process().alive()) {
            throw new IllegalStateException("n" + node + " runs no process: restart it first");
        }
        note(node, "stop signal");
        return new Supervisor(at(node)).terminate(grace, shutdown);
    }

    /**
     * Kills the process with its node, listeners and timers, as {@code kill -9} does. Its pending futures never
     * complete. What it has sent at this very instant is lost, and so are the changes that its store has not saved.
     *
     * @throws IllegalStateException if none runs
     */
    public SimulatedClusters crash(int node) {
        simulation.crash(node);
        at(node).killed();
        return this;
    }

    /**
     * Starts a process again, under the same name and address; it knows only the {@linkplain SimulatedClustersBuilder#seeds seeds}.
     *
     * @return its node
     * @throws IllegalStateException if the one before still runs: {@link #crash} or close it first
     */
    public Cluster restart(int node) {
        simulation.restart(node);
        return seeking(node);
    }

    /** Like {@link #restart}, on a machine with another address. For an empty disk, {@link #restoreStore} first. */
    public Cluster restartElsewhere(int node) {
        simulation.restartElsewhere(node);
        return seeking(node);
    }

    /**
     * Like {@link #restart}, under the member name of another machine. Later processes of this machine keep that name. As
     * a seed, the machine keeps its own host name.
     */
    public Cluster restartAs(int node, int namesake) {
        requireDown(node);
        timeline.rename(simulation.node(node), simulation.node(namesake));
        return restart(node);
    }

    /**
     * Like {@link #crash}, but the machine answers nothing until the next start, so no connection breaks. It also loses what
     * waits in its uplink, and what its store has {@linkplain SimulatedClustersBuilder#syncStores not synced}.
     */
    public SimulatedClusters powerOff(int node) {
        simulation.powerOff(node);
        at(node).killed();
        if (machine(node).store != null) {
            machine(node).store = store(node).afterPowerLoss();
        }
        return this;
    }

    /**
     * Ends a process whose node has been closed. Until then its timers and callbacks still run.
     *
     * @throws IllegalStateException if its node runs
     */
    public SimulatedClusters exit(int node) {
        requireDown(node);
        at(node).process().exit();
        return this;
    }

    private void requireDown(int node) {
        if (simulation.node(node).isUp()) {
            throw new IllegalStateException("n" + node + " is up: crash or close it first");
        }
    }

    /**
     * Returns a copy of the machine's state store as it is at this moment.
     *
     * @throws IllegalStateException if it has none: see {@link SimulatedClustersBuilder#durable()}
     */
    public StoreCopy copyStore(int node) {
        return store(node).copy();
    }

    /**
     * Returns whether a kill of the machine's process would lose changes that its store has not saved, or has just done so.
     *
     * @throws IllegalStateException if it has no store
     */
    public boolean hasUnsavedChanges(int node) {
        return store(node).hasUnsavedChanges();
    }

    /**
     * Replaces the machine's state store with a copy, or with {@link StoreCopy#EMPTY}.
     *
     * @throws IllegalStateException if it has none, or its node runs
     */
    public SimulatedClusters restoreStore(int node, StoreCopy copy) {
        VirtualStore old = store(node);
        requireDown(node);
        machine(node).store = old.holding(copy);
        return note(node, "store replaced, " + copy.entries.size() + " entries");
    }

    /**
     * Makes the machine's state store take this long for each batch of changes, as a disk does. Default: zero. Changes for
     * which nobody waits first gather for 100 ms in any case, and a crash drops what is unsaved.
     *
     * @throws IllegalArgumentException if the delay is negative
     * @throws IllegalStateException if the machine has no store
     */
    public SimulatedClusters delaySaves(int node, Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("delay is " + delay + ": must not be negative");
        }
        store(node);
        machine(node).saveNanos = delay.toNanos();
        return note(node, "saves take " + delay);
    }

    /**
     * Returns whether a crash at this moment would leave a value for that key of a shared map in the machine's state store.
     *
     * @throws IllegalStateException if the machine has no store
     */
    public boolean hasSaved(int node, String map, String key) {
        Entry saved = store(node).saved(EntryId.first(StateKind.MAP, map, Bytes.of(key)));
        return saved != null && saved.holds(clock(node).millis());
    }

    private VirtualStore store(int node) {
        VirtualStore store = machine(node).store;
        if (store == null) {
            throw new IllegalStateException("n" + node + " has no state store: see SimulatedClustersBuilder.durable");
        }
        return store;
    }

    /** Sets the machine's wall clock ahead of the true time, or behind it if the error is negative. Zero corrects it. */
    public SimulatedClusters setClock(int node, Duration error) {
        machine(node).clockError = error;
        at(node).onClockSet();
        return note(node, "clock off by " + error);
    }

    /** Makes the executor of the machine's listeners and handlers reject all tasks, as a full one does, or accept them again. */
    public SimulatedClusters rejectTasks(int node, boolean rejects) {
        machine(node).rejectsTasks = rejects;
        return note(node, rejects ? "executor rejects" : "executor accepts");
    }

    /** Makes that executor run each task this much later, in order. Zero restores it. */
    public SimulatedClusters delayTasks(int node, Duration delay) {
        machine(node).taskDelayNanos = delay.toNanos();
        return note(node, "executor late by " + delay);
    }

    /**
     * Makes the machine's open connections for requests and topics lose all data without telling either end, as when a firewall
     * forgets them. New connections work.
     */
    public SimulatedClusters dropConnections(int node) {
        machine(node).connectionDrops++;
        return note(node, "connections dropped");
    }

    /** Makes further calls of the machine's seed sources take this long, as with a slow or frozen database. Zero restores them. */
    public SimulatedClusters delaySeedSources(int node, Duration delay) {
        machine(node).seedSourceDelayNanos = delay.toNanos();
        return note(node, "seed sources late by " + delay);
    }

    /**
     * Resolves the host names of seeds that are not a machine's own. The function is called for each lookup, and
     * returns the indexes of machines. An empty list means that there is no such name, which is the default.
     */
    public SimulatedClusters dns(Function<String, List<Integer>> records) {
        dns = Objects.requireNonNull(records, "records is null");
        return this;
    }

    /**
     * Adds a TCP load balancer, and returns its address for use as a seed.
     *
     * @param choice returns the index of the machine that gets the next connection, which may be the caller's own
     */
    public String loadBalancer(IntSupplier choice) {
        Objects.requireNonNull(choice, "choice is null");
        return timeline.addBalancer(() -> simulation.node(choice.getAsInt())).toString();
    }

    /** Makes the machine's lookups of host names fail, as without a DNS server, or work again. */
    public SimulatedClusters failLookups(int node, boolean fail) {
        machine(node).lookupsFail = fail;
        return note(node, fail ? "lookups fail" : "lookups work");
    }

    /** Gives a machine a wrong gossip key, or the right one again. Machines with the wrong key admit only each other. */
    public SimulatedClusters wrongKey(int node, boolean wrong) {
        timeline.wrongKey(simulation.node(node), wrong);
        return note(node, wrong ? "wrong key" : "right key");
    }

    private SimulatedClusters note(int node, String what) {
        timeline.note(simulation.node(node), what);
        return this;
    }

    /** Blocks all traffic between two machines. The others still reach both. */
    public SimulatedClusters cutLink(int one, int other) {
        simulation.cutLink(one, other);
        return this;
    }

    /** Returns whether two machines reach each other in both directions, as far as cuts and blocks go. */
    public boolean connected(int one, int other) {
        return timeline.connected(simulation.node(one), simulation.node(other));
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

    /** Returns virtual time since the start. */
    public Duration now() {
        return Duration.ofNanos(timeline.now());
    }

    /** Returns the seed from which everything random follows. */
    public long seed() {
        return settings.seed();
    }

    /**
     * Schedules an action of the test, such as a fault, outside all processes. It runs while time passes, so it must not call
     * {@link #run} or {@code await}. What it throws ends the run.
     */
    public SimulatedClusters after(Duration delay, Runnable action) {
        timeline.schedule(delay.toNanos(), action);
        return this;
    }

    /** Returns a failure that names the seed, the time and the last inputs. The node is an index, or -1 for none. */
    public InvariantViolation violation(int node, String what) {
        return timeline.violation(node < 0 ? null : simulation.node(node), what);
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
            throw timedOut("the future is not done " + within + " after " + Duration.ofNanos(start));
        }
        return future.join();
    }

    /**
     * Advances time until the condition holds, checking every {@value Simulation#LOOK_NANOS} ns. It does not hold while it
     * reads from a member that lacks its cluster's data.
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
        while (!holds(() -> isKnownToHold(condition))) {
            if (timeline.now() >= last) {
                throw timedOut(otherwise + ", " + within + " after " + Duration.ofNanos(start));
            }
            pass(Math.min(last, timeline.now() + Simulation.LOOK_NANOS), () -> false);
        }
        return Duration.ofNanos(timeline.now() - start);
    }

    private static boolean isKnownToHold(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (NoDataYet notYet) {
            return false;
        }
    }

    /** Makes every other node join through the first, and waits until all agree and have the cluster's data. */
    public SimulatedClusters joinAll(Duration within) {
        for (int i = 1; i < clusters.size(); i++) {
            var _ = at(i).join(name(0));
        }
        await(
                "a node lacks the cluster's data",
                () -> clusters().stream()
                        .noneMatch(each -> each.lifecycle().phase().arriving()),
                within.minus(awaitAgreement(within)));
        return this;
    }

    /**
     * Waits until the nodes that run and have not left see exactly each other as alive.
     *
     * @return how long it took
     * @throws InvariantViolation if they do not agree within that time
     */
    public Duration awaitAgreement(Duration within) {
        return await(
                "the running nodes do not see exactly each other as alive",
                () -> ClusterAgreement.holds(simulation.nodes(), this::at),
                within);
    }

    /**
     * Ends the {@linkplain SimulatedClustersBuilder#callbackThreads callbacks' threads}: {@link #sleep} throws an {@link Error} in
     * each. No time can pass afterwards. A fixture without such threads need not be closed.
     *
     * @throws IllegalStateException while time passes
     */
    @Override
    public void close() {
        if (runner != null) {
            throw new IllegalStateException("time is passing: call close from the test, not from listeners and timers");
        }
        closed = true;
        waits.onProgress();
        if (threads != null) {
            threads.close();
        }
    }

    // ---- inside

    boolean isPassing() {
        return runner != null;
    }

    /** Returns the failure of a wait. Callbacks that wait are often the cause, so the message names them. */
    InvariantViolation timedOut(String what) {
        List<String> waiting = threads == null ? List.of() : threads.waiting();
        return timeline.violation(
                null, waiting.isEmpty() ? what : what + ". Callbacks that wait for a future: " + waiting);
    }

    /**
     * Advances time to that moment, or until the condition holds, which is checked after each event. Returns whether it
     * holds.
     */
    boolean pass(long until, BooleanSupplier over) {
        if (runner != null) {
            throw new IllegalStateException(
                    "time is already passing: call run and await from the test, not from listeners and timers");
        }
        if (closed) {
            throw new IllegalStateException("the simulation is closed");
        }
        waits.onProgress();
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

    /** Watches the condition if callbacks can sleep, because it may need a lock that one of them holds. */
    private boolean holds(BooleanSupplier condition) {
        if (threads == null || runner != null) {
            return condition.getAsBoolean();
        }
        watchdog.begin();
        try {
            return condition.getAsBoolean();
        } finally {
            BlockedCallback blocked = watchdog.end();
            if (blocked != null) {
                failed(null, blocked);
                complain();
            }
        }
    }

    private void complain() {
        InvariantViolation thrown = failure;
        if (thrown != null) {
            failure = null;
            throw thrown;
        }
    }

    /** Records an application's uncaught exception. The first one fails the test. */
    void failed(@Nullable SimNode node, Throwable thrown) {
        if (thrown instanceof BlockedCallback) {
            // This replaces what the interrupted callback has thrown.
            failure = timeline.violation(node, String.valueOf(thrown.getMessage()));
            failure.initCause(thrown);
        } else if (failure == null && thrown instanceof InvariantViolation violation) {
            failure = violation;
        } else if (failure == null) {
            failure = timeline.violation(node, "the application failed: " + thrown);
            failure.initCause(thrown);
        }
    }

    /** Refuses a call from another thread while time passes. */
    void enter() {
        Thread now = runner;
        if (now != null && now != Thread.currentThread() && (threads == null || !threads.isCurrent())) {
            throw new IllegalStateException("called on " + Thread.currentThread() + " while time passes on " + now
                    + ": work on an application's own threads is not repeatable; run it on scheduler(...)");
        }
    }
}
