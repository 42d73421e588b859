package dev.hearsay.gossipsub.router;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Explanation;
import dev.hearsay.gossipsub.Explanation.Standing;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One peer's GossipSub state machine. Connections, frames, verdicts and heartbeats go in, and everything it does comes
 * out through a {@link RouterOutbox}.
 *
 * <p>One thread at a time may call it. {@code now} is in nanoseconds from any origin, and never decreases. Nothing that
 * a neighbor sends makes it throw.
 */
public final class Router {
    /** What {@link #publish} returns for a message whose id was seen recently. */
    public static final int DUPLICATE = -1;

    /** Stands for a heartbeat long before the first. */
    static final int NEVER = Integer.MIN_VALUE / 2;

    private final Context context;
    private final Neighbors neighbors;
    private final Scores scores;
    private final PeerExchange exchange;
    private final Mesh mesh;
    private final Topics topics;
    private final SeenCache seen;
    private final MessageCache cache;
    private final Gossip gossip;
    private final Forwarding forwarding;

    /** Creates a router without topics or neighbors. Among strangers, the seed of its random choices must be secret. */
    public Router(PeerId self, RouterConfig config, long seed, RouterOutbox out) {
        context = new Context(self, config, seed, out);
        neighbors = new Neighbors(context);
        scores = new Scores(context, neighbors);
        exchange = new PeerExchange(context, neighbors);
        mesh = new Mesh(context, scores, exchange);
        topics = new Topics(context, neighbors, mesh);
        seen = new SeenCache(context);
        cache = new MessageCache(context);
        gossip = new Gossip(context, topics, seen, cache, scores);
        forwarding = new Forwarding(context, neighbors, topics, seen, cache, scores);
    }

    /**
     * Subscribes to a topic, and builds its mesh.
     *
     * @param ids computes the id of a message, or returns null if it has none. It must not throw
     * @param expectedPerSecond the messages of all publishers together, or 0 if unknown, which turns P3 off
     * @throws IllegalArgumentException if the name is empty or too long, or the rate negative
     * @throws IllegalStateException if the topic is already joined
     */
    public void join(long now, String topic, Function<Rpc.Message, @Nullable MessageId> ids, double expectedPerSecond) {
        context.now = now;
        topics.join(topic, ids, expectedPerSecond);
        context.flush();
    }

    /**
     * Declares that a joined topic has ids in {@link IdFormat#GO}, and gossips with each neighbor in its own format.
     *
     * @param assumed a neighbor's format until it announces a message; null to go by {@link #onIdentified}
     */
    public void translateIds(String name, @Nullable IdFormat assumed) {
        Topic topic = requireNonNull(topics.joined(name), "the topic is not joined");
        topic.translated = true;
        topic.assumedFormat = assumed;
    }

    /** Unsubscribes from a topic, if it is joined. */
    public void leave(long now, String topic) {
        context.now = now;
        topics.leave(topic);
        context.flush();
    }

    /**
     * Sends a message of our own. The topic need not be joined, and the message is not delivered locally.
     *
     * @return the number of neighbors that it was sent to, or {@link #DUPLICATE}. After 0 it can be published again
     * @throws IllegalArgumentException if the id is too long
     */
    public int publish(long now, MessageId id, Rpc.Message message) {
        context.now = now;
        return forwarding.publish(id, message);
    }

    /** Lowers a neighbor's score on the application's word (P5). Does nothing for an unknown peer. */
    public void report(long now, PeerId id, String reason) {
        context.now = now;
        Neighbor peer = neighbors.known(id);
        if (peer != null) {
            scores.reported(peer, reason);
        }
    }

    /** Adds a neighbor, and tells it our topics. A second connection to the same peer replaces the first. */
    public void onConnected(long now, Contact contact) {
        onDisconnected(now, contact.id());
        Neighbor peer = neighbors.add(contact);
        scores.update(peer);
        topics.onConnected(peer);
        context.flush();
    }

    /** Notes the format of ids that a neighbor's software has by default. */
    public void onIdentified(PeerId id, IdFormat likely) {
        Neighbor peer = neighbors.connected(id);
        if (peer != null) {
            peer.likelyFormat = likely;
        }
    }

