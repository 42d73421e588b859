package dev.hearsay.node.runtime;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Admits calls to the loop, whose queue has no bound of its own. A thread that never waits for its futures is faster than the
 * loop, so each call is counted on the caller's thread, until the loop takes it. Any thread.
 *
 * <p>The calls of all kinds share an eighth of the heap, and borrow as much again while the {@link HeapBudget} has room. Beyond
 * that limit they are refused. Each kind is guaranteed a small part, so that a flood of one kind does not shut out the others.
 *
 * <p>A write or a command waits instead, and already when its kind alone fills the share or a short backlog. That leaves room for
 * callers that cannot wait. Requests, publishes and updates have limits that their callers expect, and a wait for a member may never end.
 *
 * <p>What frees something does not come here, and is never refused: releases, cancellations and stops.
 */
public final class CallLimiter {
    /** When a refused caller should try again. A guess. */
    public static final long RETRY_MILLIS = 100;

    /** The heap that a write takes while it waits for other members, besides its entries. */
    public static final int CONFIRMED_WRITE_BYTES = 400;

    /** After so many pauses without progress, the loop may be waiting for the caller. About 5 s. */
    static final int MAX_IDLE_PAUSES = 5_000;

    /** After so many pauses without a confirmation, the member may have been cut off. About a second. */
    static final int MAX_UNCONFIRMED_PAUSES = 1_000;

    /** A kind is guaranteed an eighth of the share. */
    private static final int GUARANTEE_DIVISOR = 8;

    /** What writes or commands may queue before their callers wait, in any heap. Releases and stops wait behind that much. */
    private static final long BACKLOG_BYTES = 1 << 20;

    /** The kinds of calls, each with the heap that one call takes besides its content. */
    public enum Kind {
        WRITE(400),
        /** A {@code putAll}. It counts until it ends, because its later slices wait for the network and the disk. */
        BULK_WRITE(400),
        /** An update of a register. Its content is what its function has captured. */
        UPDATE(1_000),
        /** To a member, a key or an entity. */
        REQUEST(600),
        /** The weight of a message includes its overhead. */
        PUBLISH(0),
        /** A wait for another member, which counts until it ends. */
        WAIT(1_000),
        /** Any other call, such as an event, a query or a change of tags. */
        COMMAND(1_000);

        private final int overheadBytes;

        Kind(int overheadBytes) {
            this.overheadBytes = overheadBytes;
        }

        private boolean isWrite() {
            return this == WRITE || this == BULK_WRITE;
        }

        private boolean slowsCaller() {
            return isWrite() || this == COMMAND;
        }
    }

    /** Shows slowed callers whether their wait is of use. */
    private static final class Progress {
        final AtomicLong ended = new AtomicLong();

        /** That number when a caller last gave up. Nobody waits again until a further call has ended. */
        volatile long stalledAt = -1;

        boolean isStalled() {
            return ended.get() == stalledAt;
        }
    }

    private final HeapBudget budget;
    private final long shareBytes;
    private final BooleanSupplier pause;
    private final AtomicLong[] bytes = new AtomicLong[Kind.values().length];
    private final Progress ofLoop = new Progress();
    private final Progress ofConfirmations = new Progress();
    private final AtomicLong unconfirmedBytes = new AtomicLong();

