package dev.hearsay.gossipsub;

/**
 * Why a peer dropped a message, a part of a control message, or an entry of a full table. Each drop is counted.
 * Later releases may add reasons.
 */
public enum DropReason {
    /** The message had already arrived. A healthy mesh causes several duplicates for each message. */
    DUPLICATE,
    /** This peer has not joined the message's topic. */
    NOT_SUBSCRIBED,
    /** The sender is graylisted. */
    GRAYLISTED,
    /** The sender is not connected. */
    UNKNOWN_PEER,
    /** The message names this peer as its author, and is not among those it has recently published. */
    OWN_MESSAGE,
    /** No id could be computed for the message, or an id is longer than 128 bytes. */
    BAD_ID,
    /** The signature is wrong, missing on a signed topic, or present on an unsigned one. Lowers the sender's score. */
    BAD_SIGNATURE,
    /** The validator rejected the message. Lowers the score of every peer that sent it. */
    REJECTED,
    /** The validator ignored the message. */
    IGNORED,
    /** The validator did not answer in time. */
    VALIDATION_TIMEOUT,
    /** The validator threw an exception. */
    VALIDATOR_FAILED,
    /** Too many messages were waiting for validation. A later copy of the message is considered again. */
    VALIDATION_QUEUE_FULL,
    /** Too many bytes were waiting to be sent to a neighbor. */
    SEND_QUEUE_FULL,
    /** Too many messages were waiting for a slow listener. */
    LISTENER_BEHIND,
    /** Too many requests were waiting for their handlers. */
    REQUEST_QUEUE_FULL,
    /** A neighbor suggested an address that this peer may not dial. */
    ADDRESS_NOT_ALLOWED,
    /** A frame exceeds the size limit. */
    OVERSIZED,
    /** A frame could not be decoded. */
    MALFORMED,
    /** A connection was refused or ended because of a limit: in all, for its address, or on memory. */
    CONNECTION_LIMIT,
    /** A neighbor opened too many streams or requests at once. */
    STREAM_LIMIT,
    /** An inbound connection ended before its handshake did. */
    HANDSHAKE_FAILED,
    /** A signed peer record is invalid or too large. */
    BAD_RECORD,
    /** A neighbor subscribed to more than 1,000 topics, or to one whose name exceeds 256 characters. */
    TOPIC_LIMIT,
    /** An IHAVE, an IWANT or a question for addresses came from a neighbor whose score is too low. */
    LOW_SCORE,
    /** A neighbor sent more than 10 IHAVE packets or more than 5,000 or 120 KiB of new ids within one heartbeat. */
    IHAVE_LIMIT,
    /** A neighbor asked for a message more than three times, or for more than 5,000 at once. */
    IWANT_LIMIT,
    /** A neighbor declined more than 1,000 messages within one heartbeat. */
    IDONTWANT_LIMIT,
    /** Addresses came from a neighbor that is neither a seed nor well scored. */
    UNTRUSTED_EXCHANGE,
    /** Peer exchange exceeded a limit: 16 peers at once, four offers or answers a second, or a seed's directory. */
    EXCHANGE_LIMIT,
    /** The id of a message was forgotten early. If that message arrives again, it is delivered again. */
    SEEN_FULL,
    /** A message left the cache early, so neighbors can no longer ask for it. */
    CACHE_FULL,
    /** A request for a message was not tracked, so several neighbors may be asked for it at once. */
    REQUESTS_FULL,
    /** The score of a disconnected peer was forgotten early. */
    RETAINED_FULL,
    /** A banned peer has connected. */
    BANNED,
    /** A DNS name that a peer announces does not resolve, or too many names were being looked up. */
    NAME_NOT_RESOLVED
}
