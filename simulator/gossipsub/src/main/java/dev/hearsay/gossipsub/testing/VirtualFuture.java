package dev.hearsay.gossipsub.testing;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future that completes in virtual time. It refuses to block, because that would never end. */
final class VirtualFuture<T> extends CompletableFuture<T> {
    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new VirtualFuture<>();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        requireDone();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        requireDone();
        return super.get(timeout, unit);
    }

    @Override
    public T join() {
        requireDone();
        return super.join();
    }

    private void requireDone() {
        if (!isDone()) {
            throw new IllegalStateException("waiting here would never end, because virtual time passes only while the "
                    + "test advances it; use SimulatedPeers.await, or whenComplete");
        }
    }
}
