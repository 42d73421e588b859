package dev.hearsay.node.callback;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents a deadlock on the application's executor. Say it has one thread, and a listener waits there for
 * {@code request(...).thenApply(f)}. Then {@code f} is queued behind that listener for ever.
 *
 * <p>So chained functions run on the application's executor, but move to a spare one if they are not started while a
 * callback is blocked. A callback that only computes does not count, so one thread still means one thing at a time. The
 * library's own pools need none of this, because they grow.
 */
public final class FallbackExecutor implements Executor {
    /** The pause between two looks. A callback that is blocked at both is assumed to wait for the queue. A guess. */
    static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final Logger log = LoggerFactory.getLogger(FallbackExecutor.class);

    private final String node;
    private final Executor wanted;
    private final Executor spare;

    /** Threads that are inside a callback. */
    private final Set<Thread> inside = ConcurrentHashMap.newKeySet();

    /** The submitted tasks in order. Those that have begun are removed at the next look. */
    private final Queue<Task> waiting = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean watching = new AtomicBoolean();

    private final AtomicBoolean told = new AtomicBoolean();

    /**
     * Makes an executor that prefers one of two.
     *
     * @param wanted the application's executor
     * @param spare takes over if that is stuck or shut down; the same one if there is no other
     */
    public FallbackExecutor(String node, Executor wanted, Executor spare) {
        this.node = node;
        this.wanted = wanted;
        this.spare = spare;
    }

    /** Wraps the application's executor for listeners, to see when they block. They never move to the spare one. */
    @SuppressWarnings("ReferenceEquality")
    public Executor listeners(Executor executor) {
        return wanted == spare ? executor : new Watched(executor, this);
    }

    /** Returns whether an executor, or the one behind {@link #listeners}, is known to reject tasks for good. */
    static boolean isShutdown(Executor executor) {
        Executor given = executor instanceof Watched watched ? watched.given() : executor;
        return given instanceof ExecutorService service && service.isShutdown();
    }

    private record Watched(Executor given, FallbackExecutor by) implements Executor {
        @Override
        public void execute(Runnable task) {
            given.execute(() -> by.enter(task));
        }
    }

    private void enter(Runnable task) {
        boolean first = inside.add(Thread.currentThread());
        try {
            task.run();
        } finally {
            if (first) {
                inside.remove(Thread.currentThread());
            }
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void execute(Runnable action) {
        if (wanted == spare) {
            wanted.execute(action);
            return;
        }
        Task task = new Task(action);
        try {
            wanted.execute(task);
        } catch (RejectedExecutionException e) {
            task.runElsewhere();
        }
        if (!task.begun()) {
            waiting.add(task);
            if (watching.compareAndSet(false, true)) {
                beginToWatch();
            }
        }
    }

    /** Like {@link #execute}, for a task that nobody waits for: see {@link BatchingExecutor#executeForNews}. */
    @SuppressWarnings("ReferenceEquality")
    void executeForNews(Runnable action) {
        if (wanted == spare && wanted instanceof BatchingExecutor batching) {
            batching.executeForNews(action);
        } else {
            execute(action);
        }
    }

    private void beginToWatch() {
        try {
            spare.execute(this::watch);
        } catch (RejectedExecutionException e) {
            watching.set(false); // The last node has stopped: nothing is left that a callback could wait for.
        }
    }

    /** Watches while tasks wait. It runs on the spare executor, because the node's loop may end first. */
    private void watch() {
        Task suspected = null;
        do {
            LockSupport.parkNanos(LOOK_NANOS);
            Task first = waiting.peek();
            while (first != null && first.begun()) {
                waiting.remove();
                first = waiting.peek();
            }
            boolean stuck = first != null && (somebodyWaits() || hasTerminated());
            if (stuck && first == suspected) {
                useSpare();
            }
            suspected = stuck ? first : null;
        } while (!waiting.isEmpty() || !mayEnd());
    }

    /** Returns whether the watching may end: not if a task has just come and nobody else watches. */
    private boolean mayEnd() {
        watching.set(false);
        return waiting.isEmpty() || !watching.compareAndSet(false, true);
    }

    /** After {@code shutdownNow}, the executor has dropped the tasks that were queued. */
    private boolean hasTerminated() {
        return wanted instanceof ExecutorService service && service.isTerminated();
    }

    private boolean somebodyWaits() {
        return inside.stream().anyMatch(thread -> thread.getState() != Thread.State.RUNNABLE);
    }

    private void useSpare() {
        // Virtual threads do not run out, and start late only while the processors are busy.
        if (!hasTerminated() && inside.stream().noneMatch(Thread::isVirtual) && told.compareAndSet(false, true)) {
            log.warn(
                    "member '{}': a callback waits, and the application's executor has no other thread for functions chained to futures. They run on another "
                            + "executor meanwhile. To avoid that, give the executor more threads, or use the default one",
                    node);
        }
        for (Task task = waiting.poll(); task != null; task = waiting.poll()) {
            task.runElsewhere();
        }
    }

    /** Runs once, on whichever executor starts it first. */
    private final class Task extends AtomicReference<@Nullable Runnable> implements Runnable {
        private static final long serialVersionUID = 1;

        Task(Runnable action) {
            super(action);
        }

        boolean begun() {
            return get() == null;
        }

        @Override
        public void run() {
            Runnable action = getAndSet(null);
            if (action != null) {
                enter(action);
            }
        }

        void runElsewhere() {
            Runnable action = getAndSet(null);
            if (action != null) {
                try {
                    spare.execute(action);
                } catch (RejectedExecutionException e) {
                    action.run(); // On one of its last threads.
                }
            }
        }
    }
}
