package dev.hearsay.agent;

import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops an agent when its parent process exits. The parent holds the other end of standard input, so the input ends with it. */
final class ParentWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ParentWatch.class);

    private ParentWatch() {}

    static void start(Lifecycle lifecycle) {
        DaemonThreads.start("parent-watch", () -> watch(lifecycle));
    }

    private static void watch(Lifecycle lifecycle) {
        try {
            while (System.in.read() >= 0) {
                // What the parent says does not matter, only that it is there.
            }
        } catch (IOException e) {
            LOG.debug("standard input is gone", e);
        }
        lifecycle.stopped("Standard input has ended");
    }
}
