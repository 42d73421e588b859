package dev.hearsay.node.callback;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * What the futures of all drivers have in common: each waits in its own way, and a wait that ends early may cancel it.
 *
 * <p>A future whose result somebody must close is also cancelled through the futures that are chained to it. Their functions
 * never run once they have timed out, so nobody would close that result.
 */
public abstract class AwaitedFuture<T> extends CompletableFuture<T> {
    /** Set if somebody must close the result. It does so for a result that has reached no chained function. */
    private volatile @Nullable Runnable discard;

    /** Such a future, if this one is chained to it. */
    private volatile @Nullable AwaitedFuture<?> source;

    /**
     * Cancels this future when a {@code get} on it or on a chained future times out or is interrupted, or a chained future is
     * completed first. A {@link #copy} is exempt.
     *
     * @param discard closes a result that was ready, but still waited for the application's executor. Any thread
     */
    public final void cancelWhenAbandoned(Runnable discard) {
        this.discard = discard;
    }

    /** Makes a future for a chained function. One that is a plain future is replaced if a result must be closed. */
    protected <U> CompletableFuture<U> newChained() {
        return new CompletableFuture<>();
    }

    @Override
    public final <U> CompletableFuture<U> newIncompleteFuture() {
        CompletableFuture<U> made = newChained();
        AwaitedFuture<?> closable = discard != null ? this : source;
        if (closable == null) {
            return made;
        }
        AwaitedFuture<U> next = made instanceof AwaitedFuture<U> awaited ? awaited : Chained.make();
        var _ = next.whenComplete((value, failure) -> next.abandonSource());
        next.source = closable;
        return next;
    }

    @Override
    public final CompletableFuture<T> copy() {
        CompletableFuture<T> copy = super.copy();
        if (copy instanceof AwaitedFuture<T> exempt) {
            exempt.source = null;
        }
        return copy;
    }

    private void abandonSource() {
        AwaitedFuture<?> closable = source;
        if (closable != null) {
            closable.abandon();
        }
    }

    /** Has no effect once the chained functions have the result. */
    private void abandon() {
        if (!cancel(false) && super.cancel(false)) {
            requireNonNull(discard).run();
        }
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
        abandonSource();
        return discard == null || cancel(false);
    }

    private T result(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        return super.get(timeout, unit);
    }

    /** Waits as a plain future does. */
    private static final class Chained<T> extends AwaitedFuture<T> {
        static <T> AwaitedFuture<T> make() {
            return new Chained<>();
        }

        @Override
        protected T await() throws InterruptedException, ExecutionException {
            return result();
        }

        @Override
        protected T await(long timeout, TimeUnit unit)
                throws InterruptedException, ExecutionException, TimeoutException {
            return super.result(timeout, unit);
        }
    }
}
