package dev.hearsay.node.runtime;

import java.util.function.LongUnaryOperator;

/**
 * Divides a share of the {@link HeapBudget} among holders, such as listeners or members. What a holder has beyond its part
 * is a loan, and takes nothing from the others' parts. Thread-safe.
 */
public final class BufferPool {
    private final HeapBudget budget;
    private final LongUnaryOperator part;
    private long free;

    /** @param part returns a holder's part, given what the other holders leave of the share */
    public BufferPool(HeapBudget budget, long shareBytes, LongUnaryOperator part) {
        this.budget = budget;
        this.part = part;
        this.free = shareBytes;
    }

    /** Makes a pool in which each listener gets three quarters of what the others leave, so some room always remains for a fast one. */
    public static BufferPool ofListeners(HeapBudget budget, long shareBytes) {
        return new BufferPool(budget, shareBytes, left -> left - left / 4);
    }

    /** Opens the account of a buffer that has a share to itself. */
    public static Account whole(HeapBudget budget, HeapBudget.Share share) {
        return new BufferPool(budget, budget.bytes(share), left -> left).open();
    }

    /** Opens the account of one holder, which must be emptied or closed in the end. */
    public Account open() {
        return new Account();
    }

    /** The bytes of one holder. */
    public final class Account {
        private volatile long bytes;
        private long lent;
        private boolean closed;

        private Account() {}

        /** Counts more bytes, or fewer if the number is negative. */
        public void add(long more) {
            synchronized (BufferPool.this) {
                if (!closed) {
                    long loan = Math.max(0, bytes + more - ownPart());
                    if (loan != lent) {
                        budget.countLent(loan - lent);
                    }
                    budget.count(more);
                    free -= more - (loan - lent);
                    bytes += more;
                    lent = loan;
                }
            }
        }

        /** Counts more bytes unless that would overdraw the account, and returns whether it did. */
        public boolean tryAdd(long more) {
            add(more);
            boolean fits = !isOverdrawn();
            if (!fits) {
                add(-more);
            }
            return fits;
        }

        private long ownPart() {
            return part.applyAsLong(free + bytes - lent);
        }

        public long bytes() {
            return bytes;
        }

        /** Returns whether the holder has more than its part, and the budget cannot lend that. */
        public boolean isOverdrawn() {
            synchronized (BufferPool.this) {
                return bytes > ownPart() && budget.isExhausted();
            }
        }

        /** Gives all bytes back. */
        public void close() {
            synchronized (BufferPool.this) {
                add(-bytes);
                closed = true;
            }
        }
    }
}