    /** Tells a neighbor our topics and meshes again, because frames were lost with the stream that carried them. */
    public void onStreamReopened(long now, PeerId id) {
        context.now = now;
        Neighbor peer = neighbors.connected(id);
        if (peer != null) {
            peer.promises.clear();
            topics.onConnected(peer);
            mesh.onStreamReopened(peer);
            context.flush();
        }
    }

    /** Releases all neighbors from their promises, because the driver has not been reading their answers. */
    public void excusePromises() {
        neighbors.all().forEach(peer -> peer.promises.clear());
    }

    /** Removes a neighbor. Its penalties and backoffs are retained for ten minutes, and go on fading. */
    public void onDisconnected(long now, PeerId id) {
        context.now = now;
        Neighbor peer = neighbors.connected(id);
        if (peer != null) {
            topics.onDisconnected(peer);
            neighbors.remove(peer);
            scores.update(peer);
        }
    }

    /** Notes a neighbor's signed record of addresses, which the driver has checked, for peer exchange. */
    public void onRecord(PeerId id, Bytes signedRecord) {
        Neighbor peer = neighbors.connected(id);
        if (signedRecord.length() > Limits.MAX_RECORD_BYTES) {
            context.drop(DropReason.BAD_RECORD);
        } else if (peer != null) {
            peer.record = signedRecord;
        }
    }

    /** Handles a frame from a neighbor. */
    public void onRpc(long now, PeerId from, Rpc rpc) {
        context.now = now;
        Neighbor peer = neighbors.connected(from);
        if (peer == null) {
            context.drop(DropReason.UNKNOWN_PEER);
            return;
        }
        // Subscriptions are sent only once, so they count even while a peer is graylisted.
        for (Rpc.Subscription subscription : rpc.subscriptions()) {
            onSubscription(peer, subscription);
        }
        if (!peer.graylisted) {
            onMeshControl(peer, rpc);
            forwarding.onIDontWant(peer, rpc.idontwant());
        } else if (rpc.messages().isEmpty()) {
            context.drop(DropReason.GRAYLISTED);
        }
        if (!peer.graylisted && !rpc.ihave().isEmpty()) {
            gossip.onIHave(peer, rpc.ihave());
        }
        if (!peer.graylisted && !rpc.iwant().isEmpty()) {
            gossip.onIWant(peer, rpc.iwant());
        }
        context.flush();
        for (Rpc.Message message : rpc.messages()) {
            forwarding.onMessage(peer, message);
        }
    }

    private void onSubscription(Neighbor peer, Rpc.Subscription subscription) {
        if (subscription.subscribe()) {
            Link link = topics.subscribe(peer, subscription.topic());
            if (link != null) {
                mesh.onSubscribed(link);
            }
        } else {
            topics.unsubscribe(peer, subscription.topic(), "it left the topic");
        }
    }

    private void onMeshControl(Neighbor peer, Rpc rpc) {
        if (!rpc.graft().isEmpty()) {
            // A GRAFT implies a subscription. Repeats within a frame get one answer.
            for (String name : new LinkedHashSet<>(rpc.graft())) {
                topics.subscribe(peer, name);
                Link link = peer.links.get(name);
                if (link != null && link.subscribed) {
                    mesh.onGraft(link);
                }
            }
        }
        for (Rpc.Prune prune : rpc.prune()) {
            Topic topic = topics.joined(prune.topic());
            if (topic != null) {
                exchange.onSuggested(peer, prune);
                mesh.onPrune(peer.link(topic), prune);
            } else if (!context.config.seed && peer.links.containsKey(prune.topic())) {
                // We have just left the topic, and must keep the backoff if we join it again.
                mesh.onPrune(peer.links.get(prune.topic()), prune);
            }
        }
    }

    /** Continues with a message whose signature is good, or that needs none. */
    public void onVerified(long now, Arrival arrival) {
        context.now = now;
        forwarding.onVerified(arrival);
    }

    /** Forwards and delivers a message that the validator accepted. Only the first verdict on a message counts. */
    public void onAccepted(long now, Arrival arrival) {
        context.now = now;
        forwarding.onAccepted(arrival);
    }

    /** Drops a message at either stage. {@code BAD_SIGNATURE} and {@code REJECTED} lower scores. */
    public void onDropped(long now, Arrival arrival, DropReason reason) {
        context.now = now;
        forwarding.onDropped(arrival, reason);
    }

