package dev.hearsay.cache.spring;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.hearsay.cache.Moment;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.cache.interceptor.AbstractCacheInvoker;

/**
 * When the application's own look-ups have missed, through whichever handle. A value that the application puts afterwards
 * may be a change, so it evicts elsewhere. It may also be a load, so it is stored only if nobody has written its key
 * since the miss. Nothing ties a put to its miss, so the first one counts: of its thread, or else of any. Thread-safe.
 */
final class OwnMisses {
    /** A thread forgets its older misses. */
    private static final int MAX_PER_THREAD = 1000;

    private static final int MAX_SHARED = 10_000;

    /** How long a miss beyond that counts for all keys of its cache. Without an end, no key that was ever written could be put. */
    private static final long FORGOTTEN_NANOS = SECONDS.toNanos(60);

    /** Leaves room for decorators of the cache. */
    private static final int MAX_FRAMES = 16;

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private record Id(String cache, Object key) {}

    /** @param thread -1 if several threads have missed */
    private record Miss(Moment moment, long nanos, long thread) {
        Miss and(Miss later) {
            return thread == later.thread ? this : new Miss(moment, nanos, -1);
        }
    }

    /** The misses of all threads, oldest first. Guarded by this, like the next field. */
    private final Map<Id, Miss> shared = new LinkedHashMap<>();

    /** By cache, the first miss of each second among those that had no room. */
    private final Map<String, Deque<Miss>> forgotten = new HashMap<>();

    private final ThreadLocal<Map<Id, Moment>> misses = ThreadLocal.withInitial(LinkedHashMap::new);
    private final AtomicBoolean logged = new AtomicBoolean();

    /** Returns whether an annotation makes the present call of a cache. Spring calls a cache as the application does, so only the stack tells. */
    static boolean isCallOfAnnotation() {
        return STACK.walk(frames -> frames.limit(MAX_FRAMES)
                .map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> type.getPackageName().equals(AbstractCacheInvoker.class.getPackageName()))
                .findFirst()
                .filter(AbstractCacheInvoker.class::equals)
                .isPresent());
    }

    void add(String cache, Object key, Moment missed) {
        Id id = new Id(cache, key);
        Map<Id, Moment> own = misses.get();
        own.putIfAbsent(id, missed);
        if (own.size() > MAX_PER_THREAD) {
            own.remove(own.keySet().iterator().next());
        }
        share(id, new Miss(missed, System.nanoTime(), Thread.currentThread().threadId()));
    }

    private synchronized void share(Id id, Miss miss) {
        shared.merge(id, miss, Miss::and);
        if (shared.size() > MAX_SHARED) {
            Id first = shared.keySet().iterator().next();
            Miss oldest = requireNonNull(shared.remove(first));
            Deque<Miss> others = forgotten(first.cache);
            if (others.isEmpty() || oldest.nanos - others.getLast().nanos >= SECONDS.toNanos(1)) {
                others.add(oldest);
            }
        }
    }

    private Deque<Miss> forgotten(String cache) {
        Deque<Miss> recent = forgotten.computeIfAbsent(cache, same -> new ArrayDeque<>(1));
        while (!recent.isEmpty() && System.nanoTime() - recent.getFirst().nanos > FORGOTTEN_NANOS) {
            recent.removeFirst();
        }
        return recent;
    }

    /** Returns and forgets when this thread has first missed the key; null if it has not. */
    @Nullable Moment takeOwn(String cache, Object key) {
        Id id = new Id(cache, key);
        Moment own = misses.get().remove(id);
        if (own != null) {
            long thread = Thread.currentThread().threadId();
            synchronized (this) {
                shared.computeIfPresent(id, (same, miss) -> miss.thread == thread ? null : miss);
            }
        }
        return own;
    }

    /** For a put whose thread has not missed the key. Returns and forgets the first miss that may have led to it, or null. */
    synchronized @Nullable Moment takeAny(String cache, Object key) {
        Miss known = shared.remove(new Id(cache, key));
        Miss miss = known == null ? forgotten(cache).peekFirst() : known;
        return miss == null ? null : miss.moment;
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
