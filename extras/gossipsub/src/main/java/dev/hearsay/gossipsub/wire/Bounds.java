package dev.hearsay.gossipsub.wire;

import static java.util.concurrent.TimeUnit.SECONDS;

/** What a stranger can make grow or wait on one connection, and what happens at each bound. */
public final class Bounds {
    /** Protocols that the other side may propose for one connection or stream. Then that ends. */
    static final int MAX_PROPOSALS = 16;

    /** A protocol's name, as in go-multistream. A longer one ends the negotiation. */
    public static final int MAX_PROTOCOL_BYTES = 1_024;

    /** Open streams that the other side began. Further ones are reset. */
    static final int MAX_INBOUND_STREAMS = 32;

    /** Requests in progress in each direction. Further ones of theirs are reset, and further ones of ours wait. */
    static final int MAX_REQUESTS = 8;

    /** Our requests that wait for their turn. Further ones fail. */
    static final int MAX_WAITING_REQUESTS = 1_024;

    /** Unread bytes of a paused stream. Then the sender waits: on that stream with yamux, on all with mplex. */
    static final int STREAM_WINDOW_BYTES = 512 * 1_024;

    /** Unsent replies to a peer that asks and does not read. Then the stream or the connection ends. */
    static final int MAX_UNSENT_REPLY_BYTES = 64 * 1_024;

    /** Queued messages, or four of the largest if that is more. Further ones are refused. */
    static final int SEND_QUEUE_BYTES = 8 << 20;

    /** Queued subscriptions and control messages, of which gossip may take half. Further ones are refused. */
    static final int CONTROL_QUEUE_BYTES = 2 << 20;

    /** Subscriptions and control in one RPC of ours. rust-libp2p ends the stream beyond it, so more is split. */
    static final int MAX_CONTROL_BYTES = 16 * 1_024;

    /** Subscriptions in one RPC of ours. rust-libp2p ignores all of them beyond it, so more are split. */
    static final int MAX_RPC_SUBSCRIPTIONS = 100;

    /** Ids of IDONTWANT in one RPC of ours. Go ignores further ones, and js-libp2p an RPC with over 512, so more are split. */
    static final int MAX_RPC_IDONTWANT_IDS = 10;

    /** Times in a minute that our GossipSub stream is opened again. Then the connection ends. */
    static final int MAX_REOPENINGS = 8;

    /**
     * An RPC, or the largest message if that is more. A larger one is skipped. js-libp2p accepts this much, and answers an IWANT
     * in one RPC. Go's limit is 1 MiB, and Rust's 64 KiB.
     */
    static final int MAX_RPC_BYTES = 4 << 20;

    /** Subscriptions, messages, ids and other entries in one RPC. Twice a full IHAVE and IWANT; more is malformed. */
    static final int MAX_RPC_ELEMENTS = 20_000;

    /** All parts of an answer to identify. A larger one is ignored. */
    static final int MAX_IDENTIFY_BYTES = 32 * 1_024;

    /** Pushed identify messages between two ticks; each costs a signature check. Further ones are reset. */
    static final int MAX_PUSHES_PER_TICK = 4;

    /** Malformed RPCs and messages between two ticks. Then the connection ends. */
    static final int MAX_MALFORMED_PER_TICK = 64;

    /** Protocols that are kept from identify. */
    static final int MAX_PROTOCOLS = 128;

    /** Characters that are kept of an agent's name, or of other text from a stranger. */
    static final int MAX_TEXT_LENGTH = 128;

    /** Addresses that are kept from identify or from a signed record. */
    public static final int MAX_ADDRESSES = 32;

    /** A signed record. A larger one is ignored. */
    static final int MAX_RECORD_BYTES = 8 * 1_024;

    /** Silence before a connection is pinged. */
    static final long KEEP_ALIVE_NANOS = SECONDS.toNanos(15);

    /** Silence before a connection ends, and time without progress before a stream that should move is reset. */
    static final long SILENCE_NANOS = SECONDS.toNanos(45);

    private Bounds() {}
}
