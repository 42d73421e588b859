package dev.hearsay.node.runtime;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The application's calls, on their way to the loop. An event loop runs all its tasks before it reads its sockets, so a flood of
 * calls among them would make the member deaf. Here they wait apart, and the loop takes them in short slices. Any thread.
 *
 * <pre>
 *   this            never overtakes
 *   a call          an earlier call or task, of any thread
 *   a task          an earlier call or task of its own thread
 * </pre>
 *
 * <p>So a handler's reply follows the handler's own writes, but does not wait for another thread's flood. The {@link CallLimiter}
 * bounds the queue.
 */
public abstract class CallQueue implements Runnable {
    private static final class Call {
        final Runnable action;
        final Object thread;

        /** The tasks that its thread has posted since. */
        @Nullable Queue<Runnable> followers;

        Call(Runnable action, Object thread) {
            this.action = action;
            this.thread = thread;
        }
    }

    private final long sliceNanos;
    private final Queue<Call> waiting = new ArrayDeque<>();

    /** Each thread's last call, until that and its followers have run. */
    private final Map<Object, Call> lastOfThread = new HashMap<>();

    /** Whether a slice is running, or will run. */
    private volatile boolean active;

    /** How many calls the posted slice may take. Later ones may have a task ahead of them that is behind the slice. */
    private int due;

    private long readAt;

    /** @param sliceNanos how long the loop may work on calls before it reads its sockets. It takes at least one call */
    protected CallQueue(long sliceNanos, long now) {
        this.sliceNanos = sliceNanos;
        this.readAt = now;
    }

    /** Puts a task behind the loop's other tasks. */
    protected abstract void post(Runnable task);

    /** On the loop: runs the task once the loop has read its sockets. */
    protected abstract void afterReading(Runnable task);

    /** On the loop: runs an action, and returns even if that throws. */
    protected abstract void runGuarded(Runnable action);

    protected abstract long nanoTime();

    /** Returns what identifies the calling thread. */
    protected abstract Object thread();

    /** Adds a call. */
    public void submit(Runnable action) {
        Call call = new Call(action, thread());
        synchronized (this) {
            waiting.add(call);
            lastOfThread.put(call.thread, call);
            if (active) {
                return;
            }
            active = true;
            due = 1;
        }
        post(this);
    }

    /** Posts a task, or puts it right behind the last call of this thread if that is still here. */
    public void execute(Runnable task) {
        if (!active || !follow(task)) {
            post(task);
        }
    }

    /** Returns whether no call waits or runs. */
    public boolean isIdle() {
        return !active;
    }

    private synchronized boolean follow(Runnable task) {
        Call last = lastOfThread.get(thread());
        if (last == null) {
            return false;
        }
        if (last.followers == null) {
            last.followers = new ArrayDeque<>(2);
        }
        last.followers.add(task);
        return true;
    }

    /** Runs one slice. */
    @Override
    public void run() {
        long began = nanoTime();
        long now = began;
        for (Call call = take(); call != null; call = now - began < sliceNanos ? take() : null) {
            for (Runnable next = call.action; next != null; next = nextFollower(call)) {
                runGuarded(next);
            }
            now = nanoTime();
        }
        if (now - readAt < sliceNanos) {
            postNextSlice();
        } else {
            afterReading(this::resume);
        }
    }

    private void resume() {
        readAt = nanoTime();
        postNextSlice();
    }

    private void postNextSlice() {
        synchronized (this) {
            due = waiting.size();
            if (due == 0) {
                active = false;
                return;
            }
        }
        post(this);
    }

    private synchronized @Nullable Call take() {
        return due-- > 0 ? waiting.remove() : null;
    }

    private synchronized @Nullable Runnable nextFollower(Call call) {
        Runnable next = call.followers == null ? null : call.followers.poll();
        if (next == null) {
            lastOfThread.remove(call.thread, call);
        }
        return next;
    }
}
