package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the calls of one listener until the application can take them, and then passes them on in order. Thread-safe. */
final class Backlog {
    private static final Logger log = LoggerFactory.getLogger(Backlog.class);

    private final Object listener;
    private final LongConsumer onDropped;
    private final Deque<Runnable> calls = new ArrayDeque<>();
    private final CompletableFuture<@Nullable Void> drained = new CompletableFuture<>();
    private volatile boolean open;
    private long dropped;

    /** {@code onDropped} is called in place of the calls that found no room. */
    Backlog(Object listener, LongConsumer onDropped) {
        this.listener = listener;
        this.onDropped = onDropped;
    }

    /** Keeps the call, or runs it on this thread after the kept ones. The oldest call makes room, as for any slow listener. */
    void run(Runnable call) {
        if (open || !keep(call, Cluster.Listener.MAX_PENDING)) {
            drained.join();
            call.run();
        }
    }

    /** Keeps a request's call, or runs it at once. Requests have no order, and the node bounds their number. */
    void runRequest(Runnable call) {
        if (open || !keep(call, Integer.MAX_VALUE)) {
            call.run();
        }
    }

    private synchronized boolean keep(Runnable call, int capacity) {
        if (open) {
            return false;
        }
        if (calls.size() == capacity) {
            calls.removeFirst();
            dropped++;
        }
        return calls.add(call);
    }

    /** Runs the kept calls on a thread of their own: a listener may block, and must not hold the start. */
    synchronized void open() {
        if (open) {
            return;
        }
        open = true;
        if (dropped > 0) {
            calls.addFirst(() -> onDropped.accept(dropped));
        }
        if (calls.isEmpty()) {
            drained.complete(null);
            return;
        }
        Thread thread = new Thread(this::drain, "hearsay-listener-backlog");
        thread.setDaemon(true);
        thread.start();
    }

    private void drain() {
        for (Runnable call = calls.poll(); call != null; call = calls.poll()) {
            try {
                call.run();
            } catch (RuntimeException | Error e) {
                log.warn("{} has failed", listener, e);
            }
        }
        drained.complete(null);
    }
}
