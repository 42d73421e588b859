package dev.hearsay.core;

import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.dissemination.Dissemination;
import dev.hearsay.core.dissemination.Gossip;
import dev.hearsay.core.membership.NodeContext;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives the messages of an application on bare memberlist: by gossip, or to one member in a packet or over
 * a stream. As in memberlist, receivers neither repeat messages nor filter duplicates. Both are left to the
 * application.
 */
final class UserMessages {
    /** Marks the numbers of streams that carry user messages. */
    private static final long STREAMS = 1L << 33;

    private final NodeContext node;
    private final NodeDelegate delegate;
    private final Dissemination dissemination;
    private final Gossip gossip;

    /** The caller's number for each open stream. */
    private final Map<Long, Long> open = new HashMap<>();

    private long lastStream;

    UserMessages(NodeContext node, NodeDelegate delegate, Dissemination dissemination, Gossip gossip) {
        this.node = node;
        this.delegate = delegate;
        this.dissemination = dissemination;
        this.gossip = gossip;
    }

    void broadcast(@Nullable String key, Bytes content) {
        Message.User message = checked(content);
        dissemination.spreadUser(key, message);
    }

    void send(Address to, Bytes content, Outbox out) {
        gossip.sendWithNews(to, checked(content), out);
    }

    void sendReliably(long number, Address to, Bytes content, Outbox out) {
        refuseUnderSerf();
        long stream = STREAMS | ++lastStream;
        open.put(stream, number);
        out.open(stream, to, new StreamMessage.StreamUser(new Message.User(content)));
    }

    void onMessage(Message.User message, Outbox out) {
        if (delegate.serf()) {
            node.counters().count(Counter.USER_MESSAGES_UNKNOWN);
        } else {
            out.emit(new Event.UserMessage(message.content()));
        }
    }

    boolean owns(long stream) {
        return (stream & STREAMS) != 0;
    }

    void onStreamSent(long stream, Outbox out) {
        Long number = open.remove(stream);
        if (number != null) {
            out.emit(new Event.UserMessageSent(number));
        }
    }

    void onStreamFailed(long stream, StreamFailure failure, String detail, Outbox out) {
        Long number = open.remove(stream);
        if (number != null) {
            out.emit(new Event.UserMessageFailed(number, failure, detail));
        }
    }

    /** Wraps content in a message, after checking that it fits into a compound packet. */
    private Message.User checked(Bytes content) {
        refuseUnderSerf();
        Message.User message = new Message.User(content);
        if (content.length() > maxBytes()) {
            throw new IllegalArgumentException("user message has " + content.length() + " bytes: must be at most "
                    + maxBytes() + " to fit into a packet of packetBytes; longer ones go over a stream");
        }
        return message;
    }

    /** Returns the length of the longest content that fits into a packet. */
    int maxBytes() {
        return node.longestPart() - node.sizes().of(new Message.User(Bytes.EMPTY));
    }

    /** Throws on bare memberlist, which has no user events or queries. */
    void refuseWithoutSerf() {
        if (!delegate.serf()) {
            throw new IllegalStateException("there are no user events and queries on bare memberlist");
        }
    }

    private void refuseUnderSerf() {
        if (delegate.serf()) {
            throw new IllegalStateException(
                    "user messages need bare memberlist: in this cluster, Serf's layer uses them");
        }
    }
}
