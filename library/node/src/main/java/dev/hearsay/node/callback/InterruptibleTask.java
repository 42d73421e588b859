package dev.hearsay.node.callback;

import org.jspecify.annotations.Nullable;

/** Application code that another thread may interrupt. The interrupt never reaches the thread's next task. */
public final class InterruptibleTask {
    private @Nullable Thread runner;
    private boolean interrupted;

    /** Runs the code on this thread, unless the task has been interrupted already. */
    public void run(Runnable code) {
        synchronized (this) {
            if (interrupted) {
                return;
            }
            runner = Thread.currentThread();
        }
        try {
            code.run();
        } finally {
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
