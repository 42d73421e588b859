package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the calls of one listener until its bean exists, and then passes them on in order. Thread-safe. */
final class Backlog {
    private static final Logger log = LoggerFactory.getLogger(Backlog.class);

    private final Object listener;
    private final Deque<Runnable> calls = new ArrayDeque<>();
    private boolean open;
    private long dropped;

    Backlog(Object listener) {
        this.listener = listener;
    }

    /** Runs the call on this thread, or keeps it. The oldest call makes room, as for any slow listener. */
    void run(Runnable call) {
        synchronized (this) {
            if (!open) {
                if (calls.size() == Cluster.Listener.MAX_PENDING) {
                    calls.removeFirst();
                    dropped++;
                }
                calls.add(call);
                return;
            }
        }
        call.run();
    }

    /** Runs the kept calls on a thread of their own: a listener may block, and must not hold the start. */
    synchronized void open() {
        if (calls.isEmpty()) {
            open = true;
            return;
        }
        Thread thread = new Thread(this::drain, "hearsay-listener-backlog");
        thread.setDaemon(true);
        thread.start();
    }

    private void drain() {
        for (Runnable call = next(); call != null; call = next()) {
            try {
                call.run();
            } catch (RuntimeException | Error e) {
                log.warn("{} has failed", listener, e);
            }
        }
    }

    private synchronized @Nullable Runnable next() {
        open = calls.isEmpty();
        if (open && dropped > 0) {
            log.warn("{} has missed {} events while the application started", listener, dropped);
        }
        return calls.poll();
    }
}
