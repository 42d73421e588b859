package dev.hearsay.cache.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
 * call have ended. Confined to its thread, except for the end of a {@linkplain LateResults late result}.
 *
 * <p>By default, Spring's cache advice surrounds {@code @Transactional} on the same method, so that a hit opens no
 * transaction. The advice then finds no transaction when it writes, and does not write at all if the method, the
 * commit or one of its callbacks throws.
 */
final class CachedCall implements LateResults.Call {
    /** The name of the advisor's bean. */
    static final String ADVISOR = "hearsayCachedCalls";

    /** The annotations get their handles first. The method's body may ask for any number of further ones. */
    private static final int MAX_HANDLES = 64;

    private static final ThreadLocal<@Nullable CachedCall> CURRENT = new ThreadLocal<>();

    private final @Nullable CachedCall outer;
    private final List<CacheHandle> handles = new ArrayList<>(2);
    private final Object writer;
    private final MethodInvocation method;
    private final SkippedWrites skipped;

    /** Of all transactions within the call. */
    private Outcome outcome = Outcome.NONE;

    /** Of the transaction that {@code @Transactional} has begun for the method itself. */
    private Outcome ownOutcome = Outcome.NONE;

    /** Of those that no other one within the call encloses, and how many transactions enclose them. */
    private Outcome outermost = Outcome.NONE;

    private int outermostDepth = Integer.MAX_VALUE;

    /** The confirmation that a write has left to the end of the call. Guarded by this, like the next field. */
    private @Nullable ConfirmationWait owed;

    private boolean ended;
    private volatile boolean failedLater;
    private volatile boolean evictedBefore;

    /** The call for which this one only {@linkplain #handlesOpenedBy collects handles}. */
    private @Nullable CachedCall collected;

    private CachedCall(@Nullable CachedCall outer, MethodInvocation method, SkippedWrites skipped) {
        this.method = method;
        this.outer = outer;
        this.skipped = skipped;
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
        CachedCall call = new CachedCall(CURRENT.get(), method, skipped);
        Object result = null;
        boolean late = false;
        CURRENT.set(call);
        try {
            result = method.proceed();
            late = result != null && LateResults.include(result) && call.writes();
        } catch (Throwable e) {
            if (call.writes()) {
                skipped.evict(call);
            }
            throw e;
        } finally {
            CURRENT.set(call.outer);
            for (CacheHandle handle : call.handles) {
                handle.onCallEnded(late);
            }
            if (!late && LateResults.areDeclaredBy(method.getMethod())) {
                call.end().ifPresent(ConfirmationWait::run);
            }
        }
        return late && result != null ? call.follow(result) : result;
    }

    private boolean writes() {
        return !handles.isEmpty() && skipped.hasWrites(method);
    }

    void onEvictedBefore() {
        evictedBefore = true;
    }

    /** Repeats the early evictions before {@code @CachePut} stores the result, which they would remove afterwards. */
    void beforePut() {
        if (evictedBefore && OwnMisses.isCallOfAnnotation()) {
            handles.forEach(handle -> handle.repeatEarlyEviction(LateResults.areDeclaredBy(method.getMethod())));
        }
    }

    private Object follow(Object result) {
        // The result may fail on another thread, before the caller's transaction commits the change.
        handles.get(0).afterCallersCommit(() -> {
            if (failedLater) {
                skipped.evict(this);
            }
        });
        return LateResults.follow(result, this);
    }

    @Override
    public synchronized void onSubscribed() {
        ended = false;
    }

    @Override
    public CompletableFuture<Void> onEnded(boolean failed) {
        if (failed) {
            failedLater = true;
            skipped.evict(this);
        }
        handles.forEach(handle -> handle.repeatEarlyEviction(true));
        return end().map(ConfirmationWait::later).orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private synchronized Optional<ConfirmationWait> end() {
        ended = true;
        return Optional.ofNullable(owed);
    }

    /** Has the call's late result wait for the confirmation, so that no thread has to. Returns false if there is none. */
    boolean takesOver(ConfirmationWait confirmation) {
        if (collected != null) {
            return collected.takesOver(confirmation);
        }
        if (!LateResults.areDeclaredBy(method.getMethod()) || !writes()) {
            return false;
        }
        synchronized (this) {
            owed = confirmation;
            return !ended;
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

    Outcome outermostOutcome() {
        return outermost;
    }

    /** Returns the handles that the action opens, which a cache resolver may hide in decorators. */
    List<CacheHandle> handlesOpenedBy(Runnable action) {
        CachedCall before = CURRENT.get();
        CachedCall collector = new CachedCall(this, method, skipped);
        collector.collected = this;
        CURRENT.set(collector);
        try {
            action.run();
            return collector.handles;
        } finally {
            CURRENT.set(before);
        }
    }

    /** Adds a new handle to this thread's innermost call, and returns that call; null if there is none. */
    static @Nullable CachedCall add(CacheHandle handle) {
        CachedCall call = CURRENT.get();
        return call != null && call.handles.size() < MAX_HANDLES && call.handles.add(handle) ? call : null;
    }

    /** Returns what identifies this thread's outermost call, with all calls within it; null if there is none. */
    static @Nullable Object writer() {
        CachedCall call = CURRENT.get();
        return call == null ? null : call.writer;
    }

    /** Takes the end of a transaction of this thread that could write, inside so many others. */
    static void onTransactionEnded(Outcome outcome, String name, int depth) {
        for (CachedCall call = CURRENT.get(); call != null; call = call.outer) {
            call.outcome = call.outcome.and(outcome);
            if (name.equals(call.name())) {
                call.ownOutcome = call.ownOutcome.and(outcome);
            }
            if (depth <= call.outermostDepth) {
                call.outermost = depth < call.outermostDepth ? outcome : call.outermost.and(outcome);
                call.outermostDepth = depth;
            }
            call.handles.forEach(handle -> handle.onTransactionEnded(outcome));
        }
    }
}
