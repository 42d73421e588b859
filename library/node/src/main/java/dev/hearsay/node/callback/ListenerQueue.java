package dev.hearsay.node.callback;

import dev.hearsay.api.Cluster.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Brings events to one listener: one at a time, in order, on the executor.
 *
 * <p>An {@link EventBuffer} bounds the waiting events, and the listener hears how many it lost. The task gives its
 * thread back after {@value #BATCH} events, so that many listeners share few threads fairly.
 *
 * <p>If the executor rejects the task, the events stay and the task is offered again. They are dropped only if the
 * executor is shut down.
 */
public final class ListenerQueue<E> implements Subscription, Runnable {

    /** A guess at how many events make handing a thread over worthwhile. */
    private static final int BATCH = 64;

    private static final int BURST = 4 * BATCH;

    private final Consumer<? super E> listener;
    private final LongConsumer onGap;
    private final Callbacks callbacks;
    private final AtomicLong dropped;
    private final Runnable onClose;
    private final RunningWork.Task task;
    private volatile boolean awaitedUntilIdle;

    /** Guarded by itself, like the fields below. */
    private final EventBuffer<E> pending;

    /** Events that were displaced since the last gap was reported. */
    private long unreported;

    /** Events to deliver before the next report. A listener that reloads at each gap must still get through its queue. */
    private int untilReport;

    private boolean scheduled;
    private boolean closed;

    /** An event whose sender waits for the listener. */
    public interface Awaited {
        /** The executor is shut down, so the listener will never get the event. Any thread. */
        void onDropped();
    }

    /** Makes a queue that keeps only the latest {@code maxEvents}, and drops older ones without telling the listener. */
    public ListenerQueue(Consumer<? super E> listener, int maxEvents, Callbacks callbacks, Runnable onClose) {
        this(listener, gap -> {}, new DropOldest<>(event -> 1, () -> maxEvents), callbacks, new AtomicLong(), onClose);
    }

    /** Makes a queue that tells {@code onGap} how many events the buffer has displaced, at the latest after the last event, and adds them to {@code dropped}. */
    public ListenerQueue(
            Consumer<? super E> listener,
            LongConsumer onGap,
            EventBuffer<E> pending,
            Callbacks callbacks,
            AtomicLong dropped,
            Runnable onClose) {
        this.listener = listener;
        this.onGap = onGap;
        this.pending = pending;
        this.callbacks = callbacks;
        this.dropped = dropped;
        this.onClose = onClose;
        this.task = callbacks.work().ofQueue(this::awaited);
    }

    /** Makes a leave wait for later events too, for a listener that wakes itself until its own backlog is empty. */
    public void awaitUntilIdle() {
        awaitedUntilIdle = true;
    }

    private int awaited() {
        synchronized (pending) {
            return awaitedUntilIdle ? Integer.MAX_VALUE : pending.awaited();
        }
    }

    /** Adds an event; never blocks. */
    public void offer(E event) {
        if (add(List.of(event))) {
            schedule(callbacks.executor());
        }
    }

    /** Adds the news of one turn; never blocks. A busy node may hand it on {@linkplain BatchingExecutor#executeForNews a little later}. */
    public void offerNews(List<? extends E> events) {
        Executor executor = callbacks.executor();
        // In pieces, so that the listener can take some while the rest is added.
        for (int from = 0; from < events.size(); from += BATCH) {
            if (add(events.subList(from, Math.min(events.size(), from + BATCH)))) {
                schedule(executor instanceof BatchingExecutor batching ? batching::executeForNews : executor);
            }
        }
    }

    /** Returns whether the caller must schedule the task. */
    private boolean add(List<? extends E> events) {
        synchronized (pending) {
            if (closed) {
                return false;
            }
            int before = pending.size();
            for (int i = 0; i < events.size(); i++) {
                int displaced = pending.add(events.get(i));
                if (displaced > 0) {
                    unreported += displaced;
                    dropped.addAndGet(displaced);
                }
            }
            // One long turn of the loop must not fill the queue before the listener has begun.
            if (before < BURST
                    && pending.size() >= BURST
                    && callbacks.executor() instanceof BatchingExecutor batching) {
                batching.flush();
            }
            boolean idle = !scheduled;
            scheduled = true;
            if (idle) {
                task.open();
            }
            return idle;
        }
    }

    @Override
    public void run() {
        // A thread that cannot be given back goes on: a full or closing pool would not run the rest sooner.
        while (runBatch() && !submit(callbacks.executor())) {
            if (Thread.currentThread().isInterrupted()) {
                schedule(callbacks.executor());
                return;
            }
        }
    }

    /** Returns whether more may wait. */
    private boolean runBatch() {
        for (int i = 0; i < BATCH; i++) {
            E event;
            long gap;
            synchronized (pending) {
                event = pending.poll();
                if (event == null) {
                    // The next offer starts another task.
                    scheduled = false;
                    task.close();
                    return false;
                }
                task.enter();
                gap = takeGap();
            }
            try {
                listener.accept(event);
            } catch (RuntimeException | Error e) {
                callbacks.failures().failed(event, e);
            }
            if (gap > 0) {
                report(gap);
            }
        }
        task.exit();
        return true;
    }

    private long takeGap() {
        untilReport = Math.max(0, Math.min(untilReport - 1, pending.size()));
        long gap = untilReport == 0 ? unreported : 0;
        if (gap > 0) {
            unreported = 0;
            untilReport = pending.size();
        }
        return gap;
    }

    private void report(long gap) {
        synchronized (pending) {
            if (closed) {
                return;
            }
        }
        try {
            onGap.accept(gap);
        } catch (RuntimeException | Error e) {
            callbacks.failures().failed("a gap", e);
        }
    }

    @Override
    public void close() {
        synchronized (pending) {
            closed = true;
            drain();
        }
        onClose.run();
    }

    private List<E> drain() {
        List<E> events = new ArrayList<>();
        for (E event = pending.poll(); event != null; event = pending.poll()) {
            events.add(event);
        }
        return events;
    }

    private void schedule(Executor executor) {
        if (submit(executor)) {
            return;
        }
        if (FallbackExecutor.isShutdown(callbacks.executor())
                || !callbacks.rejections().retry(() -> schedule(callbacks.executor()))) {
            dropAll();
        }
    }

    private boolean submit(Executor executor) {
        try {
            executor.execute(this);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private void dropAll() {
        List<E> lost;
        synchronized (pending) {
            lost = drain();
            scheduled = false;
            task.close();
        }
        dropped.addAndGet(lost.size());
        callbacks.rejections().dropped(lost.size());
        for (E event : lost) {
            if (event instanceof Awaited awaited) {
                awaited.onDropped();
            }
        }
    }
}
