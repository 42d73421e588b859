package dev.hearsay.node.callback;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** What the futures of all drivers have in common: each waits in its own way, and a wait that ends early may cancel it. */
public abstract class AwaitedFuture<T> extends CompletableFuture<T> {
    private volatile boolean cancelsWhenAbandoned;

    /** Makes a {@code get} that times out or is interrupted cancel this future. For a result that somebody must close. */
    public final void cancelWhenAbandoned() {
        cancelsWhenAbandoned = true;
    }

    /** Does the work of {@link #get()}. */
    protected abstract T await() throws InterruptedException, ExecutionException;

    /** Does the work of {@link #get(long, TimeUnit)}. */
    protected abstract T await(long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException;

    /** Reads the result as a plain future does. */
    protected final T result() throws InterruptedException, ExecutionException {
        return super.get();
    }

    @Override
    public final T get() throws InterruptedException, ExecutionException {
        try {
            return await();
        } catch (InterruptedException e) {
            return afterInterrupt(e);
        }
    }

    @Override
    public final T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return await(timeout, unit);
        } catch (InterruptedException e) {
            return afterInterrupt(e);
        } catch (TimeoutException e) {
            if (mayAbandon()) {
                throw e;
            }
            return await();
        }
    }

    private T afterInterrupt(InterruptedException e) throws InterruptedException, ExecutionException {
        if (mayAbandon()) {
            throw e;
        }
        try {
            return await();
        } finally {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns false if the result has come too late to be cancelled, so that the caller must get it. */
    private boolean mayAbandon() {
        return !cancelsWhenAbandoned || cancel(false);
    }
}
