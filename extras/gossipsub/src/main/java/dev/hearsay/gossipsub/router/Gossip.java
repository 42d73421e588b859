package dev.hearsay.gossipsub.router;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Repairs what the mesh misses: announces recent messages to subscribers outside it (IHAVE), and fetches what others
 * announce (IWANT).
 *
 * <p>Only the first neighbor that announces a message is asked, since the message may be large. If it has not arrived a
 * second later, every other announcer is asked, so a liar can delay a message but not suppress it. An announcement is
 * also a promise: one id of each request is checked later, and counts against the neighbor if the message never came.
 */
final class Gossip {
    /** Leaves time to ask others, whose caches keep a message for two seconds after its last announcement. */
    private static final long EXCLUSIVE_NANOS = Context.SECOND;

    /** Go's IWantFollowupTime. */
    private static final long PROMISE_NANOS = 3 * Context.SECOND;

    /** Announcers that are remembered while the first is being waited for. Later ones must announce again. */
    private static final int MAX_FALLBACKS = 3;

    private final Context context;
    private final Topics topics;
    private final SeenCache seen;
    private final MessageCache cache;
    private final Scores scores;
    private final Map<MessageId, Request> requests = new LinkedHashMap<>();

    private static final class Request {
        final Topic topic;
        final Neighbor asked;
        final long askedAt;
        final List<Neighbor> fallbacks = new ArrayList<>();
        boolean overdue;

        Request(Topic topic, Neighbor asked, long askedAt) {
            this.topic = topic;
            this.asked = asked;
            this.askedAt = askedAt;
        }
    }

    Gossip(Context context, Topics topics, SeenCache seen, MessageCache cache, Scores scores) {
        this.context = context;
        this.topics = topics;
        this.seen = seen;
        this.cache = cache;
        this.scores = scores;
    }

    int requestCount() {
        return requests.size();
    }

    void announce(Topic topic) {
        // A new mesh peer has missed what we forwarded before, and would never hear of it.
        List<Link> receivers = Context.filter(topic.mesh, link -> link.catchingUp && topic.formatOf(link.peer) != null);
        receivers.forEach(link -> link.catchingUp = false);
        for (Link link : topic.subscribers) {
            if (!link.withheld.isEmpty()) {
                announce(link, link.withheld);
                link.withheld.clear();
            }
        }
        List<MessageId> ids = cache.recent(topic.name);
        if (!ids.isEmpty()) {
            receivers.addAll(chooseOutsideMesh(topic));
            receivers.forEach(link -> announce(link, ids));
        }
    }

    /**
     * Adds to the specification's random choice whoever would otherwise miss a message's last announcement. By chance
     * alone, a subscriber with no other honest neighbor would hear of only 58 % of the messages.
     */
    private List<Link> chooseOutsideMesh(Topic topic) {
        RouterConfig config = context.config;
        List<Link> outside = Context.filter(
                topic.subscribers,
                link -> !link.inMesh
                        && !link.peer.isDirect()
                        && mayGossip(link.peer)
                        && !topic.fanout.contains(link)
                        && topic.formatOf(link.peer) != null);
        int count = Math.max(config.gossipPeers, (int) (config.gossipShare * outside.size()));
        List<Link> chosen = new ArrayList<>(context.choose(outside, count));
        if (config.gossipShare > 0) {
            chosen.addAll(Context.filter(
                    outside.subList(chosen.size(), outside.size()),
                    link -> context.tick - link.announcedAt >= config.gossipHeartbeats));
        }
        chosen.forEach(link -> link.announcedAt = context.tick);
        return chosen;
    }

    private void announce(Link link, List<MessageId> ids) {
        Neighbor peer = link.peer;
        // Each neighbor gets another sample of a list that may be too long, so that together they hear of everything.
        boolean fits = ids.size() <= (Limits.MAX_IHAVE_BYTES - peer.idBytesAnnounced) / MessageId.MAX_LENGTH;
        List<MessageId> some = new ArrayList<>();
        for (MessageId id : fits ? ids : context.choose(new ArrayList<>(ids), Limits.MAX_IHAVE_IDS)) {
            if (peer.idsAnnounced >= Limits.MAX_IHAVE_IDS || peer.idBytesAnnounced >= Limits.MAX_IHAVE_BYTES) {
                break;
            }
            MessageId theirs = link.topic.idFor(peer, id);
            if (theirs != null) {
                peer.idsAnnounced++;
                peer.idBytesAnnounced += theirs.bytes().length();
                some.add(theirs);
            }
        }
        if (!some.isEmpty()) {
            context.controlFor(peer).ihave.add(new Rpc.IHave(link.topic.name, some));
        }
    }

    void onIHave(Neighbor peer, List<Rpc.IHave> announcements) {
        if (!mayGossip(peer)) {
            context.drop(DropReason.LOW_SCORE);
            return;
        }
        if (++peer.ihaveFrames > Limits.MAX_IHAVE_FRAMES) {
            context.drop(DropReason.IHAVE_LIMIT);
            return;
        }
        List<Neighbor.Promise> asked = new ArrayList<>();
        for (Rpc.IHave announcement : announcements) {
            Topic topic = topics.joined(announcement.topic());
            if (topic != null) {
                request(peer, topic, announcement.ids(), asked);
            }
        }
        peer.promises.addAll(context.choose(asked, 1));
    }

