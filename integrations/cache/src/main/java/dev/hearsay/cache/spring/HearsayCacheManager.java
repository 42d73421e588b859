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
import org.springframework.util.ReflectionUtils;

/**
 * Spring's {@link CacheManager} over {@link ClusterCaches}. It creates caches on first use and caches nulls. Thread-safe.
 *
 * <p>{@code evict}, {@code clear} and {@code put} reach all instances. In a transaction they evict at once, and again
 * at its end. Spring also calls {@code put} to fill the cache
 * after a miss, which must stay local. So {@link #getCache} returns a new handle each time, as Spring asks for one per
 * annotation and invocation. If a handle's first look-up misses and its next call puts that key, this is a fill. Code
 * that keeps a handle should load with {@link Cache#get(Object, java.util.concurrent.Callable)}.
 */
public final class HearsayCacheManager
        implements CacheManager, AutoCloseable, BeanFactoryAware, SmartInitializingSingleton {
    private final ClusterCaches caches;
    private final @Nullable ConfirmationWait confirmation;
    private final Set<String> used = ConcurrentHashMap.newKeySet();
    private final List<Consumer<String>> watchers = new CopyOnWriteArrayList<>();
    private @Nullable BeanFactory beans;
    private volatile boolean followsCalls;

    private HearsayCacheManager(ClusterCaches caches, @Nullable ConfirmationWait confirmation) {
        this.caches = caches;
        this.confirmation = confirmation;
    }

    /** Admits Spring's {@link SimpleKey} as a key and {@linkplain ClusterCaches.Builder#start starts} the caches. */
    public static HearsayCacheManager start(ClusterCaches.Builder builder) {
        return new HearsayCacheManager(startCaches(builder), null);
    }

    /**
     * Like {@link #start}, but each write waits until the live instances have {@linkplain ClusterCaches#confirm confirmed}
     * it. A transaction waits once, after its commit, and reactive code never waits. A missing confirmation is logged,
     * and does not fail the write.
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
        followsCalls = beans.containsBean(CachedCall.ADVISOR);
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (beans != null) {
            Transactions.followManagers(beans, caches);
        }
    }

    @Override
    public Cache getCache(String name) {
        Cache handle = CacheHandle.open(name, caches, confirmation, followsCalls);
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
