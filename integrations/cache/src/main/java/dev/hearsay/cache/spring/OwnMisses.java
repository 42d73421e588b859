package dev.hearsay.cache.spring;

import dev.hearsay.cache.Moment;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.cache.interceptor.AbstractCacheInvoker;

/**
 * When each thread's own look-ups have missed, through whichever handle. A value that the application puts afterwards
 * may be a change, so it evicts elsewhere. It may also be a load, so it is stored only if nobody has written its key
 * since the miss. Thread-safe.
 */
final class OwnMisses {
    /** A thread forgets its older misses. */
    private static final int MAX_PER_THREAD = 1000;

    /** Leaves room for decorators of the cache. */
    private static final int MAX_FRAMES = 16;

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private record Id(String cache, Object key) {}

    private final ThreadLocal<Map<Id, Moment>> misses = ThreadLocal.withInitial(LinkedHashMap::new);
    private final AtomicBoolean logged = new AtomicBoolean();

    /** Returns whether an annotation makes the present look-up. Spring calls a cache as the application does, so only the stack tells. */
    static boolean isLookUpOfAnnotation() {
        return STACK.walk(frames -> frames.limit(MAX_FRAMES)
                .map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> type.getPackageName().equals(AbstractCacheInvoker.class.getPackageName()))
                .findFirst()
                .filter(AbstractCacheInvoker.class::equals)
                .isPresent());
    }

    void add(String cache, Object key, Moment missed) {
        Map<Id, Moment> own = misses.get();
        own.put(new Id(cache, key), missed);
        if (own.size() > MAX_PER_THREAD) {
            own.remove(own.keySet().iterator().next());
        }
    }

    /** Returns and forgets when this thread has last missed the key; null if it has not. */
    @Nullable Moment take(String cache, Object key) {
        return misses.get().remove(new Id(cache, key));
    }

    void onPutAfterMiss(String cache) {
        if (!logged.getAndSet(true)) {
            LoggerFactory.getLogger(OwnMisses.class)
                    .warn(
                            "The application fills the cache {} with get and put. Each put evicts its key at the other"
                                    + " instances, which costs hits. Fill with get(key, loader) instead. This is logged once",
                            cache);
        }
    }
}
