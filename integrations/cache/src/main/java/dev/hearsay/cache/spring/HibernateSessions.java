package dev.hearsay.cache.spring;

import static java.util.Objects.requireNonNull;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Looks into the Hibernate sessions that Spring has bound to the calling thread, and never changes what they write. Hibernate 6's own
 * {@code isDirty} would run cascades and {@code @PreUpdate} callbacks.
 *
 * <p>It uses reflection, because Hearsay is compiled against neither JPA nor Hibernate.
 */
final class HibernateSessions {
    /** Null without Hibernate 6 or 7. */
    private static final @Nullable HibernateSessions INSTANCE = find(HibernateSessions::new);

    /** Null without Spring's support for JPA. */
    private static final @Nullable Class<?> HOLDER = find(() -> type(HibernateCommits.HOLDER));

    private static final Cache<Object, ComparisonBudget> BUDGETS =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

    private static final AtomicBoolean READ_ONLY_LOGGED = new AtomicBoolean();

    private final Class<?> sessionType = type("org.hibernate.engine.spi.SharedSessionContractImplementor");
    private final Class<?> contextType = type("org.hibernate.engine.spi.PersistenceContext");
    private final Class<?> entryType = type("org.hibernate.engine.spi.EntityEntry");
    private final Class<?> persisterType = type("org.hibernate.persister.entity.EntityPersister");

    private final Class<?> listenerType = type("org.hibernate.SessionEventListener");

    private final Method entityManager = type(HibernateCommits.HOLDER).getMethod("getEntityManager");
    private final Method delegate = type("jakarta.persistence.EntityManager").getMethod("getDelegate");
    private final Method context = sessionType.getMethod("getPersistenceContextInternal");
    private final Method readOnly = contextType.getMethod("isDefaultReadOnly");
    private final Method setAllReadOnly = contextType.getMethod("setDefaultReadOnly", boolean.class);
    private final Method setReadOnly = contextType.getMethod("setReadOnly", Object.class, boolean.class);
    private final Method listen =
            type("org.hibernate.Session").getMethod("addEventListeners", listenerType.arrayType());
    private final Method flushMode = type("org.hibernate.Session").getMethod("getHibernateFlushMode");
    private final Method mutable = persisterType.getMethod("isMutable");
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

    static boolean areReadable() {
        return INSTANCE != null;
    }

    static boolean holdRows() {
        return anySession(HibernateSessions::holdsRows, true);
    }

    /**
     * Returns true also if a session is too large to be compared at this miss, or has rows without a copy to compare with.
     *
     * @param key the hash of the cache's name and the key
     */
    static boolean mayHaveUnsavedChanges(int key, boolean trustsUnreadable) {
        return anySession(
                (sessions, session) -> !sessions.canAfford(session, key) || sessions.compare(session),
                !trustsUnreadable);
    }

    /** Compares a session of any size, at the expense of its later misses. One of another provider counts as unchanged. */
    static boolean hasUnsavedChanges(Object holder) {
        return ask(holder, HibernateSessions::compare, false);
    }

    /** Returns whether there are rows whose changes no flush saves. Takes time in proportion to the sessions' rows. */
    static boolean holdReadOnlyRows() {
        return anySession((sessions, session) -> sessions.rows(session).anyMatch(sessions::isReadOnly), false);
    }

    /** Call it when a read-only transaction has begun. Spring tells its session to keep no copies, which show a change. */
    static void keepCopies() {
        holders().forEach(holder -> ask(holder, HibernateSessions::keepCopies, false));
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
        return ifUnreadable;
    }

    /** Returns whether the session kept none before. */
    private boolean keepCopies(Object session) {
        Object held = get(context, session);
        if (!(boolean) get(readOnly, held) || holdsRows(session)) {
            return false;
        }
        Object listeners = Array.newInstance(listenerType, 1);
        Array.set(listeners, 0, HibernateCommits.listener(listenerType, event -> {
            // Each query reports a partial flush, which does nothing in the manual mode.
            if (event.equals("flushStart")
                    || (event.equals("partialFlushStart")
                            && !get(flushMode, session).toString().equals("MANUAL"))) {
                dropCopies(session);
            }
        }));
        ReflectionUtils.invokeMethod(listen, session, listeners);
        ReflectionUtils.invokeMethod(setAllReadOnly, held, false);
        return true;
    }

    /** Makes the rows as read-only as Spring wanted them, so that a flush writes none. */
    private void dropCopies(Object session) {
        Object held = get(context, session);
        rows(session)
                .filter(row -> get(status, row.getValue()).toString().equals("MANAGED"))
                .forEach(row -> ReflectionUtils.invokeMethod(setReadOnly, held, row.getKey(), true));
    }

    private Stream<Map.Entry<?, ?>> rows(Object session) {
        return Arrays.stream((Map.Entry<?, ?>[]) get(rows, get(context, session)));
    }

    private boolean holdsRows(Object session) {
        return (int) get(rowCount, get(context, session)) > 0;
    }

    private boolean compare(Object session) {
        Object held = get(context, session);
        int count = (int) get(rowCount, held);
        if (count > ComparisonBudget.ROWS_PER_MISS) {
            budget(session).spend(count);
        }
        try {
            return rows(session).anyMatch(row -> isReadOnly(row) || isUnsaved(row.getKey(), row.getValue(), session))
                    || (ReflectionUtils.invokeMethod(collections, held) instanceof Map<?, ?> all
                            && all.entrySet().stream()
                                    .anyMatch(each -> (boolean) get(collectionChanged, each.getKey())));
        } catch (RuntimeException cannotCompare) {
            // As with a reference to a row that was never saved.
            return true;
        }
    }

    private boolean canAfford(Object session, int key) {
        int count = (int) get(rowCount, get(context, session));
        return count <= ComparisonBudget.ROWS_PER_MISS || budget(session).onMiss(key, count);
    }

    private static ComparisonBudget budget(Object session) {
        return requireNonNull(BUDGETS.get(session, _ -> new ComparisonBudget()));
    }

    /** Nobody changes the rows of an immutable type. */
    private boolean isReadOnly(Map.Entry<?, ?> row) {
        boolean found = get(status, row.getValue()).toString().equals("READ_ONLY")
                && (boolean) get(mutable, get(persister, row.getValue()));
        if (found && !READ_ONLY_LOGGED.getAndSet(true)) {
            LoggerFactory.getLogger(HibernateSessions.class)
                    .warn(
                            "A value is not cached, because its session holds a read-only {}, whose changes Hibernate"
                                    + " does not show. Load it without the read-only hint. This is logged once",
                            row.getKey().getClass().getName());
        }
        return found;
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
