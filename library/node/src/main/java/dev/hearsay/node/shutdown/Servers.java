package dev.hearsay.node.shutdown;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/** The application's servers, which a shutdown closes on a thread that may block. Thread-safe. */
final class Servers {
    private final FeatureContext context;
    private final List<AutoCloseable> newestFirst = new ArrayList<>();
    private final AtomicInteger closing = new AtomicInteger();
    private boolean stopped;

    Servers(FeatureContext context) {
        this.context = context;
    }

    /** Registers a server. One that comes too late for the shutdown is closed at once. */
    synchronized Subscription add(AutoCloseable server) {
        newestFirst.add(0, requireNonNull(server, "server is null"));
        if (stopped) {
            stop();
        }
        return () -> remove(server);
    }

    private synchronized void remove(AutoCloseable server) {
        newestFirst.remove(server);
    }

    /** Returns whether no server is running or closing. */
    synchronized boolean isEmpty() {
        return newestFirst.isEmpty() && closing.get() == 0;
    }

    /** Begins to close the servers, each once. */
    synchronized void stop() {
        stopped = true;
        if (newestFirst.isEmpty()) {
            return;
        }
        List<AutoCloseable> servers = List.copyOf(newestFirst);
        newestFirst.clear();
        closing.incrementAndGet();
        RunningWork.Task task = context.callbacks().work().open(RunningWork.Kind.SERVER);
        Runnable closeAll = () -> {
            task.enter();
            servers.forEach(this::close);
            task.close();
            closing.decrementAndGet();
        };
        try {
            // The application's own executor may be full of the calls that the server waits for.
            context.setup().fallback().execute(closeAll);
        } catch (RejectedExecutionException nodeHasEnded) {
            closeAll.run();
        }
    }

    private void close(AutoCloseable server) {
        try {
            server.close();
        } catch (Exception | Error e) {
            context.callbacks().failures().failed("onShutdown", e);
        }
    }
}