    /** @param pause lets the caller sleep for about a millisecond, or returns false if it must not wait */
    public CallLimiter(HeapBudget budget, BooleanSupplier pause) {
        this.budget = budget;
        this.shareBytes = budget.limiterBytes();
        this.pause = pause;
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = new AtomicLong();
        }
    }

    /** Counts a call until {@link #leave}, or returns false if there is no room for it. A write or a command may wait first. */
    public boolean enter(Kind kind, long contentBytes) {
        long counted = counted(kind, contentBytes);
        if (kind.slowsCaller()) {
            awaitRoom(kind, counted);
        }
        if (!hasRoom(kind, counted)) {
            return false;
        }
        bytes[kind.ordinal()].addAndGet(counted);
        return true;
    }

    /** Counts a write again that has reached the loop, and is held there. */
    public void enterAgain(long contentBytes) {
        bytes[Kind.WRITE.ordinal()].addAndGet(counted(Kind.WRITE, contentBytes));
    }

    /** Notes that the loop runs, so that the callers of held writes keep waiting. */
    public void onLoopRuns() {
        ofLoop.ended.incrementAndGet();
    }

    /** Ends the count of a call, or of several whose kind has no overhead. */
    public void leave(Kind kind, long contentBytes) {
        bytes[kind.ordinal()].addAndGet(-counted(kind, contentBytes));
        if (kind.slowsCaller()) {
            ofLoop.ended.incrementAndGet();
        }
    }

    /**
     * Counts a write until {@link #leaveConfirmed}, and never refuses it. Such writes wait in a buffer of their own. While
     * confirmations keep coming, this slows the caller before that buffer is full.
     */
    public void enterConfirmed(int entryBytes) {
        // The last quarter is for what a caller's estimate misses, and for other borrowers.
        for (int idle = 0; unconfirmedBytes.get() > budget.maxUnconfirmedBytes() / 4 * 3; ) {
            long confirmed = ofConfirmations.ended.get();
            long applied = ofLoop.ended.get();
            if (ofConfirmations.isStalled() || ofLoop.isStalled() || !pause.getAsBoolean()) {
                break;
            }
            // A busy loop is late in reading its confirmations.
            idle = ofConfirmations.ended.get() != confirmed ? 0 : ofLoop.ended.get() != applied ? idle : idle + 1;
            if (idle == MAX_UNCONFIRMED_PAUSES) {
                ofConfirmations.stalledAt = confirmed;
            }
        }
        unconfirmedBytes.addAndGet(CONFIRMED_WRITE_BYTES + entryBytes);
    }

    /** Ends the count of a confirmed write. A failure is no progress, or a silent member would hold the caller again and again. */
    public void leaveConfirmed(int entryBytes, boolean confirmed) {
        unconfirmedBytes.addAndGet(-CONFIRMED_WRITE_BYTES - entryBytes);
        if (confirmed) {
            ofConfirmations.ended.incrementAndGet();
        }
    }

    /** Notes that there is no member to ask, so that no caller is slowed until the next confirmation. */
    public void onNobodyConfirms() {
        ofConfirmations.stalledAt = ofConfirmations.ended.get();
    }

    /** Returns why a call is refused. */
    public String refusal() {
        return "calls that count as " + total() + " bytes wait for the event loop: wait for their futures";
    }

    private long counted(Kind kind, long contentBytes) {
        // One huge putAll must not have other writers refused.
        return kind.overheadBytes + (kind.isWrite() ? Math.min(contentBytes, shareBytes / 2) : contentBytes);
    }

    private boolean hasRoom(Kind kind, long counted) {
        return bytes[kind.ordinal()].get() <= shareBytes / GUARANTEE_DIVISOR
                || total() + counted <= Math.max(shareBytes, Math.min(2 * shareBytes, budget.freeBytes()));
    }

    private long total() {
        long total = 0;
        for (AtomicLong ofKind : bytes) {
            total += ofKind.get();
        }
        return total;
    }

    private boolean isBacklogged(Kind kind) {
        boolean endsOnLoop = kind == Kind.WRITE || kind == Kind.COMMAND;
        return bytes[kind.ordinal()].get() > (endsOnLoop ? Math.min(BACKLOG_BYTES, shareBytes) : shareBytes);
    }

    private void awaitRoom(Kind kind, long counted) {
        for (int idle = 0; isBacklogged(kind) || !hasRoom(kind, counted); ) {
            long before = ofLoop.ended.get();
            if (ofLoop.isStalled() || !pause.getAsBoolean()) {
                return;
            }
            idle = ofLoop.ended.get() == before ? idle + 1 : 0;
            if (idle == MAX_IDLE_PAUSES) {
                ofLoop.stalledAt = before;
            }
        }
    }
}