    private void request(Neighbor peer, Topic topic, List<MessageId> ids, List<Neighbor.Promise> asked) {
        Link link = peer.link(topic);
        for (MessageId theirs : ids) {
            if (Limits.isTooLong(theirs)) {
                context.drop(DropReason.BAD_ID);
                continue;
            }
            link.shownFormat = topic.translated ? IdFormat.of(theirs) : null;
            MessageId id = topic.localId(theirs);
            SeenCache.Entry entry = seen.get(topic.name, id);
            if (entry != null) {
                link.deliveredAt = entry.state == SeenCache.State.ACCEPTED ? context.tick : link.deliveredAt;
            } else if (!reserveRequest(peer, theirs)) {
                context.drop(DropReason.IHAVE_LIMIT);
                return;
            } else if (claim(peer, topic, id)) {
                context.controlFor(peer).iwant.add(theirs);
                asked.add(new Neighbor.Promise(topic.name, id, context.now));
            }
        }
    }

    /** Counts an id towards what a neighbor is asked for in one heartbeat, and returns false if there is no room. */
    private static boolean reserveRequest(Neighbor peer, MessageId id) {
        if (peer.idsRequested >= Limits.MAX_IHAVE_IDS || peer.idBytesRequested >= Limits.MAX_IHAVE_BYTES) {
            return false;
        }
        peer.idsRequested++;
        peer.idBytesRequested += id.bytes().length();
        return true;
    }

    /** Notes an announcement, and returns whether the neighbor is to be asked at once. */
    private boolean claim(Neighbor peer, Topic topic, MessageId id) {
        Request request = requests.get(id);
        if (request == null) {
            if (requests.size() < context.config.bounds.requests()) {
                requests.put(id, new Request(topic, peer, context.now));
            } else {
                context.drop(DropReason.REQUESTS_FULL);
            }
            return true;
        }
        if (request.topic != topic) {
            return true;
        }
        if (request.asked == peer || request.fallbacks.contains(peer)) {
            return false;
        }
        if (request.fallbacks.size() < MAX_FALLBACKS) {
            request.fallbacks.add(peer);
        }
        return request.overdue;
    }

    void onIWant(Neighbor peer, List<MessageId> ids) {
        if (!mayGossip(peer)) {
            context.drop(DropReason.LOW_SCORE);
            return;
        }
        if (ids.size() > Limits.MAX_IHAVE_IDS) {
            context.drop(DropReason.IWANT_LIMIT);
        }
        for (MessageId id : ids.subList(0, Math.min(ids.size(), Limits.MAX_IHAVE_IDS))) {
            for (MessageCache.Cached cached : cache.find(id)) {
                if (Collections.frequency(cached.requests(), peer) >= Limits.MAX_RETRANSMISSIONS) {
                    context.drop(DropReason.IWANT_LIMIT);
                } else {
                    cached.requests().add(peer);
                    context.out.forward(peer.id, cached.entry().id, cached.message());
                }
            }
        }
    }

    /** Asks other announcers for messages that are overdue, and forgets requests that are settled or hopeless. */
    void followUp() {
        Iterator<Map.Entry<MessageId, Request>> each = requests.entrySet().iterator();
        while (each.hasNext()) {
            Map.Entry<MessageId, Request> next = each.next();
            Request request = next.getValue();
            long waited = context.now - request.askedAt;
            if (seen.get(request.topic.name, next.getKey()) != null || !request.topic.isJoined()) {
                each.remove();
            } else if (!request.overdue && waited >= EXCLUSIVE_NANOS) {
                request.overdue = true;
                askFallbacks(next.getKey(), request);
            } else if (waited >= PROMISE_NANOS) {
                each.remove();
            }
        }
    }

    /** Holds nobody to a promise: this late, an honest announcer may have dropped the message from its cache. */
    private void askFallbacks(MessageId id, Request request) {
        for (Neighbor peer : request.fallbacks) {
            MessageId theirs = request.topic.idFor(peer, id);
            if (theirs != null && peer.connected && mayGossip(peer) && reserveRequest(peer, theirs)) {
                context.controlFor(peer).iwant.add(theirs);
            }
        }
    }

    void checkPromises(Neighbor peer) {
        while (!peer.promises.isEmpty() && context.now - peer.promises.get(0).askedAt() >= PROMISE_NANOS) {
            Neighbor.Promise promise = peer.promises.remove(0);
            boolean kept = seen.get(promise.topic(), promise.id()) != null;
            // Our own overload also breaks promises, so they may cost a neighbor its gossip, but no more.
            if (!kept && mayGossip(peer) && topics.joined(promise.topic()) != null) {
                scores.violated(peer, promise.topic(), "announced a message and did not send it");
            }
        }
    }

    private boolean mayGossip(Neighbor peer) {
        return peer.reaches(context.config.scoring.gossipThreshold());
    }
}
