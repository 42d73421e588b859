package dev.hearsay.gossipsub.sim;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Explanation;
import dev.hearsay.gossipsub.Explanation.Action;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Arrival;
import dev.hearsay.gossipsub.router.Contact;
import dev.hearsay.gossipsub.router.Router;
import dev.hearsay.gossipsub.router.RouterConfig;
import dev.hearsay.gossipsub.router.RouterOutbox;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.router.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A router in a {@link PeerNetwork}, with the driver around it. Like a real peer, it hangs up on the graylisted. */
public final class SimPeer {
    /** How long every validator takes. */
    private static final long VALIDATION_NANOS = 1_000_000;

    /** The id of an Ed25519 key begins with these bytes, and has 38. */
    private static final byte[] ID_PREFIX = {0, 36, 8, 1, 18, 32};

    private static final int ID_BYTES = 38;

    final PeerNetwork network;
    final AccessLink access;

    private final int index;
    private final PeerId id;
    private final RouterConfig config;
    private final double expectedPerSecond;
    private final Router router;
    private final Map<PeerId, Channel> channels = new LinkedHashMap<>();
    private Conduct conduct = Conduct.HONEST;

    SimPeer(PeerNetwork network, int index, RouterConfig config, double expectedPerSecond) {
        byte[] multihash = Arrays.copyOf(ID_PREFIX, ID_BYTES);
        // Multiplying by an odd number keeps ids distinct, and spreads their hash codes.
        PeerNetwork.putInt(multihash, index * 0x9E3779B1);
        this.network = network;
        this.access = new AccessLink(network);
        this.index = index;
        this.id = PeerId.fromBytes(Bytes.adopt(multihash));
        this.config = config;
        this.expectedPerSecond = expectedPerSecond;
        this.router = new Router(id, config, network.random.nextLong(), new Driver());
    }

    /** Returns its position in the network, from 0. */
    public int index() {
        return index;
    }

    /** Returns its id. */
    public PeerId id() {
        return id;
    }

    /** Returns its router, for queries. */
    public Router router() {
        return router;
    }

    /** Returns how it behaves. */
    public Conduct conduct() {
        return conduct;
    }

    /** Changes how it behaves. */
    public void behave(Conduct next) {
        conduct = next;
    }

    /** Limits its uplink and downlink, in bits a second. Both are unlimited at first. */
    public void limit(double uplink, double downlink) {
        access.limit(uplink, downlink);
    }

    /** Publishes a message of that many bytes, which is invalid if this peer is a forger. */
    public Publication publish(int bytes) {
        Publication publication = network.newPublication(this, bytes, conduct != Conduct.FORGER);
        router.publish(network.now(), publication.id(), publication.message());
        return publication;
    }

    /** Returns whether it has a connection to that peer. */
    public boolean isConnectedTo(SimPeer other) {
        return channels.containsKey(other.id);
    }

    /** Returns the peers that it is connected to. */
    public List<SimPeer> neighbors() {
        List<SimPeer> peers = new ArrayList<>();
        channels.values().forEach(channel -> peers.add(channel.to));
        return peers;
    }

    /** Returns the peers in its mesh. */
    public List<SimPeer> mesh() {
        List<SimPeer> peers = new ArrayList<>();
        router.mesh(PeerNetwork.TOPIC).forEach(each -> peers.add(network.peer(each)));
        return peers;
    }

    /** Returns what it thinks of another peer, and why. */
    public Explanation explain(SimPeer other) {
        return router.explain(network.now(), other.id);
    }

    @Override
    public String toString() {
        return "p" + index;
    }

    RouterConfig config() {
        return config;
    }

    void start() {
        router.join(
                network.now(),
                PeerNetwork.TOPIC,
                message -> network.publication(message).id(),
                expectedPerSecond);
        network.after(network.random.delayBelow(config.heartbeatNanos()), this::heartbeat);
    }

    void open(SimPeer other, long latencyNanos, Version version, boolean outbound) {
        channels.put(other.id, new Channel(this, other, latencyNanos));
        // Every peer has an address of its own, so P6 does not help against Sybils.
        router.onConnected(network.now(), new Contact(other.id, version, outbound, null, Contact.Role.ORDINARY));
    }

    void close(SimPeer other) {
        requireNonNull(channels.remove(other.id)).close();
        router.onDisconnected(network.now(), other.id);
    }

    void receive(SimPeer from, Rpc frame) {
        network.observers.forEach(observer -> observer.arrived(from, this, frame));
        router.onRpc(network.now(), from.id, frame);
    }

    /** A Sybil cares only about its places in meshes, so other frames need not reach it. */
    boolean ignores(Rpc frame) {
        return conduct == Conduct.SYBIL
                && frame.subscriptions().isEmpty()
                && frame.graft().isEmpty()
                && frame.prune().isEmpty();
    }

    private void heartbeat() {
        router.heartbeat(network.now());
        network.observers.forEach(observer -> observer.heartbeat(this));
        network.after(config.heartbeatNanos(), this::heartbeat);
    }

    private final class Driver implements RouterOutbox {
        @Override
        public void send(PeerId to, Rpc control) {
            Rpc frame = conduct != Conduct.SYBIL || control.ihave().isEmpty()
                    ? control
                    : new Rpc(
                            control.subscriptions(),
                            List.of(),
                            List.of(),
                            List.of(),
                            control.graft(),
                            control.prune(),
                            List.of());
            channel(to).send(frame, null);
        }

        @Override
        public void forward(PeerId to, MessageId messageId, Rpc.Message message) {
            boolean withheld = conduct == Conduct.SYBIL || conduct == Conduct.WITHHOLDER;
            if (!withheld && !channel(to).send(Rpc.of(message), messageId)) {
                router.count(DropReason.SEND_QUEUE_FULL);
            }
        }

        @Override
        public void cancel(PeerId to, String topic, MessageId messageId) {
            channel(to).cancel(messageId);
        }

        @Override
        public void verify(Arrival arrival) {
            router.onVerified(network.now(), arrival);
        }

        @Override
        public void validate(Arrival arrival) {
            network.after(VALIDATION_NANOS, () -> {
                Publication publication = network.publication(arrival.message());
                network.observers.forEach(observer -> observer.validated(SimPeer.this, publication));
                if (publication.valid()) {
                    router.onAccepted(network.now(), arrival);
                } else {
                    router.onDropped(network.now(), arrival, DropReason.REJECTED);
                }
            });
        }

        @Override
        public void deliver(Arrival arrival) {
            SimPeer from = network.peer(arrival.from());
            Publication publication = network.publication(arrival.message());
            network.observers.forEach(observer -> observer.delivered(SimPeer.this, from, publication));
        }

        @Override
        public void offered(PeerId from, String topic, List<Rpc.PeerInfo> peers) {
            // Simulated peers have no records, so none are suggested.
        }

        @Override
        public void decided(PeerId peer, Action action, @Nullable String topic, String reason) {
            SimPeer about = network.peer(peer);
            network.observers.forEach(observer -> observer.decided(SimPeer.this, about, action, reason));
            if (action == Action.GRAYLISTED) {
                network.after(0, () -> network.disconnect(SimPeer.this, about));
            }
        }

        private Channel channel(PeerId to) {
            return requireNonNull(channels.get(to), "the router wrote to a peer that is not connected");
        }
    }
}
