package dev.hearsay.cache.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.function.Consumer;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Tells when Hibernate really sends a commit. It flushes within Spring's commit, so for Spring a duplicate key or an old
 * version looks like a commit that has lost its connection. Flushing earlier would change the application's exceptions.
 *
 * <p>It uses reflection, because Hearsay is compiled against neither JPA nor Hibernate.
 */
final class HibernateCommits {
    static final String HOLDER = "org.springframework.orm.jpa.EntityManagerHolder";

    private HibernateCommits() {}

    /**
     * Runs the action between the flush and the commit of the transaction that the manager has just begun. Returns false
     * if that is no transaction of Hibernate.
     */
    static boolean afterFlush(Object manager, Runnable action) {
        Object holder = manager instanceof ResourceTransactionManager resources
                ? TransactionSynchronizationManager.getResource(resources.getResourceFactory())
                : null;
        if (holder == null || !holder.getClass().getName().equals(HOLDER)) {
            return false;
        }
        try {
            Object entityManager =
                    holder.getClass().getMethod("getEntityManager").invoke(holder);
            ClassLoader loader = holder.getClass().getClassLoader();
            Object transaction = ClassUtils.forName("jakarta.persistence.EntityManager", loader)
                    .getMethod("getTransaction")
                    .invoke(entityManager);
            Class<?> listener = ClassUtils.forName("jakarta.transaction.Synchronization", loader);
            ClassUtils.forName("org.hibernate.Transaction", loader)
                    .getMethod("registerSynchronization", listener)
                    .invoke(transaction, listener(listener, event -> {
                        if (event.equals("beforeCompletion")) {
                            action.run();
                        }
                    }));
            return true;
        } catch (ReflectiveOperationException | IllegalArgumentException otherProvider) {
            return false;
        }
    }

    /** Returns an implementation of the interface that tells the name of each method that is called. */
    @SuppressWarnings("ReferenceEquality")
    static Object listener(Class<?> type, Consumer<String> events) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            events.accept(method.getName());
            return switch (method.getName()) {
                case "equals" -> proxy == Objects.requireNonNull(arguments)[0];
                case "hashCode" -> System.identityHashCode(proxy);
                case "toString" -> HibernateCommits.class.getName();
                default -> null;
            };
        };
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
    }
}
