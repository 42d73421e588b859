package dev.hearsay.spring.join;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Waits on a thread that may be starting or closing a context. If that thread waits without a time limit when SIGTERM
 * arrives, Spring considers it stuck and destroys no bean, so the node would end without leaving.
 */
public final class Waiting {
    private static final long POLL_NANOS = 20_000_000;

    private Waiting() {}

    /** Waits while the condition holds, but not beyond an interrupt or the beginning of the JVM's exit. */
    public static void during(BooleanSupplier condition) {
        while (condition.getAsBoolean() && !Thread.currentThread().isInterrupted() && !isJvmExiting()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static boolean isJvmExiting() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException exiting) {
            return true;
        }
    }

    /** Works like {@link CompletableFuture#join}, in the thread state {@code TIMED_WAITING}. */
    public static <T> T join(CompletableFuture<T> future) {
        try {
            return future.get(1, TimeUnit.DAYS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return future.join();
        } catch (ExecutionException | TimeoutException e) {
            return future.join();
        }
    }
}
