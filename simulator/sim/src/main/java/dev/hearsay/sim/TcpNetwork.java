package dev.hearsay.sim;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Message;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.detector.TcpPeers;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.Peers;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs a simulation's members on the TCP transport, with or without a proxy beside each. Get it from {@link Simulation#tcp}.
 *
 * <p>Packets then travel in order on connections, which take two round trips to open, as with TLS. Loss delays them, and a
 * connection backs off during a cut. Certificates and the processor time of handshakes are not modelled.
 */
public final class TcpNetwork {
    private static final int OPENING_LEGS = 4;

    private final Engine engine;
    private final Map<SimNode, Cut> deadProxies = new LinkedHashMap<>();
    private boolean enabled;
    private boolean proxied;
    private long dials;

    /** A connection for packets. */
    static final class Pipe {
        private @Nullable SimProcess receiver;
        private long openAt;
        private long lastArrival;
        private long stalledAt = -1;
        private long receiptLeavesAt = -1;
        private boolean dropped;

        /** When the receipts that are on their way arrive. */
        private final Deque<Long> receipts = new ArrayDeque<>(1);
    }

    TcpNetwork(Engine engine) {
        this.engine = engine;
    }

    /**
     * Switches all members to TCP. Call it before time runs.
     *
     * @param proxies whether each has a sidecar, which accepts every connection and closes those that it cannot pass on
     */
    public void enable(boolean proxies) {
        enabled = true;
        proxied = proxies;
    }

    /**
     * Kills a member's proxy until the cut is healed. The member's connections break, its own machine refuses new ones, and
     * the others' proxies accept and close those to it.
     *
     * @throws IllegalStateException if the members have no proxies
     */
    public Cut killProxy(int member) {
        if (!proxied) {
            throw new IllegalStateException("the members have no proxies: call enable(true) first");
        }
        SimNode node = engine.nodes().get(member);
        SimProcess process = node.process();
        if (process != null) {
            List.copyOf(process.held().values()).forEach(Stream::cutOnTheWay);
            process.tcpPeers = null;
        }
        disconnect(node);
        List<SimNode> others =
                engine.nodes().stream().filter(other -> other != node).toList();
        Cut cut = new Cuts(engine, new Faults(engine)).partition(List.of(node), others);
        deadProxies.put(node, cut);
        return cut;
    }

    /**
     * Makes the connection on which one member sends packets to another lose all data without telling either end, as when
     * a firewall forgets it. The opposite direction and new connections work.
     *
     * @return whether there was such a connection
     */
    public boolean dropConnection(int from, int to) {
        SimProcess sender = engine.nodes().get(from).process();
        Pipe pipe = sender == null || !enabled
                ? null
                : peers(sender).find(engine.nodes().get(to).address());
        if (pipe != null) {
            pipe.dropped = true;
        }
        return pipe != null;
    }

    /** Returns how many connections for packets the member has dialed and still holds. */
    public int connections(int member) {
        SimProcess process = engine.nodes().get(member).process();
        return process == null ? 0 : peers(process).size();
    }

    /** Returns how many connections all members have dialed for packets and streams. Each costs a handshake at both ends. */
    public long dials() {
        return dials;
    }

    boolean enabled() {
        return enabled;
    }

    /** Takes UDP from the peers while this network is enabled. Real members announce their transport instead. */
    Peers restrict(Peers peers) {
        return new Peers() {
            @Override
            public boolean can(Member member, Ability ability) {
                return !(enabled && ability == Ability.DATAGRAMS) && peers.can(member, ability);
            }

            @Override
            public long restartNanos(Bytes meta) {
                return peers.restartNanos(meta);
            }

            @Override
            public String datacenter(Bytes meta) {
                return peers.datacenter(meta);
            }

            @Override
            public int process(Bytes meta) {
                return peers.process(meta);
            }
        };
    }

    /** Returns how a dial fails if no process listens. */
    StreamFailure nobodyListens() {
        return proxied ? StreamFailure.CLOSED : StreamFailure.REFUSED;
    }

    /** Returns how a dead proxy fails a connection; null if both proxies work. */
    @Nullable StreamFailure proxyFailure(SimNode from, SimNode to) {
        return hasDeadProxy(from) ? StreamFailure.REFUSED : hasDeadProxy(to) ? StreamFailure.CLOSED : null;
    }

    private boolean hasDeadProxy(SimNode node) {
        Cut cut = proxied ? deadProxies.get(node) : null;
        return cut != null && engine.links().cuts().contains(cut);
    }

