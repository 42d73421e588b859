package dev.hearsay.gossipsub.router;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Tracks who subscribes to what, and keeps a {@link Topic} for as long as the router has a use for it. */
final class Topics {
    /** How long a topic is kept after we last published to it from outside. The specification's fanout_ttl. */
    private static final long FANOUT_NANOS = 60 * Context.SECOND;

    private final Context context;
    private final Neighbors neighbors;
    private final Mesh mesh;
    private final Map<String, Topic> topics = new LinkedHashMap<>();

    Topics(Context context, Neighbors neighbors, Mesh mesh) {
        this.context = context;
        this.neighbors = neighbors;
        this.mesh = mesh;
    }

    Collection<Topic> all() {
        return topics.values();
    }

    @Nullable Topic get(String name) {
        return topics.get(name);
    }

    @Nullable Topic joined(String name) {
        Topic topic = topics.get(name);
        return topic != null && topic.isJoined() ? topic : null;
    }

    void join(String name, Function<Rpc.Message, @Nullable MessageId> ids, double expectedPerSecond) {
        TopicScoring scoring = TopicScoring.forRate(expectedPerSecond, context.config.meshTarget);
        if (name.isEmpty() || name.length() > Limits.MAX_TOPIC_LENGTH) {
            throw new IllegalArgumentException("a topic's name must have 1 to " + Limits.MAX_TOPIC_LENGTH
                    + " characters, but has " + name.length());
        }
        if (joined(name) != null) {
            throw new IllegalStateException("topic \"" + name + "\" is already joined");
        }
        Topic topic = open(name);
        topic.ids = ids;
        topic.translated = false;
        topic.scoring = scoring;
        topic.publishing = false;
        neighbors.all().forEach(peer -> announce(peer, topic));
        mesh.onJoined(topic);
    }

    void leave(String name) {
        Topic topic = joined(name);
        if (topic != null) {
            mesh.onLeft(topic);
            topic.ids = null;
            neighbors.all().forEach(peer -> announce(peer, topic));
            closeIfUnused(topic);
        }
    }

    /** Returns the topic for a message of our own, whether it is joined or not. */
    Topic forPublishing(String name) {
        Topic topic = open(name);
        if (!topic.isJoined()) {
            topic.publishing = true;
            topic.publishedAt = context.now;
            if (!context.config.floodPublish) {
                mesh.refillFanout(topic);
            }
        }
        return topic;
    }

    void onConnected(Neighbor peer) {
        for (Topic topic : topics.values()) {
            if (topic.isJoined()) {
                announce(peer, topic);
            }
        }
    }

    void onDisconnected(Neighbor peer) {
        for (String name : new ArrayList<>(peer.subscriptions)) {
            unsubscribe(peer, name, "it disconnected");
        }
        if (context.config.seed) {
            // Strangers name a seed's topics, so these links are not worth retaining.
            peer.links.values().removeIf(link -> !link.topic.isJoined());
        }
        peer.links.values().forEach(Link::onDisconnected);
    }

    /** Notes a subscription, and returns the neighbor's link if it is new and we care about the topic. */
    @Nullable Link subscribe(Neighbor peer, String name) {
        if (peer.subscriptions.contains(name)) {
            return null;
        }
        if (name.length() > Limits.MAX_TOPIC_LENGTH || peer.subscriptions.size() >= Limits.MAX_TOPICS_PER_PEER) {
            context.drop(DropReason.TOPIC_LIMIT);
            return null;
        }
        // A seed has a topic open for every subscription, so a new topic has no earlier subscribers to look for.
        Topic topic = context.config.seed ? topics.computeIfAbsent(name, Topics::create) : topics.get(name);
        peer.subscriptions.add(name);
        return topic == null ? null : attach(peer, topic);
    }

    void unsubscribe(Neighbor peer, String name, String reason) {
        Link link = peer.links.get(name);
        if (peer.subscriptions.remove(name) && link != null && link.subscribed) {
            mesh.remove(link, reason);
            link.subscribed = false;
            link.topic.subscribers.remove(link);
            link.topic.fanout.remove(link);
            link.topic.direct.remove(link);
            if (link.isIdle()) {
                peer.links.remove(name);
            }
            closeIfUnused(link.topic);
        }
    }

    void expire() {
        for (Topic topic : new ArrayList<>(topics.values())) {
            if (topic.publishing && context.now - topic.publishedAt >= FANOUT_NANOS) {
                topic.publishing = false;
                closeIfUnused(topic);
            }
        }
    }

    private Topic open(String name) {
        Topic topic = topics.get(name);
        if (topic == null) {
            topic = create(name);
            topics.put(name, topic);
            for (Neighbor peer : neighbors.all()) {
                if (peer.subscriptions.contains(name)) {
                    attach(peer, topic);
                }
            }
        }
        return topic;
    }

    private static Topic create(String name) {
        return new Topic(name, TopicScoring.UNKNOWN_RATE);
    }

    private static Link attach(Neighbor peer, Topic topic) {
        Link link = peer.link(topic);
        link.subscribed = true;
        topic.subscribers.add(link);
        if (peer.isDirect()) {
            topic.direct.add(link);
        }
        return link;
    }

    private void closeIfUnused(Topic topic) {
        boolean seeding = context.config.seed && !topic.subscribers.isEmpty();
        if (!topic.isJoined() && !topic.publishing && !seeding) {
            topics.remove(topic.name);
            topic.subscribers.forEach(link -> link.subscribed = false);
            topic.subscribers.clear();
            topic.fanout.clear();
            topic.direct.clear();
        }
    }

    private void announce(Neighbor peer, Topic topic) {
        context.controlFor(peer).subscriptions.add(new Rpc.Subscription(topic.name, topic.isJoined()));
    }
}
