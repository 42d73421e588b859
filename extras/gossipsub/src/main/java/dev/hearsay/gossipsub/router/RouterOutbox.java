package dev.hearsay.gossipsub.router;

import dev.hearsay.gossipsub.Explanation.Action;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The only way out of a {@link Router}. No method may throw or call an input of the router, except that {@link #verify}
 * and {@link #validate} may give their answer at once.
 */
public interface RouterOutbox {

    /** Sends a frame without messages. It should overtake messages that are still queued. */
    void send(PeerId to, Rpc control);

    /** Queues a copy of a message. */
    void forward(PeerId to, MessageId id, Rpc.Message message);

    /** Removes a queued copy, if there is one: the neighbor already has the message. */
    void cancel(PeerId to, String topic, MessageId id);

    /** Asks for a check of the signature. The answer is {@link Router#onVerified} or {@link Router#onDropped}. */
    void verify(Arrival arrival);

    /** Asks for the validator's verdict. The answer is {@link Router#onAccepted} or {@link Router#onDropped}. */
    void validate(Arrival arrival);

    /** Hands an accepted message to the application. */
    void deliver(Arrival arrival);

    /** Passes on peers that a trusted neighbor suggests, and that are not connected. Their records are unchecked. */
    void offered(PeerId from, String topic, List<Rpc.PeerInfo> peers);

    /** Reports a decision about a neighbor. */
    void decided(PeerId peer, Action action, @Nullable String topic, String reason);
}
