package dev.hearsay.cache.spring;

import dev.hearsay.cache.ClusterCaches;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ClassUtils;

/** Waits for {@link ClusterCaches#confirm}. It never throws, because the source has already changed. Thread-safe. */
final class ConfirmationWait implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ConfirmationWait.class);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Lets the requests time out first, because their failure names the members. */
    private static final Duration MARGIN = Duration.ofMillis(100);

    private static final ThreadLocal<Boolean> ON_EVENT_LOOP = ThreadLocal.withInitial(ConfirmationWait::isEventLoop);

    private final ClusterCaches caches;
    private final Duration timeout;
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
        try {
            CompletableFuture<Void> confirmed = caches.confirm(timeout);
            if (!confirmed.isDone() && ON_EVENT_LOOP.get()) {
                onFailure("an event loop must not wait. Evict with an annotation on a method that returns a reactive"
                        + " type, or add Mono.fromFuture(() -> cacheManager.caches().confirm())");
            } else {
                confirmed.get(timeout.plus(MARGIN).toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            onFailure("the thread was interrupted");
        } catch (TimeoutException | ExecutionException | RuntimeException e) {
            onFailure(e);
        }
    }

    /** Like {@link #run}, without blocking. The future never fails. */
    CompletableFuture<Void> later() {
        return CompletableFuture.completedFuture(timeout)
                .thenCompose(caches::confirm)
                .orTimeout(timeout.plus(MARGIN).toNanos(), TimeUnit.NANOSECONDS)
                .exceptionally(failure -> {
                    onFailure(failure);
                    return null;
                });
    }

    private void onFailure(Throwable failure) {
        onFailure(
                failure instanceof TimeoutException
                        ? "no reply within " + timeout.toMillis() + " ms"
                        : String.valueOf(NestedExceptionUtils.getMostSpecificCause(failure)
                                .getMessage()));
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

    /**
     * Reactor and RxJava mark their threads that must not block. Those of Netty and Kotlin show it at the bottom of their stacks. Netty's
     * other classes say nothing: its factory also makes threads that may block, such as those of Hearsay's listeners.
     */
    private static boolean isEventLoop() {
        return Arrays.stream(ClassUtils.getAllInterfaces(Thread.currentThread()))
                        .anyMatch(marker -> marker.getSimpleName().startsWith("NonBlocking"))
                || StackWalker.getInstance()
                        .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                                .anyMatch(type -> type.contains("io.netty.util.concurrent.SingleThreadEventExecutor")
                                        || type.startsWith("kotlinx.coroutines.scheduling.")));
    }
}
