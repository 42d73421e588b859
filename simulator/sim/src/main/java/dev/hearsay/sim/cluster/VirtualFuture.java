package dev.hearsay.sim.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future that completes in virtual time. It refuses to block, because that would never end. Internal. */
public final class VirtualFuture<T> extends CompletableFuture<T> {
    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new VirtualFuture<>();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        refuse(isDone());
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        refuse(isDone());
        return super.get(timeout, unit);
    }

    @Override
    public T join() {
        refuse(isDone());
        return super.join();
    }

    static void refuse(boolean done) {
        if (!done) {
            throw new IllegalStateException(
                    "not done yet, and waiting here would never end: virtual time passes only while "
                            + "the test advances it; use the fixture's await, or whenComplete");
        }
    }
}
