package dev.hearsay.cache.spring;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Looks into the Hibernate sessions that Spring has bound to the calling thread, and never changes them. Hibernate 6's own
 * {@code isDirty} would run cascades and {@code @PreUpdate} callbacks.
 *
 * <p>It uses reflection, because Hearsay is compiled against neither JPA nor Hibernate.
 */
final class HibernateSessions {
    /** Null without Hibernate 6 or 7. */
    private static final @Nullable HibernateSessions INSTANCE = find(HibernateSessions::new);

    /** Null without Spring's support for JPA. */
    private static final @Nullable Class<?> HOLDER = find(() -> type(HibernateCommits.HOLDER));

    private static final AtomicBoolean WARNED = new AtomicBoolean();

    private final Class<?> sessionType = type("org.hibernate.engine.spi.SharedSessionContractImplementor");
    private final Class<?> contextType = type("org.hibernate.engine.spi.PersistenceContext");
    private final Class<?> entryType = type("org.hibernate.engine.spi.EntityEntry");
    private final Class<?> persisterType = type("org.hibernate.persister.entity.EntityPersister");

    private final Method entityManager = type(HibernateCommits.HOLDER).getMethod("getEntityManager");
    private final Method delegate = type("jakarta.persistence.EntityManager").getMethod("getDelegate");
    private final Method context = sessionType.getMethod("getPersistenceContextInternal");
    private final Method readOnly = contextType.getMethod("isDefaultReadOnly");
    private final Method rowCount = contextType.getMethod("getNumberOfManagedEntities");
    private final Method rows = contextType.getMethod("reentrantSafeEntityEntries");
    private final Method collections = contextType.getMethod("getCollectionEntries");
    private final Method status = entryType.getMethod("getStatus");
    private final Method inserted = entryType.getMethod("isExistsInDatabase");
    private final Method mayDiffer = entryType.getMethod("requiresDirtyCheck", Object.class);
    private final Method loadedValues = entryType.getMethod("getLoadedState");
    private final Method persister = entryType.getMethod("getPersister");
    private final Method values = persisterType.getMethod("getValues", Object.class);
    private final Method differences =
            persisterType.getMethod("findDirty", Object[].class, Object[].class, Object.class, sessionType);
    private final Method collectionChanged =
            type("org.hibernate.collection.spi.PersistentCollection").getMethod("isDirty");

    private HibernateSessions() throws ReflectiveOperationException {}

    private static <T> @Nullable T find(Callable<T> lookUp) {
        try {
            return lookUp.call();
        } catch (Exception | LinkageError absent) {
            return null;
        }
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return ClassUtils.forName(name, HibernateSessions.class.getClassLoader());
    }

    static boolean holdRows() {
        return anySession(HibernateSessions::holdsRows, true);
    }

    /** Takes time in proportion to the sessions' rows. Misses changes to rows that Hibernate has loaded as read-only. */
    static boolean haveUnsavedChanges() {
        // To assume changes would turn the cache off for every web request.
        return anySession(HibernateSessions::hasUnsavedChanges, false);
    }

    /** Returns Spring's holders of this thread's sessions, of any JPA provider. */
    static List<Object> holders() {
        if (HOLDER == null) {
            return List.of();
        }
        List<Object> holders = new ArrayList<>();
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().values()) {
            if (HOLDER.isInstance(resource)) {
                holders.add(resource);
            }
        }
        return holders;
    }

    private static boolean anySession(BiPredicate<HibernateSessions, Object> test, boolean ifUnreadable) {
        return holders().stream().anyMatch(holder -> ask(holder, test, ifUnreadable));
    }

    private static boolean ask(Object holder, BiPredicate<HibernateSessions, Object> test, boolean ifUnreadable) {
        if (INSTANCE != null) {
            Object session;
            try {
                session = get(INSTANCE.delegate, get(INSTANCE.entityManager, holder));
            } catch (IllegalStateException closedOrStateless) {
                return false;
            }
            if (INSTANCE.sessionType.isInstance(session)) {
                return test.test(INSTANCE, session);
            }
        }
        if (!WARNED.getAndSet(true)) {
            LoggerFactory.getLogger(HibernateSessions.class)
                    .warn(
                            "The cache can look for unsaved changes only in the sessions of Hibernate 6 and 7, and cannot read this JPA session."
                                    + " A row that is changed but never saved can end up in the cache, so change a copy instead");
        }
        return ifUnreadable;
    }

    private boolean holdsRows(Object session) {
        return (int) get(rowCount, get(context, session)) > 0;
    }

    private boolean hasUnsavedChanges(Object session) {
        Object held = get(context, session);
        if ((boolean) get(readOnly, held)) {
            return false;
        }
        try {
            return Arrays.stream((Map.Entry<?, ?>[]) get(rows, held))
                            .anyMatch(row -> isUnsaved(row.getKey(), row.getValue(), session))
                    || (ReflectionUtils.invokeMethod(collections, held) instanceof Map<?, ?> all
                            && all.entrySet().stream()
                                    .anyMatch(each -> (boolean) get(collectionChanged, each.getKey())));
        } catch (RuntimeException cannotCompare) {
            // As with a reference to a row that was never saved.
            return true;
        }
    }

    private boolean isUnsaved(Object row, Object entry, Object session) {
        if (!(boolean) get(inserted, entry) || get(status, entry).toString().equals("DELETED")) {
            return true;
        }
        Object loaded = ReflectionUtils.invokeMethod(loadedValues, entry);
        if (loaded == null || !(boolean) get(mayDiffer, entry, row)) {
            return false;
        }
        Object mapping = get(persister, entry);
        return ReflectionUtils.invokeMethod(differences, mapping, get(values, mapping, row), loaded, row, session)
                != null;
    }

    private static Object get(Method method, Object target, Object... arguments) {
        return requireNonNull(ReflectionUtils.invokeMethod(method, target, arguments));
    }
}
