package dev.hearsay.cache.spring;

import static java.util.Objects.requireNonNull;

import dev.hearsay.cache.ClusterCaches;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

/**
 * Spring's {@link CacheManager} over {@link ClusterCaches}. It creates caches on first use and caches nulls. Thread-safe.
 *
 * <p>{@code evict}, {@code clear} and {@code put} reach all instances. In a transaction they evict at once, and again
 * at its end. Spring also calls {@code put} to fill the cache after a miss of {@code @Cacheable}, which must stay local.
 * So {@link #getCache} returns a new handle each time, as Spring asks for one per annotation and invocation. Your own
 * {@code put} is always a write, so fill with {@link Cache#get(Object, java.util.concurrent.Callable)}.
 */
public final class HearsayCacheManager
        implements CacheManager, AutoCloseable, BeanFactoryAware, SmartInitializingSingleton {
    private final ClusterCaches caches;
    private final @Nullable ConfirmationWait confirmation;
    private final OwnMisses ownMisses = new OwnMisses();
    private final Set<String> used = ConcurrentHashMap.newKeySet();
    private final List<Consumer<String>> watchers = new CopyOnWriteArrayList<>();
    private @Nullable BeanFactory beans;
    private volatile boolean allowsUncheckedJpa;

    private HearsayCacheManager(ClusterCaches caches, @Nullable ConfirmationWait confirmation) {
        this.caches = caches;
        this.confirmation = confirmation;
    }

    /** Like {@link #startConfirming}, with a timeout of one second. */
    public static HearsayCacheManager start(ClusterCaches.Builder builder) {
        return startConfirming(builder, Duration.ofSeconds(1));
    }

    /** Like {@link #start}, but no write waits. Other instances may then return the old value just after a write. */
    public static HearsayCacheManager startUnconfirmed(ClusterCaches.Builder builder) {
        return new HearsayCacheManager(startCaches(builder), null);
    }

    /**
     * Admits Spring's {@link SimpleKey} as a key and {@linkplain ClusterCaches.Builder#start starts} the caches. Each
     * write waits until the live instances have {@linkplain ClusterCaches#confirm confirmed} it. A transaction waits
     * once, after its commit. A method's future or reactive result ends after the confirmation, and an event loop never
     * waits. A missing confirmation is logged, and does not fail the write.
     *
     * @param confirmTimeout 1 ms to 1 min
     * @throws IllegalArgumentException if the timeout is out of range
     */
    public static HearsayCacheManager startConfirming(ClusterCaches.Builder builder, Duration confirmTimeout) {
        ConfirmationWait.checkTimeout(requireNonNull(confirmTimeout, "confirmTimeout is null"));
        ClusterCaches caches = startCaches(builder);
        return new HearsayCacheManager(caches, new ConfirmationWait(caches, confirmTimeout));
    }

    private static ClusterCaches startCaches(ClusterCaches.Builder builder) {
        // SimpleKey has no accessor, and its hash code and text can differ between JVMs.
        Field params = requireNonNull(
                ReflectionUtils.findField(SimpleKey.class, "params"), "this version of Spring has no SimpleKey.params");
        ReflectionUtils.makeAccessible(params);
        return builder.keyType(SimpleKey.class, key -> requireNonNull(ReflectionUtils.getField(params, key)))
                .start();
    }

    /** Returns the underlying caches. */
    public ClusterCaches caches() {
        return caches;
    }

    @Nullable ConfirmationWait confirmation() {
        return confirmation;
    }

    OwnMisses ownMisses() {
        return ownMisses;
    }

    boolean allowsUncheckedJpa() {
        return allowsUncheckedJpa;
    }

    long unconfirmedWrites() {
        return confirmation == null ? 0 : confirmation.failures();
    }

    /** Passes the name of each cache, present or future, at least once. */
    void forEachCache(Consumer<String> action) {
        watchers.add(action);
        caches.names().forEach(action);
    }

    @Override
    public void setBeanFactory(BeanFactory beans) {
        this.beans = beans;
        beans.getBeanProvider(Environment.class)
                .ifUnique(found -> allowsUncheckedJpa = found.getProperty(JpaProviders.SETTING, Boolean.class, false));
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (beans != null) {
            if (!allowsUncheckedJpa) {
                JpaProviders.check(beans);
            }
            Transactions.followManagers(beans, caches);
        }
    }

    @Override
    public Cache getCache(String name) {
        Cache handle = CacheHandle.open(name, this);
        if (!used.contains(name) && used.add(name)) {
            watchers.forEach(watcher -> watcher.accept(name));
        }
        return handle;
    }

    @Override
    public Collection<String> getCacheNames() {
        return caches.names();
    }

    @Override
    public void close() {
        caches.close();
    }
}
