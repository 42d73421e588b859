package dev.hearsay.sim;

import dev.hearsay.core.Bounds;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.Identity;
import dev.hearsay.core.Node;
import dev.hearsay.core.NodeDelegate;
import dev.hearsay.core.Prng;
import dev.hearsay.core.Sizes;
import dev.hearsay.core.Versions;
import dev.hearsay.core.membership.AdmissionCheck;
import dev.hearsay.core.membership.Incarnation;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.core.membership.Peers;
import dev.hearsay.wire.MemberlistSizes;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** The settings of a {@link Simulation}. Together with the calls that follow, they decide everything that happens. */
public final class SimulationBuilder {
    /** The most machines. 10.0.0.0/8 has room for two addresses for each. */
    public static final int MAX_NODES = 8_000_000;

    private static final long WALL_START_MILLIS = 1_700_000_000_000L;

    final int nodes;
    long seed = 1;
    Config config = Config.lan();
    Function<SimNode, Config> configs = node -> config;
    Network network = Network.lan();
    Zones zones = Zones.NONE;
    Sizes sizes = new MemberlistSizes();
    Codec codec = Codec.NONE;

    @Nullable Damage damage;

    Function<SimNode, Announced> announced = node -> Announced.PLAIN;

    @Nullable Function<SimNode, MemberTable> tables;

    Peers peers = (member, ability) -> true;
    Function<SimNode, NodeDelegate> delegates = node -> NodeDelegate.SERF;
    IntPredicate durable = node -> false;
    Function<SimNode, Duration> clockErrors = node -> Duration.ZERO;

    @Nullable Timeline timeline;

    @Nullable IntFunction<Duration> uptimes;

    boolean checked = true;
    boolean hostile;
    boolean warm;
    boolean streamsCounted;
    boolean forgetful;

    /**
     * The metadata and versions that a process announces.
     *
     * @param meta its metadata, at most {@value Identity#MAX_META_BYTES} bytes
     * @param versions the protocol versions it announces
     */
    public record Announced(Bytes meta, Versions versions) {
        /** No metadata, and Serf's versions. */
        public static final Announced PLAIN = new Announced(Bytes.EMPTY, Versions.SERF);
    }

    SimulationBuilder(int nodes) {
        this.nodes = Bounds.range("nodes", nodes, 1, MAX_NODES);
    }

    /** Sets the seed of all random choices. Default 1. */
    public SimulationBuilder seed(long value) {
        seed = value;
        return this;
    }

    /** Sets the configuration of every node. */
    public SimulationBuilder config(Config value) {
        config = value;
        return this;
    }

    /**
     * Supplies each node's configuration at each start, for nodes that differ. They must agree with {@link #config} in
     * {@link Config#streamTimeoutNanos()}, {@link Config#packetBytes()} and {@link Config#maxMembers()}, because the
     * network and the {@link Invariants} use that.
     */
    public SimulationBuilder configs(Function<SimNode, Config> value) {
        configs = value;
        return this;
    }

    /** Sets the initial network. */
    public SimulationBuilder network(Network value) {
        network = value;
        return this;
    }

    /**
     * Assigns machines to zones, which may override {@link #network}. By default all are in zone 0.
     *
     * @throws IllegalArgumentException if the zones do not have exactly one member for each machine
     */
    public SimulationBuilder zones(Zones value) {
        if (value.members() != nodes) {
            throw new IllegalArgumentException(
                    "zones are of " + value.members() + " members: must be as many as there are nodes, " + nodes);
        }
        zones = value;
        return this;
    }

    /** Sets how packet sizes are computed. The default is the wire format. */
    public SimulationBuilder sizes(Sizes value) {
        sizes = value;
        return this;
    }

    /** Sets the codec. By default messages are passed as objects. */
    public SimulationBuilder codec(Codec value) {
        codec = value;
        return this;
    }

    /** Sets the effect of flipped bits. Required for {@link Network#corruption}. */
    public SimulationBuilder damage(Damage value) {
        damage = value;
        return this;
    }

