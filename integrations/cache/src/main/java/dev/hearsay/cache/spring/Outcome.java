package dev.hearsay.cache.spring;

import dev.hearsay.cache.CacheTransaction;
import org.slf4j.LoggerFactory;

/** How a transaction has ended. Of several outcomes, the last in this order counts. */
enum Outcome {
    /** No transaction that can write has ended. */
    NONE,
    COMMITTED,
    ROLLED_BACK,

    /** The commit has failed for its caller, and may still take effect. */
    UNKNOWN;

    /** Ends a transaction of the caches in this way, after its writes. Never throws, because the database has decided. */
    void end(CacheTransaction transaction, Runnable writes) {
        try {
            writes.run();
            switch (this) {
                case NONE, COMMITTED -> transaction.end();
                case ROLLED_BACK -> transaction.endAfterRollback();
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
