package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.util.concurrent.ThreadFactory;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends an agent that has lost a thread that it cannot do without, or has run out of memory. A supervisor restarts only a
 * process that exits, and until then clients would get stale answers.
 */
public final class VitalThreads implements Thread.UncaughtExceptionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(VitalThreads.class);

    // Made ahead, because there may be no memory for them later.
    private final byte[] outOfMemory =
            "==> The agent exits after an OutOfMemoryError. Raise -Xmx, or lower state_max_bytes\n".getBytes(UTF_8);
    private final Class<?> fatal = OutOfMemoryError.class;
    private final Runtime runtime = Runtime.getRuntime();
    private final PrintStream err;
    private final Lifecycle lifecycle;

    private static final class Lost extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Lost(String name, @Nullable Throwable cause) {
            super("The agent has lost its thread '" + name + "'", cause);
        }
    }

    private VitalThreads(Lifecycle lifecycle, PrintStream err) {
        this.lifecycle = lifecycle;
        this.err = err;
    }

    /** Handles the uncaught failures of all threads, until the result is closed. */
    static AutoCloseable install(Lifecycle lifecycle, PrintStream err) {
        // This loads the classes that a halt needs.
        Thread hook = new Thread(() -> {});
        Runtime.getRuntime().addShutdownHook(hook);
        Runtime.getRuntime().removeShutdownHook(hook);
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        Thread.setDefaultUncaughtExceptionHandler(new VitalThreads(lifecycle, err));
        return () -> Thread.setDefaultUncaughtExceptionHandler(before);
    }

    /** Returns a factory of daemon threads that may end only once their owner is closed. */
    public static ThreadFactory named(String name, BooleanSupplier closed) {
        return task -> DaemonThreads.named(name).newThread(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                throw new Lost(name, e);
            }
            // Netty's loops catch what kills them, and return.
            if (!closed.getAsBoolean()) {
                throw new Lost(name, null);
            }
        });
    }

    /** Starts a daemon thread that may return, but must not fail. */
    public static Thread start(String name, Runnable task) {
        Thread thread = named(name, () -> true).newThread(task);
        thread.start();
        return thread;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        try {
            if (fatal.isInstance(failure) || fatal.isInstance(failure.getCause())) {
                halt();
            }
            LOG.error("Thread '{}' has failed", thread.getName(), failure);
            if (failure instanceof Lost) {
                lifecycle.failed(String.valueOf(failure.getMessage()));
            }
        } catch (OutOfMemoryError e) {
            halt();
        }
    }

    /** An orderly end needs memory. The agent's files survive this as they survive a kill. */
    private void halt() {
        try {
            err.write(outOfMemory, 0, outOfMemory.length);
            err.flush();
        } finally {
            runtime.halt(1);
        }
    }
}
