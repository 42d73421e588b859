package dev.hearsay.gossipsub;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A message of a topic, as validators and listeners see it. Thread-safe. */
public interface PeerMessage {
    /** Returns the name of the topic. */
    String topic();

    /**
     * Returns the id.
     *
     * @throws IllegalStateException inside {@link MessageIds#of}
     */
    MessageId id();

    /** Returns a copy of the payload. */
    byte[] data();

    /** Decodes the payload as UTF-8. Malformed sequences become U+FFFD. */
    default String text() {
        return new String(data(), StandardCharsets.UTF_8);
    }

    /** Returns who signed the message; empty on an unsigned topic. */
    Optional<PeerId> author();

    /** Returns the author's number for the message, 64 bits without a sign; empty on an unsigned topic. */
    OptionalLong sequence();

    /** Returns the neighbor that delivered the message, or this peer's id if it is the publisher. */
    PeerId forwarder();

    /**
     * Returns the {@link #forwarder()}, then the other neighbors that have delivered the same id so far. The list
     * grows until the verdict, so a validator that fetches an announced block can try one after the other.
     */
    List<PeerId> forwarders();
}
