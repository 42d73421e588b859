package dev.hearsay.sim.cluster;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.core.Bounds;
import dev.hearsay.core.Config;
import dev.hearsay.core.Prng;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.Versions;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.feature.Metadata;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimulationBuilder;
import dev.hearsay.sim.Zones;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.WireConfig;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The settings of {@link SimulatedClusters}. With the calls that follow, they decide everything that happens. */
public final class SimulatedClustersBuilder {
    final int nodes;
    long seed = 1;
    Network network = Network.lan();
    private double loss;
    Config config = Config.lan();
    SerfConfig serf = SerfConfig.DEFAULTS;
    IntFunction<StateConfig> state = node -> StateConfig.DEFAULTS;

    /** Lets the node's tests withhold capabilities. It is asked at each start. */
    IntFunction<Set<Capability>> withheld = node -> Collections.emptySet();

    IntPredicate bindsNames = node -> false;

    WireConfig wire = WireConfig.PLAIN;
    private MessageConfig messages = MessageConfig.DEFAULTS;
    boolean together;
    boolean streamsCounted;
    boolean callbackThreads;
    Duration blockingLimit = Duration.ofSeconds(20);
    IntPredicate durable = node -> false;
    boolean syncStores = true;
    List<String> seeds = List.of();
    boolean bootstrapWaits;
    Predicate<? super Throwable> tolerated = thrown -> false;

    @Nullable Zones zones;

    @Nullable IntFunction<Duration> uptimes;

    private IntFunction<Map<String, String>> tags = node -> Collections.emptyMap();
    private IntFunction<Voters> voters = node -> Voters.NONE;
    private IntFunction<String> leaseGroups = node -> "";
    private Duration maxLeaseTerm = Voters.NONE.maxTerm();

    SimulatedClustersBuilder(int nodes) {
        this.nodes = nodes;
    }

    /** Sets the seed of all random choices. Default 1. */
    public SimulatedClustersBuilder seed(long value) {
        seed = value;
        return this;
    }

    /** Sets the initial network. If it loses no packets, an earlier {@link #loss} stays. Default {@link Network#lan()}. */
    public SimulatedClustersBuilder network(Network value) {
        network = loss > 0 && value.loss() == 0 ? value.withLoss(loss) : value;
        return this;
    }

    /** Sets the network's share of lost packets, 0 to 1. */
    public SimulatedClustersBuilder loss(double share) {
        network = network.withLoss(share);
        loss = share;
        return this;
    }

    /** Sets the configuration of every node. Default {@link Config#lan()}. */
    public SimulatedClustersBuilder config(Config value) {
        config = value;
        return this;
    }

    /**
     * Sets the limits of user events and queries, and whether there are coordinates. Default
     * {@link SerfConfig#DEFAULTS}.
     */
    public SimulatedClustersBuilder serf(SerfConfig value) {
        serf = value;
        return this;
    }

    /** Sets whether nodes take part in shared state, and how it spreads. Default {@link StateConfig#DEFAULTS}. */
    public SimulatedClustersBuilder state(StateConfig value) {
        return stateOf(node -> value);
    }

    /** Supplies those settings at each start, by the index of the machine. A lower {@code maxBytes} simulates a smaller heap. */
    public SimulatedClustersBuilder stateOf(IntFunction<StateConfig> value) {
        state = value;
        return this;
    }

    /**
     * Sets the initial wire settings. They count toward packet sizes and can change as in production, also through
     * {@link dev.hearsay.api.Cluster#keys()}. Nothing is really encrypted, so a node without the key is still
     * understood.
     */
    public SimulatedClustersBuilder wire(WireConfig value) {
        wire = value;
        return this;
    }

    /**
     * Supplies a process's tags at each start, by the index of its machine. Default: none.
     *
     * @param value the tags must fit into the metadata, or {@link #start} throws {@link IllegalArgumentException}
     */
    public SimulatedClustersBuilder tags(IntFunction<Map<String, String>> value) {
        tags = value;
        return this;
    }

    /** Sets the limits of requests and connections. Default {@link MessageConfig#DEFAULTS}. */
    public SimulatedClustersBuilder messages(MessageConfig value) {
        messages = value;
        return this;
    }

    /** Starts with a converged cluster. All members know each other, and none has to join. */
    public SimulatedClustersBuilder together() {
        together = true;
        return this;
    }

    /**
     * Gives every machine a state store that outlasts its process, like {@code Hearsay.Builder.stateStore}.
     */
    public SimulatedClustersBuilder durable() {
        return durable(node -> true);
    }

    /** Gives a state store only to the machines with matching indexes. */
    public SimulatedClustersBuilder durable(IntPredicate value) {
        durable = value;
        return this;
    }

    /** With false, a power loss takes up to 5 s of saved changes, as after {@code stateStore(file, false)}. Default: true. */
    public SimulatedClustersBuilder syncStores(boolean value) {
        syncStores = value;
        return this;
    }

