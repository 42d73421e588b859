package dev.hearsay.cache.spring;

import java.util.ArrayList;
import java.util.List;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.interceptor.BeanFactoryCacheOperationSourceAdvisor;
import org.springframework.util.ClassUtils;

/**
 * A running call of a method with a cache annotation. It tells the annotations' handles how the transactions within the
 * call have ended. Confined to its thread.
 *
 * <p>By default, Spring's cache advice surrounds {@code @Transactional} on the same method, so that a hit opens no
 * transaction. The advice then finds no transaction when it writes, and does not write at all if the method, the
 * commit or one of its callbacks throws.
 */
final class CachedCall {
    /** The name of the advisor's bean. */
    static final String ADVISOR = "hearsayCachedCalls";

    /** The annotations get their handles first. The method's body may ask for any number of further ones. */
    private static final int MAX_HANDLES = 64;

    private static final ThreadLocal<@Nullable CachedCall> CURRENT = new ThreadLocal<>();

    private final @Nullable CachedCall outer;
    private final List<CacheHandle> handles = new ArrayList<>(2);
    private final Object writer;
    private final MethodInvocation method;

    /** Of all transactions within the call. */
    private Outcome outcome = Outcome.NONE;

    /** Of the transaction that {@code @Transactional} has begun for the method itself. */
    private Outcome ownOutcome = Outcome.NONE;

    private CachedCall(@Nullable CachedCall outer, MethodInvocation method) {
        this.method = method;
        this.outer = outer;
        this.writer = outer == null ? new Object() : outer.writer;
    }

    /** Returns the advisor that surrounds Spring's own. */
    static Advisor around(BeanFactoryCacheOperationSourceAdvisor caching, BeanFactory beans) {
        SkippedWrites skipped = new SkippedWrites(caching, beans);
        DefaultPointcutAdvisor advisor = new DefaultPointcutAdvisor(
                caching.getPointcut(), (MethodInterceptor) method -> invoke(method, skipped));
        advisor.setOrder(Math.max(caching.getOrder(), Integer.MIN_VALUE + 1) - 1);
        return advisor;
    }

    private static @Nullable Object invoke(MethodInvocation method, SkippedWrites skipped) throws Throwable {
        CachedCall call = new CachedCall(CURRENT.get(), method);
        CURRENT.set(call);
        try {
            return method.proceed();
        } catch (Throwable e) {
            if (call.outcome.mayHaveCommitted() || call.handles.stream().anyMatch(CacheHandle::isInTransaction)) {
                skipped.evict(call);
            }
            throw e;
        } finally {
            CURRENT.set(call.outer);
            call.handles.forEach(CacheHandle::onCallEnded);
        }
    }

    MethodInvocation method() {
        return method;
    }

    /** Returns the class and the method, as {@code @Transactional} names its transaction. */
    String name() {
        Object target = method.getThis();
        return ClassUtils.getQualifiedMethodName(
                method.getMethod(), target == null ? null : AopUtils.getTargetClass(target));
    }

    Outcome outcome() {
        return outcome;
    }

    Outcome ownOutcome() {
        return ownOutcome;
    }

    /** Returns the handles that the action opens, which a cache resolver may hide in decorators. */
    List<CacheHandle> handlesOpenedBy(Runnable action) {
        CachedCall collector = new CachedCall(this, method);
        CURRENT.set(collector);
        try {
            action.run();
            return collector.handles;
        } finally {
            CURRENT.set(this);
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
    static void onTransactionEnded(Outcome outcome, String name) {
        for (CachedCall call = CURRENT.get(); call != null; call = call.outer) {
            call.outcome = call.outcome.and(outcome);
            if (name.equals(call.name())) {
                call.ownOutcome = call.ownOutcome.and(outcome);
            }
            call.handles.forEach(handle -> handle.onTransactionEnded(outcome));
        }
    }
}
