package dev.hearsay.spring.join;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Waits on a thread that may be starting or closing a context. If that thread waits without a time limit when SIGTERM
 * arrives, Spring considers it stuck and destroys no bean, so the node would end without leaving.
 */
public final class Waiting {
    private Waiting() {}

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
