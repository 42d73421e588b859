package dev.hearsay.node.callback;

import org.jspecify.annotations.Nullable;

/** Application code that another thread may interrupt. The interrupt never reaches the thread's next task. */
public final class InterruptibleTask {
    private static final ThreadLocal<InterruptibleTask> CURRENT = new ThreadLocal<>();

    private @Nullable Thread runner;
    private boolean interrupted;

    /** Returns whether this thread runs a task that has been interrupted, so that its member waits for it to end. */
    public static boolean isCurrentInterrupted() {
        InterruptibleTask task = CURRENT.get();
        return task != null && task.isInterrupted();
    }

    private synchronized boolean isInterrupted() {
        return interrupted;
    }

    /** Runs the code on this thread, unless the task has been interrupted already. */
    public void run(Runnable code) {
        synchronized (this) {
            if (interrupted) {
                return;
            }
            runner = Thread.currentThread();
        }
        CURRENT.set(this);
        try {
            code.run();
        } finally {
            CURRENT.remove();
            synchronized (this) {
                runner = null;
                if (interrupted) {
                    Thread.interrupted();
                }
            }
        }
    }

    /** Interrupts the code, once. Any thread. */
    public synchronized void interrupt() {
        if (!interrupted && runner != null) {
            runner.interrupt();
        }
        interrupted = true;
    }
}