    /**
     * Sets what each process announces. It is called at each start, so a restart can be an upgrade. Default {@link
     * Announced#PLAIN}.
     */
    public SimulationBuilder announces(Function<SimNode, Announced> value) {
        announced = value;
        return this;
    }

    /** Sets which extensions to memberlist the members support. By default they support all, whatever they announce. */
    public SimulationBuilder peers(Peers value) {
        peers = value;
        return this;
    }

    /** Supplies the layer above each node at each start. The default is Serf. */
    public SimulationBuilder delegates(Function<SimNode, NodeDelegate> value) {
        delegates = value;
        return this;
    }

    /** Selects, by index, the machines whose shared state survives a restart. Default: none. */
    public SimulationBuilder durable(IntPredicate value) {
        durable = value;
        return this;
    }

    /** Supplies how far each wall clock is ahead, at each start. By default clocks are exact. */
    public SimulationBuilder clockErrors(Function<SimNode, Duration> value) {
        clockErrors = value;
        return this;
    }

    /**
     * Supplies, by index, how long a machine has been up when its first process starts. It is asked again for a start after a
     * power loss or at another address. By default the monotonic clocks begin at up to 18 minutes.
     */
    public SimulationBuilder uptimes(IntFunction<Duration> value) {
        uptimes = value;
        return this;
    }

    /**
     * Returns what the wall clock of that machine shows, in milliseconds since 1970. Virtual time begins in November
     * 2023.
     */
    long wallMillis(SimNode node, long now) {
        return WALL_START_MILLIS
                + node.clock().elapsed(now) / 1_000_000
                + clockErrors.apply(node).toMillis();
    }

    /** Supplies a member table at each start. The choice of table does not change the trace. */
    public SimulationBuilder tables(Function<SimNode, MemberTable> value) {
        tables = value;
        return this;
    }

    /** Lets applications act beside the nodes, in the same virtual time. */
    public SimulationBuilder timeline(Timeline value) {
        timeline = value;
        return this;
    }

    /** Starts with a converged cluster. All members know each other, and none has to join. */
    public SimulationBuilder warm() {
        warm = true;
        return this;
    }

    /**
     * Enables {@link SimNode#streamBytesSent} and {@link Totals#streamBytes}. Off by default, because it visits every
     * member in each push/pull. The trace is the same.
     */
    public SimulationBuilder countStreams() {
        streamsCounted = true;
        return this;
    }

    /**
     * Makes a restarted process take its incarnation from the clock alone, as in production, so it may be behind its
     * predecessor's. By default it is ahead.
     */
    public SimulationBuilder forgetful() {
        forgetful = true;
        return this;
    }

    /** Runs without {@link Invariants}, for measurements. The trace is the same. */
    public SimulationBuilder unchecked() {
        checked = false;
        return this;
    }

    /**
     * Allows an {@link Adversary}. Disables the {@link Invariants} that forged messages can break temporarily: those
     * about incarnations, failure verdicts and the set of members.
     */
    public SimulationBuilder hostile() {
        hostile = true;
        return this;
    }

    /**
     * Starts all nodes at virtual time 0.
     *
     * @throws IllegalArgumentException if a network corrupts packets, and no {@link #damage} is set
     */
    public Simulation start() {
        Simulation simulation = new Simulation(this);
        simulation.startAll();
        return simulation;
    }

    /**
     * Creates the node for a process that starts on that machine. Its incarnation is the time in seconds, as in
     * production, or the next after its predecessor's if that is later. The very first one is 1.
     */
    Node makeNode(SimNode node, Config own, MemberTable table, Engine engine) {
        long clock = 1 + node.clock().elapsed(engine.now()) / 1_000_000_000L;
        long incarnation =
                forgetful ? clock : Math.max(clock, Incarnation.outbid(node.lastIncarnation, node.lastIncarnation));
        Announced says = announced.apply(node);
        Identity identity = new Identity(node.name(), node.address(), says.meta(), says.versions(), incarnation);
        long seedOfStart = Prng.mix(seed * 31 + node.index()) + node.starts;
        Peers able = engine.tcp().restrict(peers);
        return new Node(
                identity, own, table, engine.sizes(), seedOfStart, able, AdmissionCheck.ANYBODY, delegates.apply(node));
    }
}
