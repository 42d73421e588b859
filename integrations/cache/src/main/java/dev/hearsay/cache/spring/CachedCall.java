package dev.hearsay.cache.spring;

import java.util.ArrayList;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.cache.interceptor.BeanFactoryCacheOperationSourceAdvisor;

/**
 * A running call of a method with a cache annotation. It tells the annotations' handles how the transactions within the
 * call have ended. Confined to its thread.
 *
 * <p>By default, Spring's cache advice surrounds {@code @Transactional} on the same method, so that a hit opens no
 * transaction. The advice then finds no transaction when it writes, and does not write at all if the method, the
 * commit or one of its callbacks throws.
 */
final class CachedCall {
    /** The annotations get their handles first. The method's body may ask for any number of further ones. */
    private static final int MAX_HANDLES = 64;

    private static final ThreadLocal<@Nullable CachedCall> CURRENT = new ThreadLocal<>();

    private final @Nullable CachedCall outer;
    private final List<CacheHandle> handles = new ArrayList<>(2);
    private final Object writer;

    private CachedCall(@Nullable CachedCall outer) {
        this.outer = outer;
        this.writer = outer == null ? new Object() : outer.writer;
    }

    /** Returns the advisor that surrounds Spring's own. */
    static Advisor around(BeanFactoryCacheOperationSourceAdvisor caching) {
        DefaultPointcutAdvisor advisor =
                new DefaultPointcutAdvisor(caching.getPointcut(), (MethodInterceptor) CachedCall::invoke);
        advisor.setOrder(Math.max(caching.getOrder(), Integer.MIN_VALUE + 1) - 1);
        return advisor;
    }

    private static @Nullable Object invoke(MethodInvocation method) throws Throwable {
        CachedCall call = new CachedCall(CURRENT.get());
        CURRENT.set(call);
        boolean threw = true;
        try {
            Object result = method.proceed();
            threw = false;
            return result;
        } finally {
            CURRENT.set(call.outer);
            for (CacheHandle handle : call.handles) {
                handle.onCallEnded(threw);
            }
        }
    }

    /** Adds a new handle to this thread's innermost call. Returns false if there is none. */
    static boolean add(CacheHandle handle) {
        CachedCall call = CURRENT.get();
        return call != null && call.handles.size() < MAX_HANDLES && call.handles.add(handle);
    }

    /** Returns what identifies this thread's outermost call, with all calls within it; null if there is none. */
    static @Nullable Object writer() {
        CachedCall call = CURRENT.get();
        return call == null ? null : call.writer;
    }

    /** Takes the end of a transaction of this thread that could write. */
    static void onTransactionEnded(Outcome outcome) {
        for (CachedCall call = CURRENT.get(); call != null; call = call.outer) {
            call.handles.forEach(handle -> handle.onTransactionEnded(outcome));
        }
    }
}
