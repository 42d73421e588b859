package dev.hearsay.cache.spring;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Follows the calling thread's transaction, if the application has spring-tx. */
final class Transactions {
    private static final boolean PRESENT = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronizationManager",
            Transactions.class.getClassLoader());

    private Transactions() {}

    /** Runs one of the actions when the transaction has ended, and none without a transaction. */
    static void afterEnd(Runnable committed, Runnable otherwise) {
        if (PRESENT) {
            AfterEnd.register(committed, otherwise);
        }
    }

    /** A class of its own, which is loaded only with spring-tx. */
    private record AfterEnd(Runnable committed, Runnable otherwise) implements TransactionSynchronization {
        static void register(Runnable committed, Runnable otherwise) {
            if (TransactionSynchronizationManager.isSynchronizationActive()) {
                TransactionSynchronizationManager.registerSynchronization(new AfterEnd(committed, otherwise));
            }
        }

        @Override
        public void afterCompletion(int status) {
            (status == STATUS_COMMITTED ? committed : otherwise).run();
        }
    }
}
