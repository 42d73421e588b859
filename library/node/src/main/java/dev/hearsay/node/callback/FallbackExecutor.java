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
 * Where the functions run that an application hangs on its futures: on the executor that it gave. If that has no thread for them, and one of its
 * threads waits inside a callback, it may well wait for just these; then they run on another executor. So no callback can wait for ever for
 * what comes behind it in the same queue.
 *
 * <p>An executor of an application cannot be given more threads; one of ours can, and grows by itself when its threads are blocked.
 *
 * <p>A thread that computes is left to itself: an application that gave one thread, so that nothing of it happens twice at a time, keeps that.
 */
public final class FallbackExecutor implements Executor {
    /** Whoever waits at two looks in a row is taken to wait for what is in the queue. */
    static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final Logger log = LoggerFactory.getLogger(FallbackExecutor.class);

    private final String node;
    private final Executor wanted;
    private final Executor spare;

    /** Threads that are inside a callback. */
    private final Set<Thread> inside = ConcurrentHashMap.newKeySet();

    /** In order; those that have begun are taken out at the next look. */
    private final Queue<Task> waiting = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean watching = new AtomicBoolean();

    private final AtomicBoolean told = new AtomicBoolean();

    /**
     * Hands over to one of two.
     *
     * @param wanted where the application wants it
     * @param spare where it goes if that cannot be, or is shut down; the same if there is nothing else
     */
    public FallbackExecutor(String node, Executor wanted, Executor spare) {
        this.node = node;
        this.wanted = wanted;
        this.spare = spare;
    }

    /** The application's executor, for its listeners: they run there or not at all. */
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

    /** The same for what nobody waits for: see {@link BatchingExecutor#executeForNews}. */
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

    /** Looks as long as something waits, on a thread of the other executor: the node's loop may end before. */
    private void watch() {
        Task suspected = null;
        do {
            LockSupport.parkNanos(LOOK_NANOS);
            Task first = waiting.peek();
            while (first != null && first.begun()) {
                waiting.remove();
                first = waiting.peek();
            }
            boolean stuck = first != null && somebodyWaits();
            if (stuck && first == suspected) {
                useSpare();
            }
            suspected = stuck ? first : null;
        } while (!waiting.isEmpty() || !mayEnd());
    }

    /** Unless something has come at the last moment, and nobody else has begun to watch. */
    private boolean mayEnd() {
        watching.set(false);
        return waiting.isEmpty() || !watching.compareAndSet(false, true);
    }

    private boolean somebodyWaits() {
        return inside.stream().anyMatch(thread -> thread.getState() != Thread.State.RUNNABLE);
    }

    private void useSpare() {
        if (told.compareAndSet(false, true)) {
            log.warn(
                    "node '{}': a callback waits, and the application's executor has no other thread for what futures lead to; it runs on another "
                            + "executor while that is so. An executor with more threads, or none given, avoids that",
                    node);
        }
        for (Task task = waiting.poll(); task != null; task = waiting.poll()) {
            task.runElsewhere();
        }
    }

    /** Runs once, wherever that is first. */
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
