package dev.hearsay.agent.cli;

import java.io.FileDescriptor;
import java.lang.reflect.Method;

/**
 * Tells when nobody reads an output any more, as after {@code | head -1}, though nothing is written meanwhile.
 *
 * <p>A pipe tells so to a process that polls it. Java polls only sockets, but its function for that takes any file descriptor. It
 * is reached by reflection, and the jar's manifest opens its package ({@code Add-Opens}). Where it is not to be had, only the next
 * line that is written tells.
 */
final class ReaderWatch {
    // The same numbers on Linux and macOS.
    private static final int POLLERR = 0x08;
    private static final int POLLHUP = 0x10;
    /** Never comes to who writes, but macOS answers only if it is asked for something. */
    private static final int POLLRDBAND = 0x80;

    private static final long PATIENCE_MILLIS = 1000;

    private final FileDescriptor output;
    private final Runnable action;
    private volatile boolean gone;

    private ReaderWatch(FileDescriptor output, Runnable action) {
        this.output = output;
        this.action = action;
    }

    /** From now on does that once the reader of the output has gone, on a thread of its own. */
    static ReaderWatch start(FileDescriptor output, Runnable action) {
        ReaderWatch watch = new ReaderWatch(output, action);
        Thread thread = new Thread(watch::run, "reader-watch");
        thread.setDaemon(true);
        thread.start();
        return watch;
    }

    /** Whether the reader has gone. */
    boolean gone() {
        return gone;
    }

    private void run() {
        try {
            Method poll = Class.forName("sun.nio.ch.Net")
                    .getDeclaredMethod("poll", FileDescriptor.class, int.class, long.class);
            poll.setAccessible(true);
            int found = 0;
            while (found == 0 && output.valid()) {
                found = (int) poll.invoke(null, output, POLLRDBAND, PATIENCE_MILLIS);
            }
            if ((found & (POLLERR | POLLHUP)) != 0) {
                gone = true;
                action.run();
            }
        } catch (ReflectiveOperationException | RuntimeException e) {
            // This JVM does not let us: the next line will tell.
        }
    }
}
