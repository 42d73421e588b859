package dev.hearsay.gossipsub.router;

import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import org.jspecify.annotations.Nullable;

/** One copy of a message on its way through the signature check and the validator. Any thread may read it. */
public final class Arrival {
    final Neighbor sender;
    private final MessageId id;
    private final Rpc.Message message;

    /** Set once this copy has passed the signature check as the first. Only the router's thread uses it. */
    SeenCache.@Nullable Entry entry;

    Arrival(Neighbor sender, MessageId id, Rpc.Message message) {
        this.sender = sender;
        this.id = id;
        this.message = message;
    }

    /** Returns the neighbor that sent this copy, which need not be the author. */
    public PeerId from() {
        return sender.id;
    }

    /** Returns the message's id. */
    public MessageId id() {
        return id;
    }

    /** Returns the message. */
    public Rpc.Message message() {
        return message;
    }
}