    TcpPeers<Pipe> peers(SimProcess process) {
        if (process.tcpPeers == null) {
            process.tcpPeers = new TcpPeers<>(engine.config(), pipe -> {});
        }
        return process.tcpPeers;
    }

    void onStream(SimProcess opener, Address to, StreamMessage request) {
        readReceipts(opener, to);
        // A digest takes the connection for packets if that works. Its delay is modelled as a stream's.
        if (!(request instanceof StreamMessage.Digest && peers(opener).isConfirmed(to, engine.now()))) {
            dials++;
        }
        if (request instanceof StreamMessage.StreamPing) {
            peers(opener).onStreamPing(to, engine.now());
        }
    }

    /** Closes the connections that lead to a machine. */
    void disconnect(SimNode node) {
        for (SimNode other : engine.nodes()) {
            SimProcess process = other.process();
            Pipe pipe = process == null ? null : peers(process).find(node.address());
            if (process != null && pipe != null) {
                peers(process).onClosed(node.address(), pipe);
            }
        }
    }

    /** Returns how long a packet takes; -1 if it is dropped. */
    long carry(SimNode from, SimNode to, Message message, long fate) {
        SimProcess sender = from.process();
        if (sender == null) {
            return -1;
        }
        long now = engine.now();
        Links links = engine.links();
        readReceipts(sender, to.address());
        if (sendsReceipt(from, to) && peers(sender).fitsReceipt(to.address(), message, now)) {
            return isCut(from, to, false) ? -1 : links.streamLatency(from.index(), to.index(), fate, 0);
        }
        Pipe pipe = peers(sender).use(to.address(), now, () -> dial(from, to, fate));
        boolean wantsReceipt = peers(sender).askForReceipt(to.address(), now);
        if (pipe.dropped) {
            return -1;
        }
        long latency = links.streamLatency(from.index(), to.index(), fate, 0);
        if (pipe.receiver == null || (pipe.receiver != to.process() && !to.isOff())) {
            peers(sender).onClosed(to.address(), pipe);
            return -1;
        }
        if (latency < 0 || isCut(from, to, false)) {
            pipe.stalledAt = pipe.stalledAt < 0 ? now : pipe.stalledAt;
            return -1;
        }
        if (pipe.stalledAt >= 0) {
            // The pauses between retransmissions double.
            long steps = Long.highestOneBit((now - pipe.stalledAt) / TcpModel.RETRANSMIT_NANOS + 1);
            pipe.openAt = pipe.stalledAt + (2 * steps - 1) * TcpModel.RETRANSMIT_NANOS;
            pipe.stalledAt = -1;
        }
        if (pipe.openAt - now > engine.config().streamTimeoutNanos()) {
            return -1;
        }
        pipe.lastArrival = Math.max(pipe.lastArrival, Math.max(now, pipe.openAt) + latency);
        if (wantsReceipt && !to.isOff()) {
            pipe.receipts.add(pipe.lastArrival + latency);
            pipe.receiptLeavesAt = pipe.lastArrival;
        }
        return pipe.lastArrival - now;
    }

    /** Returns whether a receipt leaves at this moment, on the connection that its receiver has dialed. */
    private boolean sendsReceipt(SimNode from, SimNode to) {
        SimProcess dialer = to.process();
        Pipe pipe = dialer == null ? null : peers(dialer).find(from.address());
        return pipe != null && !pipe.dropped && pipe.receiptLeavesAt == engine.now();
    }

    /** Receipts matter only when the connection is used, so they need no events of their own. */
    private void readReceipts(SimProcess sender, Address to) {
        Pipe pipe = peers(sender).find(to);
        while (pipe != null && !pipe.receipts.isEmpty() && pipe.receipts.element() <= engine.now()) {
            pipe.receipts.remove();
            peers(sender).onReceipt(to, pipe);
        }
    }

    private Pipe dial(SimNode from, SimNode to, long fate) {
        dials++;
        Pipe pipe = new Pipe();
        pipe.receiver = isCut(from, to, true) ? null : to.process();
        pipe.openAt = engine.now();
        for (int leg = 1; leg <= OPENING_LEGS; leg++) {
            long latency = engine.links().streamLatency(from.index(), to.index(), fate, leg);
            pipe.receiver = latency < 0 ? null : pipe.receiver;
            pipe.openAt += latency;
        }
        return pipe;
    }

    private boolean isCut(SimNode from, SimNode to, boolean opening) {
        return engine.links().stopsStream(from.index(), to.index(), opening)
                || engine.links().stopsStream(to.index(), from.index(), false);
    }
}
