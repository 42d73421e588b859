package dev.hearsay.wire.message;

/** The first byte of every message: memberlist's {@code messageType}, and Serf's after {@link #USER}. */
public final class Kind {
    public static final int PING = 0;
    public static final int INDIRECT_PING = 1;
    public static final int ACK = 2;
    public static final int SUSPECT = 3;
    public static final int ALIVE = 4;
    public static final int DEAD = 5;
    public static final int PUSH_PULL = 6;
    public static final int COMPOUND = 7;
    public static final int USER = 8;
    public static final int COMPRESS = 9;
    public static final int ENCRYPT = 10;
    public static final int NACK = 11;
    public static final int CHECKSUM = 12;
    public static final int REFUSAL = 13;
    public static final int LABEL = 0xF4;

    /** Hearsay's own kind, at the start of a stream that is a link. */
    public static final int LINK = 0x4C;

    public static final int SERF_LEAVE = 0;
    public static final int SERF_JOIN = 1;
    public static final int SERF_PUSH_PULL = 2;
    public static final int SERF_EVENT = 3;
    public static final int SERF_QUERY = 4;
    public static final int SERF_ANSWER = 5;
    public static final int SERF_CONFLICT_ANSWER = 6;
    public static final int SERF_KEY_REQUEST = 7;
    public static final int SERF_KEY_ANSWER = 8;
    public static final int SERF_RELAY = 9;

    /** Follows {@link #USER} and begins an extension frame. Serf has no such kind. */
    public static final int HEARSAY = 0x48;

    /** The version of the extension frames that this program writes. */
    public static final int EXTENSION_VERSION = 1;

    /** In an extension frame of version 1, in a stream: a guard. */
    public static final int EXTENSION_GUARD = 1;

    /** In an extension frame of version 1, in a stream: a digest. */
    public static final int EXTENSION_DIGEST = 2;

    /** In an extension frame of version 1, in a stream: a delta, whose push/pull follows the frame. */
    public static final int EXTENSION_DELTA = 3;

    /** In an extension frame of version 1, in a packet: heartbeats. */
    public static final int EXTENSION_HEARTBEATS = 4;

    /** In an extension frame of version 1, in packets and streams: shared state. */
    public static final int EXTENSION_STATE = 5;

    // Kind 6 has no body, and so no codec: see Waves.MARK.

    private Kind() {}
}
