package dev.hearsay.cache.spring;

import dev.hearsay.cache.CacheTransaction;
import org.slf4j.LoggerFactory;

/** How one or more transactions have ended. */
enum Outcome {
    /** No transaction that can write has ended. */
    NONE,
    COMMITTED,
    ROLLED_BACK,

    /** Some changes are committed and others rolled back, as to a savepoint. */
    MIXED,

    /** The commit has failed for its caller, and may still take effect. */
    UNKNOWN;

    /** Returns the outcome of these transactions and a further one. */
    Outcome and(Outcome next) {
        if (this == NONE || this == next) {
            return next;
        }
        return this == UNKNOWN || next == UNKNOWN ? UNKNOWN : MIXED;
    }

    boolean mayHaveCommitted() {
        return this != NONE && this != ROLLED_BACK;
    }

    /** A method that rolls its transaction back may still return, with a value that the database never had. */
    boolean mayHaveRolledBack() {
        return this != NONE && this != COMMITTED;
    }

    /** Ends a transaction of the caches in this way, after its writes. Never throws, because the database has decided. */
    void end(CacheTransaction transaction, Runnable writes) {
        try {
            writes.run();
            switch (this) {
                case NONE, COMMITTED -> transaction.end();
                case ROLLED_BACK, MIXED -> transaction.endAfterRollback();
                case UNKNOWN -> transaction.endWithUnknownOutcome();
            }
        } catch (IllegalStateException e) {
            LoggerFactory.getLogger(Transactions.class)
                    .error(
                            "A transaction has ended too late to evict its keys ({}). The other instances clear their caches once,"
                                    + " within max-staleness of the leave, and can keep old values after that."
                                    + " Let transactions end before the application closes",
                            e.getMessage());
        }
    }
}
