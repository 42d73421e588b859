package dev.hearsay.gossipsub;

import dev.hearsay.wire.Sha256;

/**
 * Computes the ids of a topic's messages. All peers of a topic need the same function. It runs on the peer's event loop
 * for every copy that arrives, before any check, so it must be quick and must not block or call the peer. If it throws,
 * the message is dropped.
 */
@FunctionalInterface
public interface MessageIds {
    /** The SHA-256 of the data: equal data is one message, whoever publishes it. */
    MessageIds SHA_256 = message -> MessageId.of(Sha256.of(message.data()));

    /** Returns the id of the message, whose {@link PeerMessage#id()} is not known yet. */
    MessageId of(PeerMessage message);
}
