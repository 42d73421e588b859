package dev.hearsay.gossipsub.node;

import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Arrival;
import dev.hearsay.gossipsub.router.Limits;
import dev.hearsay.gossipsub.router.Rpc;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The topics of a peer. Passes the router's messages to the topic that they belong to. */
final class Topics {
    private static final Logger LOG = LoggerFactory.getLogger(Topics.class);

    final Signing signing;

    final Discovery discovery;

    private final Context context;

    /** Guarded by this. */
    private final Map<String, NodeTopic> joined = new LinkedHashMap<>();

    private boolean closed;

    /** The topics that the router knows. These and the methods below {@link #stop} belong to the loop. */
    private final Map<String, NodeTopic> active = new LinkedHashMap<>();

    /** Whose RPC the router is reading. */
    private PeerId sender;

    Topics(Context context, Signing signing, Discovery discovery) {
        this.context = context;
        this.signing = signing;
        this.discovery = discovery;
        sender = context.self;
    }

    synchronized NodeTopic join(TopicRules rules) {
        if (closed) {
            throw new HearsayStateException(Verdict.REFUSED, Futures.CLOSED);
        }
        if (joined.containsKey(rules.name)) {
            throw new IllegalStateException("topic '" + rules.name + "' is joined already; keep its PeerTopic");
        }
        if (joined.size() == Limits.MAX_TOPICS_PER_PEER) {
            // Other implementations have no such limit.
            LOG.warn(
                    "Hearsay neighbors ignore the topic '{}', and all others beyond {}: close one first",
                    rules.name,
                    Limits.MAX_TOPICS_PER_PEER);
        }
        NodeTopic topic = new NodeTopic(context, this, rules);
        joined.put(rules.name, topic);
        return topic;
    }

    synchronized void remove(NodeTopic topic) {
        if (joined.remove(topic.name(), topic)) {
            context.host.execute(() -> {
                topic.validation.close();
                topic.publisher.close();
                if (active.remove(topic.name(), topic)) {
                    context.router.leave(context.host.now(), topic.name());
                    discovery.left(topic.name());
                }
            });
        }
    }

    /** Refuses further topics and silences the listeners, because the peer is closing. */
    synchronized void stop() {
        closed = true;
        joined.values().forEach(NodeTopic::stop);
    }

    /** Subscribes to the topic in the network, unless that has been done. */
    void activate(NodeTopic topic) {
        if (active.putIfAbsent(topic.name(), topic) == null) {
            topic.join(() -> sender);
            discovery.joined(topic.name());
        }
    }

    Collection<NodeTopic> active() {
        return active.values();
    }

    void received(PeerId from, Rpc rpc) {
        sender = from;
        context.router.onRpc(context.host.now(), from, rpc);
        if (!rpc.subscriptions().isEmpty()) {
            flush();
        }
    }

    /** Lets waiting messages try again. */
    void flush() {
        active.values().forEach(topic -> topic.publisher.flush());
    }

    void forward(PeerId to, MessageId id, Rpc.Message message) {
        NodeTopic topic = active.get(message.topic());
        context.backlog.send(to, id, message, topic == null ? null : topic.publisher.routing());
    }

    void verify(Arrival arrival) {
        NodeTopic topic = active.get(arrival.message().topic());
        if (topic == null) {
            context.router.onDropped(context.host.now(), arrival, DropReason.IGNORED);
        } else {
            signing.verify(arrival, topic.signed);
        }
    }

    void validate(Arrival arrival) {
        NodeTopic topic = active.get(arrival.message().topic());
        // The topic may have been closed, or joined again with another rule, while the signature was checked.
        if (topic == null || topic.signed != (arrival.message().signature() != null)) {
            context.router.onDropped(context.host.now(), arrival, DropReason.IGNORED);
        } else {
            topic.validate(arrival);
        }
    }

    void deliver(Arrival arrival) {
        NodeTopic topic = active.get(arrival.message().topic());
        if (topic != null) {
            topic.deliver(topic.view(arrival));
        }
    }
}
