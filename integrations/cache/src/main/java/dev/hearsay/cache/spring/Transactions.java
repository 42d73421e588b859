package dev.hearsay.cache.spring;

import dev.hearsay.cache.CacheTransaction;
import dev.hearsay.cache.ClusterCaches;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.Ordered;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Follows the calling thread's transaction, if the application has spring-tx. The nested classes load only with it. */
final class Transactions {
    private static final boolean PRESENT = isPresent("support.TransactionSynchronizationManager");

    private Transactions() {}

    private static boolean isPresent(String name) {
        return ClassUtils.isPresent("org.springframework.transaction." + name, Transactions.class.getClassLoader());
    }

    /** Has the application's transaction managers report each begin. Other transactions count from their first use of a cache. */
    static void followManagers(BeanFactory beans, ClusterCaches caches) {
        if (isPresent("TransactionExecutionListener")) {
            Begins.listen(beans, caches);
        }
    }

    /** Returns null outside a transaction. */
    static @Nullable CacheTransaction current(ClusterCaches caches) {
        return PRESENT ? Binding.current(caches) : null;
    }

    /** Runs the action once after the commit and its invalidations, or at once without a transaction. */
    static void onceAfterCommit(Runnable action) {
        if (!PRESENT || !AfterCommit.register(action)) {
            action.run();
        }
    }

    /** Covers every isolation level, because Spring does not know the database's default. */
    private record Begins(ClusterCaches caches) implements TransactionExecutionListener {
        static void listen(BeanFactory beans, ClusterCaches caches) {
            for (Object bean : beans.getBeanProvider(PlatformTransactionManager.class)) {
                if (bean instanceof ConfigurableTransactionManager manager) {
                    // Running transactions may be reading the manager's own list.
                    List<TransactionExecutionListener> all =
                            new ArrayList<>(manager.getTransactionExecutionListeners());
                    all.add(new Begins(caches));
                    manager.setTransactionExecutionListeners(all);
                }
            }
        }

        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            if (failure == null) {
                var unused = Binding.current(caches);
            }
        }
    }

    /** Ties a transaction of the caches to one of Spring. */
    private static final class Binding implements TransactionSynchronization {
        private final ClusterCaches caches;
        private final CacheTransaction transaction;
        private boolean committing;

        private Binding(ClusterCaches caches) {
            this.caches = caches;
            this.transaction = caches.beginTransaction();
        }

        static @Nullable CacheTransaction current(ClusterCaches caches) {
            if (!TransactionSynchronizationManager.isSynchronizationActive()) {
                return null;
            }
            if (TransactionSynchronizationManager.getResource(caches) instanceof Binding bound) {
                return bound.transaction;
            }
            Binding binding = new Binding(caches);
            TransactionSynchronizationManager.registerSynchronization(binding);
            binding.resume();
            return binding.transaction;
        }

        @Override
        public int getOrder() {
            return Ordered.LOWEST_PRECEDENCE - 1;
        }

        @Override
        public void suspend() {
            TransactionSynchronizationManager.unbindResourceIfPossible(caches);
        }

        @Override
        public void resume() {
            suspend();
            TransactionSynchronizationManager.bindResource(caches, this);
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            committing = true;
        }

        /** Callbacks after the completion may begin another transaction, which does not suspend this one. */
        @Override
        public void beforeCompletion() {
            suspend();
        }

        @Override
        public void afterCompletion(int status) {
            if (TransactionSynchronizationManager.getResource(caches) == this) {
                suspend();
            }
            try {
                // JPA reports a commit that has lost its connection as a rollback.
                if (status == STATUS_UNKNOWN || (committing && status != STATUS_COMMITTED)) {
                    transaction.endWithUnknownOutcome();
                } else {
                    transaction.end();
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

    /** A transaction keeps only one of several equal instances. */
    private record AfterCommit(Runnable action) implements TransactionSynchronization {
        static boolean register(Runnable action) {
            boolean active = TransactionSynchronizationManager.isSynchronizationActive();
            if (active) {
                TransactionSynchronizationManager.registerSynchronization(new AfterCommit(action));
            }
            return active;
        }

        @Override
        public void afterCompletion(int status) {
            if (status == STATUS_COMMITTED) {
                action.run();
            }
        }
    }
}
