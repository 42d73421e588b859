package dev.hearsay.node.runtime;

import java.util.Locale;

/** What the driver of one node counted since it started. Written on the node's loop only; copied to be read elsewhere. */
public final class Traffic {
    private final long[] values;

    /** What is counted; {@link #key()} is its name among the node's figures. */
    public enum Kind {
        /** Datagrams received, good or bad. */
        PACKETS_IN,
        /** Bytes of UDP payload received. */
        BYTES_IN,
        /** Datagrams handed to the kernel. */
        PACKETS_OUT,
        /** Bytes of UDP payload handed to the kernel. */
        BYTES_OUT,
        /** Datagrams the kernel refused to send: no route, no permission, no buffer. */
        PACKETS_OUT_FAILED,
        /** Datagrams not sent because too many bytes were waiting for the kernel. */
        PACKETS_OUT_DROPPED,
        /** Bytes received on streams in either direction, without discarded input. */
        STREAM_BYTES_IN,
        /** Bytes of requests and replies handed to streams. */
        STREAM_BYTES_OUT,
        /** Streams that peers opened. */
        STREAMS_IN,
        /** Times that a stream had to wait because the most streams were open. */
        STREAMS_IN_FULL,
        /** Streams of peers that were not understood. */
        STREAMS_IN_MALFORMED,
        /** Streams of peers that did not finish in time. */
        STREAMS_IN_TIMEOUT,
        /** Streams of peers closed before their time, because others waited or they held too many bytes. */
        STREAMS_IN_DISPLACED,
        /** Streams this node opened. */
        STREAMS_OUT,
        /** Streams this node opened that brought no reply. */
        STREAMS_OUT_FAILED,
        /** Decisions of the application about members that ended in an exception, and so in a refusal. */
        VETOES_FAILED,
        /** Connections that this node dialed for packets. */
        PACKET_DIALS,
        /** Handshakes begun, in either direction. */
        TLS_HANDSHAKES,
        /** Connections that ended because either side refused the other's TLS. */
        TLS_FAILURES;

        /** Returns the name in lower case. */
        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Traffic() {
        this(new long[Kind.values().length]);
    }

    private Traffic(long[] values) {
        this.values = values;
    }

    /** Adds one. */
    public void count(Kind kind) {
        values[kind.ordinal()]++;
    }

    /** Adds an amount. */
    public void add(Kind kind, long amount) {
        values[kind.ordinal()] += amount;
    }

    /** Returns a counter. */
    public long get(Kind kind) {
        return values[kind.ordinal()];
    }

    /** Returns an independent copy. */
    public Traffic copy() {
        return new Traffic(values.clone());
    }
}
