package dev.hearsay.sim.cluster;

import dev.hearsay.node.callback.AwaitedFuture;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A future that completes in virtual time. Waiting for the future lets that time pass. Internal. */
public final class VirtualFuture<T> extends AwaitedFuture<T> {
    private final @Nullable Waits waits;
    private final BooleanSupplier canComplete;

    /** Makes a future of a fixture that cannot wait. Such a future refuses to block. */
    public VirtualFuture() {
        this(null, () -> true);
    }

    VirtualFuture(@Nullable Waits waits, BooleanSupplier canComplete) {
        this.waits = waits;
        this.canComplete = canComplete;
    }

    /** A dependent future can outlive this future's process, because {@code thenCompose} may continue in another. */
    @Override
    protected <U> CompletableFuture<U> newChained() {
        return new VirtualFuture<>(waits, () -> true);
    }

    @Override
    protected T await() throws InterruptedException, ExecutionException {
        if (!isDone()) {
            waits().untilDone(this, canComplete, /* interruptible= */ true);
            checkInterrupt();
        }
        return result();
    }

    @Override
    protected T await(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        if (!isDone()) {
            waits().atMost(this, unit.toNanos(timeout));
            checkInterrupt();
        }
        if (!isDone()) {
            throw new TimeoutException();
        }
        return result();
    }

    @Override
    public T join() {
        if (!isDone()) {
            waits().untilDone(this, canComplete, /* interruptible= */ false);
        }
        return super.join();
    }

    private void checkInterrupt() throws InterruptedException {
        if (!isDone() && Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private Waits waits() {
        if (waits == null) {
            throw new IllegalStateException(
                    "not done yet, and waiting here would never end: virtual time passes only while "
                            + "the test advances it; use the fixture's await, or whenComplete");
        }
        return waits;
    }
}
