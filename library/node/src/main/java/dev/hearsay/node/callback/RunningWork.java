package dev.hearsay.node.callback;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The work that a node has accepted and not yet finished, so that a leave can wait for it. Thread-safe.
 *
 * <p>A busy listener is never idle, because events keep coming. So a leave waits for a {@link Snapshot}: the events that
 * were queued when it looked. And a handler may itself wait for the leave. Whether it does cannot be seen,
 * so the leave gives its caller only a moment.
 */
public final class RunningWork {
    /** The kinds of work, as a warning counts them. */
    public enum Kind {
        HANDLER,
        LISTENER,
        JOB,
        PUBLISHER,
        REQUEST,
        WRITE,
        SERVER
    }

    private final Set<Task> open = ConcurrentHashMap.newKeySet();
    private final Set<Task> abandoned = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    /** Notes that new calls and jobs are to be refused. */
    public void close() {
        closed = true;
    }

    /** Returns whether new calls and jobs are to be refused. */
    public boolean isClosed() {
        return closed;
    }

    /** Returns how many tasks the leave has interrupted at their deadline, or has stopped waiting for. */
    public int abandonedTasks() {
        return abandoned.size();
    }

    /** Returns an open task for one piece of work. */
    public Task open(Kind kind) {
        Task task = new Task(kind, () -> Integer.MAX_VALUE);
        task.open();
        return task;
    }

    /** Returns the task of a listener's queue, which opens it while it has events. The function counts those that wait. */
    Task ofQueue(IntSupplier waiting) {
        return new Task(Kind.LISTENER, waiting);
    }

    /** Notes that the work on this thread has asked for the leave, and may wait for it. */
    public void markCaller() {
        for (Task task : open) {
            Thread thread = task.thread;
            if (thread != null && (thread.equals(Thread.currentThread()) || awaitsShutdownHooks(thread))) {
                task.callerStep = task.steps;
            }
        }
    }

    /** A callback that has called {@code System.exit} waits for the shutdown hook, and so for the leave. */
    private static boolean awaitsShutdownHooks(Thread thread) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals("java.lang.Shutdown"));
    }

    /** Returns the work that is unfinished at this moment. */
    public Snapshot snapshot() {
        List<Awaited> awaited = new ArrayList<>();
        // In this order, a step between the two readings makes the wait longer, not shorter.
        open.forEach(task -> awaited.add(new Awaited(task, task.waiting.getAsInt() + task.steps)));
        return new Snapshot(awaited);
    }

    /** A call of the application, or a listener's series of calls. It runs on one thread at a time. */
    public final class Task {
        private final Kind kind;
        private final IntSupplier waiting;
        private volatile @Nullable Thread thread;
        private volatile long steps;
        private volatile boolean exempt;
        private volatile long callerStep = -1;

        private Task(Kind kind, IntSupplier waiting) {
            this.kind = kind;
            this.waiting = waiting;
        }

        void open() {
            open.add(this);
        }

        /** Notes that this thread calls the application, and that any earlier call of the task has returned. */
        @SuppressWarnings("NonAtomicVolatileUpdate") // There is one writer at a time.
        public void enter() {
            thread = Thread.currentThread();
            steps++;
        }

        /** Notes that this thread turns to other things. The work may go on asynchronously. */
        public void exit() {
            thread = null;
        }

        /** Ends the work. Repeating it has no effect. */
        public void close() {
            thread = null;
            open.remove(this);
        }

        /** Counts the task once among the {@link RunningWork#abandonedTasks}, unless the task is the leave's caller. */
        public void markAbandoned() {
            if (!isCaller()) {
                abandoned.add(this);
            }
        }

        private boolean isCaller() {
            return callerStep == steps;
        }

        private boolean needsThread() {
            return kind == Kind.LISTENER ? thread == null : kind == Kind.HANDLER && steps == 0;
        }
    }

    private record Awaited(Task task, long lastStep) {}

    /** What remains of the work of one moment. Used by one thread. */
    public final class Snapshot {
        private final List<Awaited> awaited;

        private Snapshot(List<Awaited> awaited) {
            this.awaited = awaited;
        }

        /** Returns whether all of it has finished. */
        public boolean isFinished() {
            awaited.removeIf(each -> each.task.exempt || !open.contains(each.task) || each.task.steps > each.lastStep);
            return awaited.isEmpty();
        }

        /** Returns whether a job is among what remains. */
        public boolean hasJob() {
            return awaited.stream().anyMatch(each -> each.task.kind == Kind.JOB);
        }

        /** Returns whether waiting may be futile: all that remains is the leave's caller, or may never get a thread. */
        public boolean isStalled(boolean executorShutDown) {
            return awaited.stream().allMatch(each -> each.task.needsThread() || each.task.isCaller())
                    && (executorShutDown || open.stream().anyMatch(Task::isCaller));
        }

        /** Exempts the rest from later waits, and returns its kinds, without the leave's caller. */
        public List<Kind> abandon() {
            for (Awaited each : awaited) {
                each.task.exempt = true;
                each.task.markAbandoned();
            }
            return awaited.stream()
                    .filter(each -> !each.task.isCaller())
                    .map(each -> each.task.kind)
                    .sorted()
                    .toList();
        }
    }
}
