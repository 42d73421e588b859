package dev.hearsay.node.link;

import dev.hearsay.api.message.Request;
import dev.hearsay.core.Bounds;

/** What a link carries: a short head and a body. Neither is copied, so neither may change once sent. */
public final class Frame {
    /** The most bytes in a head. */
    public static final int MAX_HEAD_BYTES = 4096;

    /** A body travels in pieces of at most this size. */
    public static final int PIECE_BYTES = 60 << 10;

    /** No bytes, for a frame without a body. */
    @SuppressWarnings("MutablePublicArray") // An empty array cannot change.
    public static final byte[] EMPTY = {};

    /** Frames of one kind stay in order. Kinds take turns, piece by piece. The ordinal is on the wire. */
    public enum Kind {
        /** Requests and replies of one piece. */
        CALL,
        /** Longer requests and replies. */
        BULK_CALL,
        /** One-way messages. */
        MESSAGE,
        /** Frames of topics. */
        TOPIC,
        /** Messages about leases and claims. */
        LEASE,
        /** The chunks of a connection through a third member. */
        TUNNEL,
        /** Transfers of shared state. */
        STATE
    }

    private final Kind kind;
    private final byte[] head;
    private final byte[] body;

    /** Whether any link has written a piece of it. On the loop. */
    boolean begun;

    Runnable onDequeued = () -> {};

    /** Creates a frame, whose body has at most {@link Request#MAX_BYTES}. Several links may send it. */
    public Frame(Kind kind, byte[] head, byte[] body) {
        Bounds.range("head length", head.length, 0, MAX_HEAD_BYTES);
        Bounds.range("body length", body.length, 0, Request.MAX_BYTES);
        this.kind = kind;
        this.head = head;
        this.body = body;
    }

    /** Returns whether any link has written a piece of it. On the loop. */
    public boolean begun() {
        return begun;
    }

    /** Sets what runs when a link has written all of it, or has gone down. The action must not use the link. */
    public void whenDequeued(Runnable action) {
        onDequeued = action;
    }

    /** Returns the kind. */
    public Kind kind() {
        return kind;
    }

    /** Returns the head itself. */
    public byte[] head() {
        return head;
    }

    /** Returns the body itself. */
    public byte[] body() {
        return body;
    }
}
