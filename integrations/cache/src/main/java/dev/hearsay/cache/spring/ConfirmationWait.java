package dev.hearsay.cache.spring;

import dev.hearsay.cache.ClusterCaches;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;

/** Waits for {@link ClusterCaches#confirm}. It never throws, because the source has already changed. Thread-safe. */
final class ConfirmationWait implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ConfirmationWait.class);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Lets the requests time out first, because their failure names the members. */
    private static final Duration MARGIN = Duration.ofMillis(100);

    /** Spring calls a cache in the same way for all methods, and on any thread. Only the stack shows a reactive caller. */
    private static final List<String> REACTIVE_PACKAGES =
            List.of("reactor.core.", "io.netty.", "io.reactivex.", "io.smallrye.mutiny.", "kotlinx.coroutines.");

    private final ClusterCaches caches;
    private final Duration timeout;
    private final AtomicBoolean reactiveCallerLogged = new AtomicBoolean();
    private long failures;
    private long loggedNanos;

    ConfirmationWait(ClusterCaches caches, Duration timeout) {
        this.caches = caches;
        this.timeout = timeout;
    }

    static void checkTimeout(Duration timeout) {
        if (timeout.compareTo(Duration.ofMillis(1)) < 0 || timeout.compareTo(Duration.ofMinutes(1)) > 0) {
            throw new IllegalArgumentException("confirmTimeout is " + timeout + ": must be 1ms to 1m");
        }
    }

    @Override
    public void run() {
        if (hasReactiveCaller()) {
            if (!reactiveCallerLogged.getAndSet(true)) {
                LOG.warn("Evictions in reactive code do not wait for other instances, despite hearsay.cache.confirm."
                        + " To wait without blocking, add Mono.fromFuture(() -> cacheManager.caches().confirm())");
            }
            return;
        }
        try {
            caches.confirm(timeout).get(timeout.plus(MARGIN).toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            onFailure("the thread was interrupted");
        } catch (TimeoutException e) {
            onFailure("no reply within " + timeout.toMillis() + " ms");
        } catch (ExecutionException | RuntimeException e) {
            onFailure(
                    String.valueOf(NestedExceptionUtils.getMostSpecificCause(e).getMessage()));
        }
    }

    synchronized long failures() {
        return failures;
    }

    private synchronized void onFailure(String reason) {
        long now = System.nanoTime();
        if (failures++ == 0 || now - loggedNanos >= LOG_INTERVAL_NANOS) {
            loggedNanos = now;
            LOG.warn(
                    "An eviction is unconfirmed ({} so far), so old values may be read for up to max-staleness: {}",
                    failures,
                    reason);
        }
    }

    private static boolean hasReactiveCaller() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(
                        frame -> REACTIVE_PACKAGES.stream().anyMatch(frame.getClassName()::startsWith)));
    }
}