    /** Updates scores, repairs meshes and gossips. The driver calls it every {@link RouterConfig#heartbeatNanos}. */
    public void heartbeat(long now) {
        context.now = now;
        context.tick++;
        for (Neighbor peer : neighbors.all()) {
            peer.resetLimits();
            forwarding.expireDeclined(peer);
            gossip.checkPromises(peer);
            age(peer);
        }
        neighbors.retained().forEach(this::age);
        neighbors.expire();
        topics.expire();
        seen.expire();
        cache.expire();
        gossip.followUp();
        if (context.config.seed) {
            topics.all().forEach(mesh::introduceNewcomers);
        }
        for (Topic topic : topics.all()) {
            mesh.heartbeat(topic);
            gossip.announce(topic);
        }
        context.flush();
    }

    private void age(Neighbor peer) {
        for (Iterator<Link> links = peer.links.values().iterator(); links.hasNext(); ) {
            Link link = links.next();
            mesh.expireBackoff(link);
            if (link.isIdle()) {
                links.remove();
            }
        }
        scores.fade(peer);
    }

    /** Returns the neighbors that have sent a message that is being validated, in order of arrival. */
    public List<PeerId> senders(Arrival arrival) {
        List<PeerId> ids = new ArrayList<>();
        Forwarding.senders(arrival).forEach(peer -> ids.add(peer.id));
        return ids;
    }

    /** Returns the terms of a peer's score, and the last decisions about it. */
    public Explanation explain(long now, PeerId id) {
        Neighbor peer = neighbors.known(id);
        return peer == null
                ? new Explanation(id, 0, Standing.UNKNOWN, List.of(), List.of())
                : scores.explain(now, peer);
    }

    /** Returns a peer's score as of the last heartbeat or penalty, or 0 if it is unknown. */
    public double score(PeerId id) {
        Neighbor peer = neighbors.known(id);
        return peer == null ? 0 : peer.score;
    }

    /** Returns whether a peer is ignored, or would be if it connected again. */
    public boolean isGraylisted(PeerId id) {
        Neighbor peer = neighbors.known(id);
        return peer != null && peer.graylisted;
    }

    /** Returns whether a peer's score is 0 or more, apart from what its address costs it. */
    public boolean isWellBehaved(PeerId id) {
        Neighbor peer = neighbors.known(id);
        return peer == null || peer.isWellBehaved();
    }

    /** Returns the subscribers of a joined topic that have sent or announced a valid message within that time. */
    public List<PeerId> deliverers(String name, long withinNanos) {
        List<PeerId> ids = new ArrayList<>();
        Topic topic = topics.joined(name);
        if (topic != null) {
            long since = context.tick - withinNanos / context.config.heartbeatNanos;
            for (Link link : topic.subscribers) {
                if (link.deliveredAt >= since) {
                    ids.add(link.peer.id);
                }
            }
        }
        return ids;
    }

    /** Returns the neighbors in a topic's mesh. */
    public List<PeerId> mesh(String name) {
        List<PeerId> ids = new ArrayList<>();
        Topic topic = topics.get(name);
        if (topic != null) {
            topic.mesh.forEach(link -> ids.add(link.peer.id));
        }
        return ids;
    }

    /** Returns the neighbors that subscribe to a topic, whether or not we do. */
    public List<PeerId> subscribers(String topic) {
        List<PeerId> ids = new ArrayList<>();
        for (Neighbor peer : neighbors.all()) {
            if (peer.subscriptions.contains(topic)) {
                ids.add(peer.id);
            }
        }
        return ids;
    }

    /** Returns the topics that a neighbor subscribes to. */
    public List<String> topicsOf(PeerId id) {
        Neighbor peer = neighbors.connected(id);
        return peer == null ? List.of() : new ArrayList<>(peer.subscriptions);
    }

    /** Returns how many drops have had this reason. */
    public long dropped(DropReason reason) {
        return context.drops[reason.ordinal()];
    }

    /** Counts a drop that happened in the driver. */
    public void count(DropReason reason) {
        context.drop(reason);
    }

    /** Returns the current sizes of the tables that {@link RouterConfig#bounds} limits. */
    public Footprint footprint() {
        return new Footprint(seen.size(), cache.bytes(), gossip.requestCount(), neighbors.retainedCount());
    }
}