    /**
     * Counts the bytes of push/pulls and other exchanges in {@code streamBytesSent()}, beside those of the connections
     * for requests and topics. That costs time.
     */
    public SimulatedClustersBuilder countStreams() {
        streamsCounted = true;
        return this;
    }

    /**
     * Makes every process search for these machines from its start, as {@code Hearsay.Builder.seeds} does. Default: none.
     *
     * @throws IllegalArgumentException if there is no machine with such an index
     */
    public SimulatedClustersBuilder seeds(int... machines) {
        seeds = Arrays.stream(machines)
                .mapToObj(index -> "n" + Bounds.range("seed", index, 0, nodes - 1))
                .toList();
        return this;
    }

    /**
     * Makes {@link dev.hearsay.api.Bootstrap#AUTO} wait for 3 to 10 seconds before a bootstrap, as in production. By
     * default, simulated members ask each seed once, like members whose seeds are on loopback.
     */
    public SimulatedClustersBuilder bootstrapWaits() {
        bootstrapWaits = true;
        return this;
    }

    /**
     * Makes every process name these machines as the voters on leases, as {@code Hearsay.Builder.voters} does. Default: none.
     *
     * @throws IllegalArgumentException if there is no machine with such an index
     */
    public SimulatedClustersBuilder voters(int... machines) {
        Voters same = Voters.parse(Arrays.stream(machines)
                .mapToObj(index -> "n" + Bounds.range("voter", index, 0, nodes - 1))
                .toList());
        voters = node -> same;
        return this;
    }

    /** Supplies the names of the voters that a process names at each start, by the index of its machine. */
    public SimulatedClustersBuilder voters(IntFunction<List<String>> value) {
        voters = node -> Voters.parse(value.apply(node));
        return this;
    }

    /** Supplies the lease group of a process, by the index of its machine. Default: empty, the unnamed group. */
    public SimulatedClustersBuilder leaseGroups(IntFunction<String> value) {
        leaseGroups = value;
        return this;
    }

    /** Sets the longest term of a lease, as {@code Hearsay.Builder.maxLeaseTerm} does. Default 5 s. */
    public SimulatedClustersBuilder maxLeaseTerm(Duration value) {
        maxLeaseTerm = Voters.NONE.withMaxTerm(value).maxTerm();
        return this;
    }

    /** Assigns machines to zones, which may have networks of their own. By default all are in one. */
    public SimulatedClustersBuilder zones(Zones value) {
        zones = value;
        return this;
    }

    /** Supplies how long each machine has been up. See {@link SimulationBuilder#uptimes}. */
    public SimulatedClustersBuilder uptimes(IntFunction<Duration> value) {
        uptimes = value;
        return this;
    }

    /**
     * Runs the applications' callbacks on other threads than the test's, so that they can {@linkplain SimulatedClusters#sleep take
     * virtual time} and wait for futures. Only one thread runs at a time,
     * and a seed still repeats the run. {@link SimulatedClusters#close} ends the threads.
     */
    public SimulatedClustersBuilder callbackThreads() {
        callbackThreads = true;
        return this;
    }

    /**
     * Sets how much real time a callback may wait or compute before it fails the test. Time in which its thread lacks a processor
     * does not count, and no time counts under a debugger. Default 20 s; zero for no limit.
     *
     * @throws IllegalArgumentException if the limit is negative
     */
    public SimulatedClustersBuilder blockingLimit(Duration value) {
        if (value.isNegative()) {
            throw new IllegalArgumentException("blockingLimit is " + value + ": must not be negative");
        }
        blockingLimit = value;
        return this;
    }

    /**
     * Lets callbacks throw the exceptions that match, to test an application whose database fails. The member then goes on as in
     * production. By default, any exception of a callback fails the test.
     */
    public SimulatedClustersBuilder tolerate(Predicate<? super Throwable> expected) {
        tolerated = Objects.requireNonNull(expected, "expected is null");
        return this;
    }

    /** Starts a process on each machine, at virtual time 0. */
    public SimulatedClusters start() {
        return new SimulatedClusters(this);
    }

    FixtureSettings common() {
        return new FixtureSettings(
                seed, config, serf, state, wire, messages, this::votersOf, this::capabilitiesOf, bindsNames);
    }

    private Set<Capability> capabilitiesOf(int node) {
        Set<Capability> capabilities = EnumSet.copyOf(Capability.ours(config, state.apply(node)));
        capabilities.removeAll(withheld.apply(node));
        return capabilities;
    }

    SimulationBuilder.Announced announced(int node, int start) {
        Metadata metadata = new Metadata(capabilitiesOf(node), votersOf(node), false, "");
        int process = (int) Prng.mix(Prng.mix(seed * 31 + node) + start + 1);
        return new SimulationBuilder.Announced(
                metadata.encode("n" + node, tags.apply(node), process, 0), Versions.SERF);
    }

    private Voters votersOf(int node) {
        return voters.apply(node).withGroup(leaseGroups.apply(node)).withMaxTerm(maxLeaseTerm);
    }
}
