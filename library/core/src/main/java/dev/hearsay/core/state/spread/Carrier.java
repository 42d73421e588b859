package dev.hearsay.core.state.spread;

import dev.hearsay.core.Outbox;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.membership.Member;

/** Takes requests about shared state in place of {@link Outbox#open}. The core calls each request a stream, however it travels. */
public interface Carrier {
    /**
     * Sends a request to a live member, and answers it exactly once in a later input, as a driver answers a stream.
     *
     * @return false if the request needs a stream of its own
     */
    boolean carry(long stream, Member to, StreamMessage.StateExchange request);
}
