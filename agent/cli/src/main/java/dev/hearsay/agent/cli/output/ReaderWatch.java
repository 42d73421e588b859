package dev.hearsay.agent.cli.output;

import dev.hearsay.agent.DaemonThreads;
import java.io.FileDescriptor;
import java.lang.reflect.Method;

/**
 * Notices when an output has lost its reader, as after {@code | head -1}, even while nothing is written.
 *
 * <p>A pipe reports that to a process that polls it. Java polls only sockets, but its internal function takes any file
 * descriptor. It is called by reflection, and the jar's manifest opens its package ({@code Add-Opens}). Where it is
 * unavailable, the loss is noticed only at the next write.
 */
final class ReaderWatch {
    // The same numbers on Linux and macOS.
    private static final int POLLERR = 0x08;
    private static final int POLLHUP = 0x10;
    /** A writer never gets this event, but macOS answers only if it is asked for some event. */
    private static final int POLLRDBAND = 0x80;

    private static final long PATIENCE_MILLIS = 1000;

    private final FileDescriptor output;
    private final Runnable action;
    private volatile boolean gone;

    private ReaderWatch(FileDescriptor output, Runnable action) {
        this.output = output;
        this.action = action;
    }

    /** Starts a thread that runs the action once the output's reader has gone. */
    static ReaderWatch start(FileDescriptor output, Runnable action) {
        ReaderWatch watch = new ReaderWatch(output, action);
        DaemonThreads.start("reader-watch", watch::run);
        return watch;
    }

    /** Returns whether the reader has gone. */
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
            // This JVM does not allow it. The next write will notice instead.
        }
    }
}
