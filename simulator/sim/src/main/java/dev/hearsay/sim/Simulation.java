package dev.hearsay.sim;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.Message;
import dev.hearsay.core.membership.Member;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A cluster in virtual time. Faults and commands take effect at the current moment; time passes only in {@link #run},
 * {@link #runUntil} and the {@code await} methods.
 *
 * <p>Everything follows from the settings, the seed and the order of calls. The same inputs give the same
 * {@link #traceHash()}, on every JVM. Not thread-safe; simulations do not share anything, so several may run side by
 * side.
 */
public final class Simulation {
    /** The interval at which an awaited condition is checked, in virtual nanoseconds. */
    public static final long LOOK_NANOS = 10_000_000;

    /** How many nodes a failure message describes. */
    private static final int SHOWN_NODES = 5;

    private final Engine engine;
    private final SimulationBuilder settings;
    private final Faults faults;
    private final ProcessFaults processes;
    private final Adversary adversary;
    private final Starter starter;
    private long joins;

    Simulation(SimulationBuilder settings) {
        this.settings = settings;
        this.engine = new Engine(settings);
        this.starter = new Starter(engine, settings);
        this.faults = new Faults(engine);
        this.processes = new ProcessFaults(engine, faults, starter);
        this.adversary = new Adversary(engine);
        if (settings.checked) {
            engine.check(new Invariants(engine, settings.hostile));
        }
    }

    /**
     * Returns a builder for that many machines. The defaults are the LAN preset, a LAN and seed 1.
     *
     * @throws IllegalArgumentException if the number is not 1 to {@value SimulationBuilder#MAX_NODES}
     */
    public static SimulationBuilder of(int nodes) {
        return new SimulationBuilder(nodes);
    }

    /** Starts every process, at time 0. */
    void startAll() {
        starter.startAll();
    }

    /** See {@link Starter#mayBelieve}. */
    boolean mayBelieve(Predicate<Member> test) {
        return starter.mayBelieve(test);
    }

    /** Observes a run. A listener may read the simulation but must not change it. */
    public interface Listener {
        /** Called when a node emits an event. */
        default void onEvent(SimNode node, Event event) {}

        /** Called after a node has taken an input or a command. */
        default void onActed(SimNode node) {}

        /** Called when a node refuses a stream from that address, because their keys differ. */
        default void onWrongKey(SimNode node, Address from) {}

        /** Called when a node sends a packet, whether or not it arrives. */
        default void onSent(SimNode from, Address to, Message message) {}

        /**
         * Called with a packet's fate: it reaches the machine after that many nanoseconds, or never if that is
         * negative.
         */
        default void onCarried(SimNode from, SimNode to, Message message, long nanos) {}
    }

    // ---- nodes

    /** Returns all machines, in the order of their index. */
    public List<SimNode> nodes() {
        return Collections.unmodifiableList(engine.nodes());
    }

    /** Returns the machines from one index up to, not including, another. */
    public List<SimNode> nodes(int from, int to) {
        return nodes().subList(from, to);
    }

    /** Returns the machine with that index, from 0. */
    public SimNode node(int index) {
        return engine.nodes().get(index);
    }

    /** Makes every other node join through the first, all at this moment. */
    public Simulation joinAll() {
        for (int i = 1; i < engine.nodes().size(); i++) {
            join(i, 0);
        }
        return this;
    }

    /** Makes the node join through another. */
    public Simulation join(int node, int seed) {
        Address at = node(seed).address();
        engine.command(node(node), "join " + at, (core, now, out) -> core.join(++joins, at, false, now, out));
        return this;
    }

    /** Makes the node leave gracefully and then stop. */
    public Simulation leave(int node) {
        node(node).startLeaving();
        engine.command(node(node), "leave", (core, now, out) -> core.leave(now, out));
        return this;
    }

    /** Makes the node announce new metadata. */
    public Simulation updateMeta(int node, Bytes meta) {
        engine.command(node(node), "meta " + meta, (core, now, out) -> core.updateMeta(meta, now, out));
        return this;
    }

    /** Runs a command on the node and records it as {@code what} in the trace. Exceptions from the node propagate. */
    public Simulation command(int node, String what, Command action) {
        engine.command(node(node), what, action);
        return this;
    }

    // ---- faults of processes

    /** Kills the process, as {@code kill -9} does. The machine stays: it refuses connections and drops packets. */
    public Simulation crash(int node) {
        processes.crash(node(node));
        return this;
    }

    /** Cuts the machine's power. It answers nothing until {@link #restart}. */
    public Simulation powerOff(int node) {
        processes.powerOff(node(node));
        return this;
    }

    /** Starts the process again under the same name and address; it knows nobody yet. */
    public Simulation restart(int node) {
        processes.restart(node(node), node(node).address());
        return this;
    }

    /** Restarts the process under the same name at an unused address. */
    public Simulation restartElsewhere(int node) {
        processes.restart(node(node), engine.nextAddress());
        return this;
    }

    /** Pauses the process, as a long garbage collection does. Its inputs and timers wait. */
    public Simulation pause(int node) {
        processes.pause(node(node));
        return this;
    }

    /**
     * Resumes the process. The driver reports the pause, then delivers the queued inputs at once, as an event loop
     * would. If a timer came first, all timers precede the packets. Otherwise a few packets precede the timers. Only
     * the first {@value SimNode#SOCKET_PACKETS} packets were kept.
     */
    public Simulation resume(int node) {
        processes.resume(node(node));
        return this;
    }

    /**
     * Blocks all traffic of the process, while its timers run on time (the anomaly of Lifeguard's experiments). Its
     * driver sees that packets do not leave, and reports it.
     */
    public Simulation block(int node) {
        processes.block(node(node));
        return this;
    }

    /** Unblocks the process and releases the packets in its bounded send and receive buffers. */
    public Simulation unblock(int node) {
        processes.unblock(node(node));
        return this;
    }

    /**
     * Sets the time the machine needs per input, from zero (healthy) to an hour. An input, which may be a chunk on a
     * connection, takes effect at the end of that time. Timers fire late, and at most {@value SimNode#SOCKET_PACKETS}
     * packets wait. The setting survives a restart.
     *
     * @throws IllegalArgumentException if the time is out of range
     */
    public Simulation slow(int node, Duration perInput) {
        faults.slow(node(node), perInput);
        return this;
    }

    /**
     * Sets the drift of the machine's monotonic and wall clocks, from -500,000 (slow) to 500,000 (fast) parts per
     * million. The clocks keep the time they have gained or lost.
     *
     * @throws IllegalArgumentException if the drift is out of range
     */
    public Simulation drift(int node, double ppm) {
        faults.drift(node(node), ppm);
        return this;
    }

    // ---- faults of the network

    /** Blocks all traffic between the two sides. */
    public Simulation partition(Collection<SimNode> some, Collection<SimNode> others) {
        cuts().partition(some, others);
        return this;
    }

    /** Blocks traffic from the senders to the receivers. The other direction still works. */
    public Simulation cut(Collection<SimNode> senders, Collection<SimNode> receivers) {
        cuts().oneWay(senders, receivers);
        return this;
    }

    /** Removes the senders' routes to the receivers, so that each send fails with an error. */
    public Simulation loseRoutes(Collection<SimNode> senders, Collection<SimNode> receivers) {
        cuts().routes(senders, receivers);
        return this;
    }

    /** Cuts the network link between two nodes. The others still reach both, so neither may be declared failed. */
    public Simulation cutLink(int one, int other) {
        cuts().link(one, other);
        return this;
    }

    /**
     * Sets the shares of incoming and outgoing packets that the machine loses, each 0 to 1. Two zeros restore it. The
     * {@link Invariants} excuse its verdicts and verdicts about it, but no other node may declare a healthy member
     * failed because of it.
     */
    public Simulation degrade(int node, double lossIn, double lossOut) {
        faults.degrade(node(node), lossIn, lossOut);
        return this;
    }

    /** Breaks all held streams of the node. */
    public Simulation breakStreams(int node) {
        processes.breakStreams(node(node));
        return this;
    }

    /** Heals all cuts. */
    public Simulation heal() {
        faults.heal();
        return this;
    }

    /** Returns a factory of cuts that can be healed separately. */
    public Cuts cuts() {
        return new Cuts(engine, faults);
    }

    /** Sets the packet loss, 0 to 1. Zones with their own network are not affected. */
    public Simulation loss(double share) {
        return network(engine.links().network().withLoss(share));
    }

    /** Replaces the default network. Packets in flight and zones with their own network are not affected. */
    public Simulation network(Network next) {
        faults.network(next);
        return this;
    }

    /** Returns the default network, for zones without their own. */
    public Network network() {
        return engine.links().network();
    }

    /**
     * Sets the network between two zones, in both directions. Pass one zone twice to set the network inside it.
     *
     * @throws IllegalArgumentException if there is no zone of that number
     */
    public Simulation network(int one, int other, Network next) {
        settings.zones.check("zone", one);
        settings.zones.check("zone", other);
        faults.network(one, other, next);
        return this;
    }

    /**
     * Returns the network from one zone to another.
     *
     * @throws IllegalArgumentException if there is no zone of that number
     */
    public Network network(int from, int to) {
        settings.zones.check("from", from);
        settings.zones.check("to", to);
        return engine.links().network(from, to);
    }

    /** Returns the machines' zones. */
    public Zones zones() {
        return settings.zones;
    }

    /**
     * Returns bytes of packets that wait in the machine's uplink, those being sent included; 0 where bandwidth has no
     * limit.
     */
    public long uplinkQueue(int node) {
        return engine.links().queued(node, engine.now());
    }

    /** Returns the adversary. Throws unless the simulation is {@link SimulationBuilder#hostile()}. */
    public Adversary adversary() {
        if (!settings.hostile) {
            throw new IllegalStateException("the simulation is not hostile: see SimulationBuilder.hostile()");
        }
        return adversary;
    }

    // ---- time

    /** Returns virtual time since the start. */
    public Duration now() {
        return Duration.ofNanos(engine.now());
    }

    /** Advances virtual time. */
    public Simulation run(Duration time) {
        engine.runUntil(engine.now() + time.toNanos());
        return this;
    }

    /**
     * Advances time until the condition holds, checking every {@value #LOOK_NANOS} ns.
     *
     * @return how long it took
     * @throws InvariantViolation if it does not hold within that time
     */
    public Duration runUntil(BooleanSupplier condition, Duration within) {
        return runUntil(condition, within, () -> "the condition does not hold");
    }

    private Duration runUntil(BooleanSupplier condition, Duration within, Supplier<String> complaint) {
        long start = engine.now();
        long last = start + within.toNanos();
        while (!condition.getAsBoolean()) {
            if (engine.now() >= last) {
                throw engine.violated(null, complaint.get() + ", " + within + " after " + Trace.seconds(start));
            }
            engine.runUntil(Math.min(last, engine.now() + LOOK_NANOS));
        }
        return Duration.ofNanos(engine.now() - start);
    }

    /** Waits until every node that runs knows that many live members, itself included. See {@link #runUntil}. */
    public Duration awaitAllSee(int live, Duration within) {
        Predicate<SimNode> wrong =
                node -> node.isUp() && !node.isPaused() && node.members().live() != live;
        return runUntil(
                () -> engine.nodes().stream().noneMatch(wrong),
                within,
                () -> "not everybody sees " + live + " live members: " + describe(wrong));
    }

    /**
     * Waits until every node that runs knows all others that run as alive, none of them as suspect, and nobody else as
     * live. See {@link #runUntil}.
     */
    public Duration awaitAgreement(Duration within) {
        return runUntil(
                () -> Agreement.holds(this), within, () -> "no agreement: " + describe(Agreement.dissents(nodes())));
    }

    private String describe(Predicate<SimNode> wrong) {
        StringBuilder text = new StringBuilder();
        int count = 0;
        for (SimNode node : engine.nodes()) {
            if (wrong.test(node) && count++ < SHOWN_NODES) {
                text.append(node.name()).append(" sees ").append(node.view()).append("; ");
            }
        }
        return text.append(count).append(" nodes in all").toString();
    }

    // ---- what happened

    /** Returns a hash of every input so far, with its time, source and content. Equal hashes mean equal runs. */
    public long traceHash() {
        return engine.trace().hash();
    }

    /**
     * From now on passes a line to the consumer for everything that happens at those nodes: {@code <-} a message,
     * {@code #} a timer, {@code =>} what the node tells its application, {@code **} a command of the scenario.
     */
    public Simulation showTrace(Collection<SimNode> at, Consumer<String> lines) {
        List<SimNode> shown = List.copyOf(at);
        engine.trace().show(index -> index < 0 || shown.contains(node(index)), lines);
        return this;
    }

    /** Stops the output of {@link #showTrace}. */
    public Simulation hideTrace() {
        engine.trace().show(index -> false, line -> {});
        return this;
    }

    /** Calls the listener from now on. */
    public Simulation listen(Listener listener) {
        engine.listen(listener);
        return this;
    }

    /**
     * Returns how often a node declared a member failed that was up and reachable; 0 without {@link Invariants}. They
     * allow such verdicts only in a few cases, such as packet loss, and only if they are taken back soon.
     */
    public int falseVerdicts() {
        Invariants checked = engine.invariants();
        return checked == null ? 0 : checked.falseVerdicts();
    }

    /** Returns whether an invariant would break if one node declared the other failed at this moment. */
    public boolean forbidsVerdict(SimNode observer, SimNode subject) {
        Invariants checked = engine.invariants();
        return checked != null && checked.forbidsVerdict(observer, subject);
    }

    /** Returns the counters of the network and all nodes. */
    public Totals totals() {
        return engine.totals();
    }

    /** Returns the model of the TCP transport, which is off until it is enabled. */
    public TcpNetwork tcp() {
        return engine.tcp();
    }
}
