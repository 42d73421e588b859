package dev.hearsay.gossipsub.router;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import java.util.List;

/**
 * Takes a message from its arrival to its delivery, and sends our own.
 *
 * <pre>
 * arrives --verify--&gt; seen, IDONTWANT sent --validate--&gt; accepted: forwarded, cached and delivered
 * </pre>
 *
 * <p>A message counts as seen only after its signature is checked. Otherwise a forged copy with the same id would
 * suppress the real one.
 *
 * <p>An IDONTWANT names no topic, and a hash of the payload is the same on all. So a neighbor that may have meant
 * another topic gets an IHAVE in place of the message, and can still ask for it.
 */
final class Forwarding {
    /** Smaller messages are cheaper to receive twice than to decline. Go's default. */
    private static final int LARGE_BYTES = 1024;

    /** How long an IDONTWANT is honored. Go's default. */
    private static final int DECLINED_HEARTBEATS = 3;

    /** A copy that comes this soon after the verdict still counts as a delivery for P3. Ethereum's value. */
    private static final long IN_TIME_NANOS = 2 * Context.SECOND;

    private static final String REJECTED = "sent a message that the validator rejected";

    private final Context context;
    private final Neighbors neighbors;
    private final Topics topics;
    private final SeenCache seen;
    private final MessageCache cache;
    private final Scores scores;

    Forwarding(Context context, Neighbors neighbors, Topics topics, SeenCache seen, MessageCache cache, Scores scores) {
        this.context = context;
        this.neighbors = neighbors;
        this.topics = topics;
        this.seen = seen;
        this.cache = cache;
        this.scores = scores;
    }

    int publish(MessageId id, Rpc.Message message) {
        if (Limits.isTooLong(id)) {
            throw new IllegalArgumentException("a message id may have " + MessageId.MAX_LENGTH + " bytes, but has "
                    + id.bytes().length());
        }
        if (seen.get(message.topic(), id) != null) {
            return Router.DUPLICATE;
        }
        Topic topic = topics.forPublishing(message.topic());
        RouterConfig config = context.config;
        List<Link> receivers = Context.filter(
                topic.subscribers,
                link -> link.peer.reaches(config.scoring.publishThreshold())
                        && (config.floodPublish || link.inMesh || link.peer.isDirect() || topic.fanout.contains(link)));
        if (!receivers.isEmpty()) {
            SeenCache.Entry entry = seen.add(topic.name, id);
            entry.state = SeenCache.State.ACCEPTED;
            entry.senders = null;
            cache.add(entry, message);
            // The mesh comes first: on a slow uplink, the others may decline their copies before these are sent.
            receivers.sort((a, b) -> Boolean.compare(b.inMesh, a.inMesh));
            receivers.forEach(link -> context.out.forward(link.peer.id, id, message));
        }
        return receivers.size();
    }

    void onMessage(Neighbor peer, Rpc.Message message) {
        Topic topic = topics.get(message.topic());
        if (peer.graylisted) {
            context.drop(DropReason.GRAYLISTED);
            return;
        }
        if (topic == null || topic.ids == null) {
            context.drop(DropReason.NOT_SUBSCRIBED);
            return;
        }
        MessageId id = topic.ids.apply(message);
        if (id == null || Limits.isTooLong(id)) {
            context.drop(DropReason.BAD_ID);
        } else if (isNew(topic, peer, id, message)) {
            context.out.verify(new Arrival(peer, id, message));
        }
    }

    void onVerified(Arrival arrival) {
        Rpc.Message message = arrival.message();
        Topic topic = topics.joined(message.topic());
        if (topic == null) {
            context.drop(DropReason.NOT_SUBSCRIBED);
            return;
        }
        if (arrival.entry != null || !isNew(topic, arrival.sender, arrival.id(), message)) {
            return;
        }
        SeenCache.Entry entry = seen.add(topic.name, arrival.id());
        arrival.entry = entry;
        if (isAuthor(context.self, arrival)) {
            onDropped(arrival, DropReason.OWN_MESSAGE);
            return;
        }
        requireNonNull(entry.senders).add(arrival.sender);
        if (isLarge(message)) {
            decline(topic, arrival);
        }
        context.out.validate(arrival);
    }

    void onAccepted(Arrival arrival) {
        SeenCache.Entry entry = requireNonNull(arrival.entry, "the message was accepted before it was verified");
        Topic topic = topics.joined(entry.topic);
        if (entry.state != SeenCache.State.VALIDATING) {
            return;
        }
        if (topic == null) {
            onDropped(arrival, DropReason.NOT_SUBSCRIBED);
            return;
        }
        List<Neighbor> senders = requireNonNull(entry.senders);
        entry.state = SeenCache.State.ACCEPTED;
        entry.acceptedAt = context.now;
        scores.accepted(topic, arrival.sender);
        senders.forEach(peer -> scores.deliveredInTime(topic, peer));
        cache.add(entry, arrival.message());
        forward(arrival, topic.direct, senders);
        forward(arrival, topic.mesh, senders);
        context.out.deliver(arrival);
    }

