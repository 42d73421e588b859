package dev.hearsay.sim.rumor;

import dev.hearsay.core.Bounds;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.Message;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.Sizes;
import dev.hearsay.sim.Network;
import dev.hearsay.wire.MemberlistSizes;
import java.time.Duration;
import java.util.function.Function;

/**
 * The settings of one rumor: a user event that one node fires and that spreads among nodes which all know each other and are well.
 *
 * <pre>{@code
 * RumorResult result = RumorSpread.of(1_000_000).seed(7).fanout(2)
 *         .network(Network.fixed(Duration.ofMillis(1))).run();
 * }</pre>
 *
 * <p>Settings and seed decide everything that happens: the same give the same {@link RumorResult#traceHash}, on every JVM. Not thread-safe.
 */
public final class RumorSpread {
    /** The most nodes, limited by the bits of a packed event. */
    public static final int MAX_NODES = 1 << RumorRun.NODE_BITS;

    static final String NAME = "rumor";

    final int nodes;
    long seed = 1;
    Config config = Config.lan();
    Network network = Network.lan();
    Sizes sizes = new MemberlistSizes();
    int source;
    int rumorBytes = 32;
    boolean mailed = true;
    Function<Nodes.Shared, Nodes> form = PackedNodes::new;

    private RumorSpread(int nodes) {
        this.nodes = nodes;
    }

    /**
     * Returns the settings of a rumor among that many nodes. The defaults are the LAN preset, a LAN and seed 1.
     *
     * @throws IllegalArgumentException if the number is not 2 to {@value #MAX_NODES}
     */
    public static RumorSpread of(int nodes) {
        Bounds.range("nodes", nodes, 2, MAX_NODES);
        return new RumorSpread(nodes);
    }

    /** Sets the seed of all random choices. Default 1. */
    public RumorSpread seed(long value) {
        seed = value;
        return this;
    }

    /** Sets every node's configuration. Only gossip, forwarding, the transmit limit and the packet size apply. */
    public RumorSpread config(Config value) {
        config = value;
        return this;
    }

    /** Sets to how many others a node sends in a round: see {@link dev.hearsay.core.ConfigBuilder#gossipFanout}. */
    public RumorSpread fanout(int value) {
        return config(config.toBuilder().gossipFanout(value).build());
    }

    /**
     * Sets how long a node waits before it forwards. With zero it waits for the gossip tick. See
     * {@link dev.hearsay.core.ConfigBuilder#forwardDelay}.
     */
    public RumorSpread forwardDelay(Duration value) {
        return config(config.toBuilder().forwardDelay(value).build());
    }

    /** Sets the network. */
    public RumorSpread network(Network value) {
        network = value;
        return this;
    }

    /**
     * Sets the index of the node that starts the rumor. Default 0.
     *
     * @throws IllegalArgumentException if there is no such node
     */
    public RumorSpread source(int index) {
        Bounds.range("source", index, 0, nodes - 1);
        source = index;
        return this;
    }

    /**
     * Sets the payload size in bytes. Default 32. The name, {@code rumor}, adds five.
     *
     * @throws IllegalArgumentException below 0 or above {@value SerfConfig#MAX_USER_EVENT_BYTES}; what does not fit into a packet is
     *     refused by {@link #start}
     */
    public RumorSpread rumorBytes(int bytes) {
        Bounds.range("rumorBytes", bytes, 0, SerfConfig.MAX_USER_EVENT_BYTES);
        rumorBytes = bytes;
        return this;
    }

    /** Disables the source's direct mail, which leaves the single-source epidemic of the literature. */
    public RumorSpread withoutMail() {
        mailed = false;
        return this;
    }

    /** Sets another representation of the nodes, which must not change the result. */
    RumorSpread form(Function<Nodes.Shared, Nodes> value) {
        form = value;
        return this;
    }

    /**
     * Starts the nodes and has the rumor begin at time 0; nothing has arrived yet.
     *
     * @throws IllegalArgumentException if the rumor does not fit into a packet
     */
    public RumorRun start() {
        Bytes payload = Bytes.of(new byte[rumorBytes]);
        int encoded = sizes.of(new Message.UserEvent(1, NAME, payload, false)) - 1;
        int room = longest();
        if (encoded > room) {
            throw new IllegalArgumentException("rumorBytes " + rumorBytes + " is too much: with its name it takes "
                    + encoded + " bytes, and a packet has room for " + room);
        }
        return new RumorRun(this, payload);
    }

    /** Runs until all nodes are informed or all have stopped sending. */
    public RumorResult run() {
        return start().untilAllKnow().result();
    }

    /** Returns the length of the longest message that fits into a packet. */
    int longest() {
        return config.packetBytes() - sizes.packetOverhead() - sizes.perCompound() - sizes.perPart();
    }
}
