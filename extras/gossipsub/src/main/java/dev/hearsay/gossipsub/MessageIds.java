package dev.hearsay.gossipsub;

import dev.hearsay.gossipsub.router.IdFormat;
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

    /**
     * The default of go-libp2p-pubsub: the author's id, then the sequence number. This preset and the next two are for
     * signed topics, and work with each other and with the default. Each sets what {@link PeerMessage#id()} returns,
     * and which ids a neighbor is taken to have until it announces a message.
     */
    MessageIds GO = byAuthor(IdFormat.GO);

    /** The default of js-libp2p: the author's public key, then the sequence number. RSA and ECDSA authors get Go's. */
    MessageIds JAVASCRIPT = byAuthor(IdFormat.JAVASCRIPT);

    /** The default of rust-libp2p: the author's id in base58, then the sequence number in decimal. */
    MessageIds RUST = byAuthor(IdFormat.RUST);

    /** Returns the id of the message, whose {@link PeerMessage#id()} is not known yet. */
    MessageId of(PeerMessage message);

    private static MessageIds byAuthor(IdFormat format) {
        return message ->
                format.id(message.author().orElseThrow(), message.sequence().orElseThrow());
    }
}