    void onDropped(Arrival arrival, DropReason reason) {
        SeenCache.Entry entry = arrival.entry;
        List<Neighbor> senders = senders(arrival);
        if (entry != null) {
            if (entry.state != SeenCache.State.VALIDATING) {
                return;
            }
            entry.state = reason == DropReason.REJECTED ? SeenCache.State.REJECTED : SeenCache.State.IGNORED;
            entry.senders = null;
        }
        context.drop(reason);
        Topic topic = topics.joined(arrival.message().topic());
        if (reason == DropReason.VALIDATION_QUEUE_FULL) {
            // The overload is ours: a later copy gets another chance, and no sender has broken a promise.
            senders.forEach(peer -> peer.promises.clear());
            if (entry != null) {
                seen.forget(entry);
            }
        } else if (topic != null && reason == DropReason.BAD_SIGNATURE) {
            scores.invalid(topic, arrival.sender, "sent a message with a bad signature");
        } else if (topic != null && reason == DropReason.REJECTED) {
            senders.forEach(peer -> scores.invalid(topic, peer, REJECTED));
        }
    }

    static List<Neighbor> senders(Arrival arrival) {
        SeenCache.Entry entry = arrival.entry;
        return entry == null || entry.senders == null ? List.of(arrival.sender) : entry.senders;
    }

    void onIDontWant(Neighbor peer, List<MessageId> ids) {
        for (MessageId id : ids) {
            if (peer.idsDeclined >= Limits.MAX_IDONTWANT_IDS) {
                context.drop(DropReason.IDONTWANT_LIMIT);
                return;
            }
            peer.idsDeclined++;
            if (Limits.isTooLong(id)) {
                context.drop(DropReason.BAD_ID);
            } else {
                peer.declined.putIfAbsent(id, context.tick);
                cancelDeclined(peer, id);
            }
        }
    }

    private void cancelDeclined(Neighbor peer, MessageId id) {
        List<MessageCache.Cached> found = cache.find(id);
        if (found.size() == 1) {
            SeenCache.Entry entry = found.get(0).entry();
            Link link = peer.links.get(entry.topic);
            boolean fetchable = context.tick - found.get(0).tick() < context.config.gossipHeartbeats;
            if (link != null && (fetchable || !mayMeanAnotherTopic(link))) {
                withhold(link, entry.id);
                context.out.cancel(peer.id, entry.topic, entry.id);
            }
        }
    }

    private static void withhold(Link link, MessageId id) {
        if (link.subscribed && mayMeanAnotherTopic(link)) {
            link.withheld.add(id);
        }
    }

    private static boolean mayMeanAnotherTopic(Link link) {
        return !link.topic.translated && link.peer.subscriptions.size() > 1;
    }

    void expireDeclined(Neighbor peer) {
        if (!peer.declined.isEmpty()) {
            peer.declined.values().removeIf(tick -> context.tick - tick >= DECLINED_HEARTBEATS);
        }
    }

    /** Returns whether a message is unseen. If it is a duplicate, counts it for or against its sender. */
    private boolean isNew(Topic topic, Neighbor peer, MessageId id, Rpc.Message message) {
        SeenCache.Entry entry = seen.get(topic.name, id);
        if (entry == null) {
            return true;
        }
        context.drop(DropReason.DUPLICATE);
        if (entry.state == SeenCache.State.REJECTED) {
            scores.invalid(topic, peer, REJECTED);
        } else if (entry.senders != null && !entry.senders.contains(peer)) {
            entry.senders.add(peer);
            if (entry.state == SeenCache.State.ACCEPTED && context.now - entry.acceptedAt <= IN_TIME_NANOS) {
                scores.deliveredInTime(topic, peer);
            }
            if (isLarge(message) && peer.connected) {
                context.out.cancel(peer.id, topic.name, id);
            }
        }
        return false;
    }

    private void decline(Topic topic, Arrival arrival) {
        topic.mesh.forEach(link -> decline(link, arrival));
        // An author that floods its message may still have our copy in its queue.
        Bytes from = arrival.message().from();
        Neighbor author = from == null ? null : neighbors.connected(from);
        Link link = author == null ? null : author.links.get(topic.name);
        if (link != null && !link.inMesh) {
            decline(link, arrival);
        }
    }

    private void decline(Link link, Arrival arrival) {
        Neighbor peer = link.peer;
        MessageId id = link.topic.idFor(peer, arrival.id());
        if (id != null && peer != arrival.sender && peer.contact.version() == Version.V1_2) {
            context.out.send(
                    peer.id, new Rpc(List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(id)));
        }
    }

    private void forward(Arrival arrival, List<Link> links, List<Neighbor> senders) {
        for (Link link : links) {
            Neighbor peer = link.peer;
            if (senders.contains(peer) || isAuthor(peer.id, arrival)) {
                continue;
            }
            if (!peer.declined.isEmpty() && peer.declined.containsKey(link.topic.idFor(peer, arrival.id()))) {
                withhold(link, arrival.id());
            } else {
                context.out.forward(peer.id, arrival.id(), arrival.message());
            }
        }
    }

    private static boolean isAuthor(PeerId peer, Arrival arrival) {
        Bytes author = arrival.message().from();
        return author != null && author.equals(peer.bytes());
    }

    private static boolean isLarge(Rpc.Message message) {
        return message.payload().length() >= LARGE_BYTES;
    }
}
