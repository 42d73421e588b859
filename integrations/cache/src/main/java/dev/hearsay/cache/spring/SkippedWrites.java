package dev.hearsay.cache.spring;

import static java.util.Objects.requireNonNull;

import dev.hearsay.cache.ClusterCache;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.KeyGenerator;

/**
 * Evicts for the {@code @CacheEvict} and {@code @CachePut} annotations of a method that has thrown. Spring skips them
 * even if the method's change commits. Thread-safe.
 *
 * <p>It extends Spring's aspect only to compute caches, conditions and keys in the same way.
 */
final class SkippedWrites extends CacheAspectSupport {
    private static final Pattern RESULT = Pattern.compile("#result\\b");

    private final Advisor caching;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    SkippedWrites(Advisor caching, BeanFactory beans) {
        this.caching = caching;
        setBeanFactory(beans);
    }

    private CacheAspectSupport aspect() {
        return (CacheAspectSupport) caching.getAdvice();
    }

    @Override
    public KeyGenerator getKeyGenerator() {
        return aspect().getKeyGenerator();
    }

    @Override
    public @Nullable CacheResolver getCacheResolver() {
        return aspect().getCacheResolver();
    }

    /** Never throws, because the caller must get the method's own exception. */
    void evict(CachedCall call) {
        Object target = call.method().getThis();
        CacheOperationSource source =
                caching.getAdvice() instanceof CacheAspectSupport aspect ? aspect.getCacheOperationSource() : null;
        if (target == null || source == null) {
            return;
        }
        Method method = call.method().getMethod();
        Class<?> type = AopProxyUtils.ultimateTargetClass(target);
        Collection<CacheOperation> operations = source.getCacheOperations(method, type);
        for (CacheOperation operation : operations == null ? List.<CacheOperation>of() : operations) {
            if (operation instanceof CachePutOperation
                    || (operation instanceof CacheEvictOperation evict && !evict.isBeforeInvocation())) {
                try {
                    evict(call, getCacheOperationMetadata(operation, method, type), target);
                } catch (RuntimeException e) {
                    // Arguments that the method has refused can break an expression too.
                    LoggerFactory.getLogger(SkippedWrites.class).debug("Cannot evict for {}", call.name(), e);
                }
            }
        }
    }

    private void evict(CachedCall call, CacheOperationMetadata metadata, Object target) {
        List<Write> resolved = new ArrayList<>(1);
        List<CacheHandle> handles = call.handlesOpenedBy(
                () -> resolved.add(new Write(metadata, call.method().getArguments(), target)));
        Write write = resolved.get(0);
        if (handles.isEmpty() || !write.mayApply()) {
            return;
        }
        Object key = write.key();
        for (CacheHandle handle : handles) {
            if (key == null) {
                clear(call, handle);
            } else {
                handle.evictSkipped(cache -> cache.invalidate(key), call.outcome(), (ended, name) -> true);
            }
        }
    }

    /** A clear is costly, so another method's commit does not count: refused calls often have one, as for an audit. */
    private void clear(CachedCall call, CacheHandle handle) {
        String method = call.name();
        handle.evictSkipped(
                cache -> clear(cache, handle.getName(), method),
                call.outcome() == Outcome.UNKNOWN ? Outcome.UNKNOWN : call.ownOutcome(),
                (ended, name) -> ended == Outcome.UNKNOWN || name.equals(method));
    }

    private void clear(ClusterCache<Object, Object> cache, String name, String method) {
        cache.invalidateAll();
        if (reported.add(method + " " + name)) {
            LoggerFactory.getLogger(SkippedWrites.class)
                    .warn(
                            "Cleared the cache {} on all instances: {} has thrown, its transaction may have committed,"
                                    + " and its annotation has allEntries or a key from the result. Set rollbackFor if"
                                    + " it often ends that way. This is logged once",
                            name,
                            method);
        }
    }

    /** An annotation of one call, which has no result. */
    private final class Write extends CacheOperationContext {
        Write(CacheOperationMetadata metadata, @Nullable Object[] arguments, Object target) {
            super(metadata, arguments, target);
        }

        boolean mayApply() {
            return needsResult(getOperation().getCondition()) || isConditionPassing(null);
        }

        /** Returns null if the write may concern any key. */
        @Nullable Object key() {
            CacheOperation operation = getOperation();
            boolean all = operation instanceof CacheEvictOperation evict && evict.isCacheWide();
            return all || needsResult(operation.getKey()) ? null : requireNonNull(generateKey(null), "key is null");
        }

        private static boolean needsResult(String expression) {
            return RESULT.matcher(expression).find();
        }
    }
}
