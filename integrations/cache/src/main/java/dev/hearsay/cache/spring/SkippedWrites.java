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
import org.aopalliance.intercept.MethodInvocation;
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
 * Evicts for the {@code @CacheEvict} and {@code @CachePut} annotations of a method that has failed. Spring skips them
 * even if the method's change stays. Thread-safe.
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

    /** Returns whether the method has such an annotation, or one that evicts before the invocation. */
    boolean hasWrites(MethodInvocation method) {
        return operations(method).stream()
                .anyMatch(each -> each instanceof CachePutOperation || each instanceof CacheEvictOperation);
    }

    private Collection<CacheOperation> operations(MethodInvocation method) {
        Object target = method.getThis();
        CacheOperationSource source =
                caching.getAdvice() instanceof CacheAspectSupport aspect ? aspect.getCacheOperationSource() : null;
        Collection<CacheOperation> operations = target == null || source == null
                ? null
                : source.getCacheOperations(method.getMethod(), AopProxyUtils.ultimateTargetClass(target));
        return operations == null ? List.of() : operations;
    }

    /** Never throws, because the caller must get the method's own exception. */
    void evict(CachedCall call) {
        Object target = requireNonNull(call.method().getThis());
        Method method = call.method().getMethod();
        Class<?> type = AopProxyUtils.ultimateTargetClass(target);
        for (CacheOperation operation : operations(call.method())) {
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
                handle.evictSkipped(cache -> clear(cache, handle.getName(), call.name()), forClear(call, handle));
            } else {
                // A change may have been committed outside any transaction, and one key costs only one load.
                handle.evictSkipped(
                        cache -> cache.invalidate(key),
                        call.outcome() == Outcome.UNKNOWN ? Outcome.UNKNOWN : Outcome.COMMITTED);
            }
        }
    }

    /** A clear is costly, so a rollback spares it, even around another commit: refused calls often have one, as for an audit. */
    private static Outcome forClear(CachedCall call, CacheHandle handle) {
        if (call.outcome() == Outcome.UNKNOWN) {
            return Outcome.UNKNOWN;
        }
        if (handle.isInTransaction()) {
            // The end of the caller's transaction decides the rest.
            return call.ownOutcome();
        }
        return call.outcome() == Outcome.NONE ? Outcome.COMMITTED : call.outermostOutcome();
    }

    private void clear(ClusterCache<Object, Object> cache, String name, String method) {
        cache.invalidateAll();
        if (reported.add(method + " " + name)) {
            LoggerFactory.getLogger(SkippedWrites.class)
                    .warn(
                            "Cleared the cache {} on all instances: {} has failed, no rollback has undone its changes,"
                                    + " and its annotation has allEntries or a key from the result. If it often ends"
                                    + " that way, give it a transaction that rolls back. This is logged once",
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
