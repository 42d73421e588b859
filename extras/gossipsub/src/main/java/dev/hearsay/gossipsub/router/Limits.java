package dev.hearsay.gossipsub.router;

import dev.hearsay.gossipsub.MessageId;

/**
 * What one neighbor may ask of a router. The excess is dropped and counted under a {@code DropReason}. Tables that all
 * neighbors share are bounded by {@link Footprint}.
 */
public final class Limits {
    /** Characters in a topic's name. Ethereum's longest have about 70. */
    public static final int MAX_TOPIC_LENGTH = 256;

    /** Subscriptions of one neighbor. An Ethereum node has a few hundred at most. */
    public static final int MAX_TOPICS_PER_PEER = 1000;

    /** Ids announced to a neighbor, or requested from it, in one heartbeat. Go's default. */
    public static final int MAX_IHAVE_IDS = 5000;

    /** Bytes of those ids. They fit into the ten frames that others read in a heartbeat, at Rust's 16 KiB a frame. */
    public static final int MAX_IHAVE_BYTES = 120 << 10;

    /** Frames with an IHAVE from a neighbor in one heartbeat. Go's default. */
    public static final int MAX_IHAVE_FRAMES = 10;

    /** Times that a neighbor may ask for the same message. Go's default. */
    public static final int MAX_RETRANSMISSIONS = 3;

    /** Ids that a neighbor may decline in one heartbeat. Go allows as many frames. */
    public static final int MAX_IDONTWANT_IDS = 1000;

    /** Peers suggested in one PRUNE. Go's default. */
    public static final int MAX_EXCHANGED_PEERS = 16;

    /** PRUNEs with suggestions to a neighbor in one heartbeat. Keeps a control frame below 1 MiB. */
    public static final int MAX_OFFERS = 4;

    /** Bytes of a signed peer record that is passed on. An RSA key with a few dozen addresses fits. */
    public static final int MAX_RECORD_BYTES = 4096;

    /** The longest backoff that a neighbor can impose. Sixty times the usual one. */
    public static final int MAX_BACKOFF_SECONDS = 3600;

    private Limits() {}

    static boolean isTooLong(MessageId id) {
        return id.bytes().length() > MessageId.MAX_LENGTH;
    }
}
