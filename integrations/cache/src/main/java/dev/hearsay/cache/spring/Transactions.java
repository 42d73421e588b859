package dev.hearsay.cache.spring;

import org.springframework.core.Ordered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Follows the calling thread's transaction, if the application has spring-tx. */
final class Transactions {
    private static final boolean PRESENT = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronizationManager",
            Transactions.class.getClassLoader());

    @SuppressWarnings("UnnecessaryLambda") // Registrations are equal only if they share this instance.
    private static final Runnable NOTHING = () -> {};

    private Transactions() {}

    /** Runs the action after the commit or rollback, and never without a transaction. */
    static void afterEnd(Runnable action) {
        if (PRESENT) {
            AfterEnd.register(action, action, Ordered.LOWEST_PRECEDENCE - 1);
        }
    }

    /** Runs the action once after the commit and all actions of {@link #afterEnd}, or at once without a transaction. */
    static void onceAfterCommit(Runnable action) {
        if (!PRESENT || !AfterEnd.register(action, NOTHING, Ordered.LOWEST_PRECEDENCE)) {
            action.run();
        }
    }

    /** A class of its own, which is loaded only with spring-tx. A transaction keeps only one of several equal instances. */
    private record AfterEnd(Runnable committed, Runnable otherwise, int order) implements TransactionSynchronization {
        static boolean register(Runnable committed, Runnable otherwise, int order) {
            boolean active = TransactionSynchronizationManager.isSynchronizationActive();
            if (active) {
                TransactionSynchronizationManager.registerSynchronization(new AfterEnd(committed, otherwise, order));
            }
            return active;
        }

        @Override
        public int getOrder() {
            return order;
        }

        @Override
        public void afterCompletion(int status) {
            (status == STATUS_COMMITTED ? committed : otherwise).run();
        }
    }
}
