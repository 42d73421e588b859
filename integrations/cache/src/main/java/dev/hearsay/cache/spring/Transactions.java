package dev.hearsay.cache.spring;

import static java.util.Objects.requireNonNullElse;

import dev.hearsay.cache.CacheTransaction;
import dev.hearsay.cache.ClusterCache;
import dev.hearsay.cache.ClusterCaches;
import dev.hearsay.cache.Moment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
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
        Binding binding = PRESENT ? Binding.current(caches) : null;
        return binding == null ? null : binding.transaction;
    }

    /** Returns this thread's view of a cache, without regard to a session that is older than the transaction. */
    static ClusterCache<Object, Object> ignoringSession(ClusterCaches caches, String name) {
        Binding binding = PRESENT ? Binding.current(caches) : null;
        return binding == null ? caches.cache(name) : binding.begun.mark(binding.transaction.cache(name));
    }

    /**
     * Returns false if this thread may read what no commit will store: in the callbacks of a transaction that has ended,
     * and in a session with changes that no transaction is going to flush.
     *
     * @param key the hash of the cache's name and the key
     * @param trustsUnreadable whether the session of another JPA provider counts as unchanged
     */
    static boolean canTrustReads(ClusterCaches caches, int key, boolean trustsUnreadable) {
        if (!PRESENT) {
            return true;
        }
        if (Running.hasEnded()) {
            return false;
        }
        Binding binding = Binding.current(caches);
        if (binding != null && binding.followsHibernate) {
            binding.loads = true;
            return true;
        }
        return !HibernateSessions.mayHaveUnsavedChanges(key, trustsUnreadable);
    }

    /** Returns Spring's holders of this thread's JPA sessions. */
    static List<Object> sessions() {
        return PRESENT ? HibernateSessions.holders() : List.of();
    }

    /** Runs the action once after the commit and its invalidations. Returns false, and does nothing, without a transaction. */
    static boolean onceAfterCommit(Runnable action) {
        return PRESENT && AfterCommit.register(action);
    }

    /** Tells the action when this thread's transaction began, after its commit and its invalidations. Returns false if there is none. */
    static boolean afterCommit(ClusterCaches caches, Consumer<Moment> action) {
        Binding binding = PRESENT ? Binding.current(caches) : null;
        return binding != null
                && binding.atEnd.add(outcome -> {
                    if (outcome == Outcome.COMMITTED) {
                        action.accept(binding.begun);
                    }
                });
    }

    /** Returns whether this thread has a transaction that can write. */
    static boolean canWrite(ClusterCaches caches) {
        Binding binding = PRESENT ? Binding.current(caches) : null;
        return binding != null && !binding.readOnly;
    }

    /** Tells the action the outcome of this thread's transaction, if there is one that can write. */
    static void atEnd(ClusterCaches caches, Consumer<Outcome> action) {
        Binding binding = PRESENT ? Binding.current(caches) : null;
        if (binding != null && !binding.readOnly) {
            binding.atEnd.add(action);
        }
    }

    /** Covers every isolation level, because Spring does not know the database's default. */
    private record Begins(ClusterCaches caches, Object manager) implements TransactionExecutionListener {
        static void listen(BeanFactory beans, ClusterCaches caches) {
            for (Object bean : beans.getBeanProvider(PlatformTransactionManager.class)) {
                if (bean instanceof ConfigurableTransactionManager manager) {
                    // Running transactions may be reading the manager's own list.
                    List<TransactionExecutionListener> all =
                            new ArrayList<>(manager.getTransactionExecutionListeners());
                    all.add(new Begins(caches, manager));
                    manager.setTransactionExecutionListeners(all);
                }
            }
        }

        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            Binding binding = failure == null ? Binding.current(caches) : null;
            if (binding != null && transaction.isNewTransaction()) {
                Running.add(transaction, binding);
                if (binding.readOnly) {
                    HibernateSessions.keepCopies();
                } else {
                    binding.followsHibernate = HibernateCommits.afterFlush(manager, binding::onFlushed);
                }
            }
        }

        @Override
        public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
            Running.remove(transaction);
        }

        @Override
        public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
            Running.remove(transaction);
        }
    }

    /**
     * A transaction of this thread, until its last callback has returned. The callbacks still use its session, and a
     * {@code @Transactional} method that they call joins it and reports a commit that never happens.
     */
    private record Running(
            TransactionExecution execution,
            Binding binding,
            @Nullable Running outer) {
        private static final ThreadLocal<@Nullable Running> INNERMOST = new ThreadLocal<>();

        static void add(TransactionExecution execution, Binding binding) {
            INNERMOST.set(new Running(execution, binding, innermost()));
        }

        @SuppressWarnings("ReferenceEquality")
        static void remove(TransactionExecution execution) {
            Running running = innermost();
            INNERMOST.set(running != null && running.execution == execution ? running.outer : running);
        }

        static int depth() {
            Running running = innermost();
            return running == null ? 0 : running.binding.depth + 1;
        }

        static boolean hasEnded() {
            Running running = innermost();
            return running != null && running.binding.ended;
        }

        /** Another listener that throws can keep Spring from reporting an end. */
        private static @Nullable Running innermost() {
            Running running = INNERMOST.get();
            while (running != null && running.execution.isCompleted()) {
                running = running.outer;
            }
            return running;
        }
    }

    /** Ties a transaction of the caches to one of Spring. */
    private static final class Binding implements TransactionSynchronization {
        private final ClusterCaches caches;
        private final CacheTransaction transaction;
        private final boolean readOnly;
        private final Moment begun;
        private final List<Consumer<Outcome>> atEnd = new ArrayList<>();

        /** {@code @Transactional} names a transaction after its class and method. */
        private final String name =
                requireNonNullElse(TransactionSynchronizationManager.getCurrentTransactionName(), "");

        /** How many transactions enclose this one. */
        private final int depth = Running.depth();

        /** Whether the database may have got the commit. */
        private boolean committing;

        /** Whether it may have loaded values, and whether those may come from rows that the commit does not save. */
        private boolean loads;

        private boolean loadsUnsaved;

        private boolean followsHibernate;
        private boolean partlyRolledBack;
        private boolean ended;

        private Binding(ClusterCaches caches) {
            this.caches = caches;
            // Propagations such as SUPPORTS run without a transaction, and each statement then commits by itself.
            this.readOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                    || !TransactionSynchronizationManager.isActualTransactionActive();
            Moment opened = OpenSessions.opened(caches);
            this.begun = Moment.now(caches);
            this.transaction = (opened == null ? begun : opened).beginTransaction(readOnly);
        }

        static @Nullable Binding current(ClusterCaches caches) {
            if (!TransactionSynchronizationManager.isSynchronizationActive()) {
                return null;
            }
            if (TransactionSynchronizationManager.getResource(caches) instanceof Binding bound) {
                return bound;
            }
            Binding binding = new Binding(caches);
            TransactionSynchronizationManager.registerSynchronization(binding);
            binding.resume();
            return binding;
        }

        void onFlushed() {
            committing = true;
            loadsUnsaved = loads && HibernateSessions.holdReadOnlyRows();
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
        public void savepointRollback(Object savepoint) {
            partlyRolledBack = true;
        }

        @Override
        public void beforeCommit(boolean declaredReadOnly) {
            committing = !followsHibernate;
        }

        /** Callbacks after the completion may begin another transaction, which does not suspend this one. */
        @Override
        public void beforeCompletion() {
            ended = true;
            suspend();
            if (readOnly) {
                WatchedLoad.onReadOnlyTransactionEnding();
            }
        }

        @Override
        public void afterCompletion(int status) {
            if (TransactionSynchronizationManager.getResource(caches) == this) {
                suspend();
            }
            Outcome outcome = outcome(status);
            (loadsUnsaved ? outcome.and(Outcome.ROLLED_BACK) : outcome).end(transaction, () -> {});
            atEnd.forEach(action -> action.accept(outcome));
            if (!readOnly) {
                CachedCall.onTransactionEnded(outcome, name, depth);
            }
        }

        private Outcome outcome(int status) {
            if (status == STATUS_COMMITTED) {
                return partlyRolledBack ? Outcome.MIXED : Outcome.COMMITTED;
            }
            // JPA reports a commit that has lost its connection as a rollback.
            return committing || (status == STATUS_UNKNOWN && !followsHibernate)
                    ? Outcome.UNKNOWN
                    : Outcome.ROLLED_BACK;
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
