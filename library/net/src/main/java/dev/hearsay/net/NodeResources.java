package dev.hearsay.net;

import dev.hearsay.HearsayException;
import dev.hearsay.TransportMode;
import dev.hearsay.net.store.StoreWriter;
import dev.hearsay.node.state.store.StateStore;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A node's ports, files and threads. A node gets all of them, or fails to start and holds none.
 *
 * @param lane the event loop that the node runs on
 * @param snapshot the file in which it remembers members, if any
 * @param store the file in which it keeps shared state; null: none
 * @param workers the threads that write these files and run health checks
 */
record NodeResources(
        NodeSettings settings,
        Sockets sockets,
        SnapshotKeeper snapshot,
        @Nullable StateStore store,
        TrackedThreads workers,
        HearsayRuntime runtime,
        HearsayRuntime.Lane lane) {
    /**
     * Acquires what the settings ask for.
     *
     * @throws HearsayException if an address cannot be resolved or bound, or a file is in use or may not be read or
     *     written
     */
    static NodeResources take(NodeSettings settings) {
        InetAddress ip = Identities.resolve("bind", settings.bindHost, settings.confinement);
        Sockets sockets = settings.transport == TransportMode.TCP
                ? Sockets.bindWithoutUdp(ip, settings.bindPort)
                : Sockets.bind(ip, settings.bindPort);
        TrackedThreads workers = new TrackedThreads();
        SnapshotKeeper snapshot = null;
        StateStore store = null;
        try {
            snapshot = SnapshotKeeper.of(settings, workers.forNodes("hearsay-snapshot"));
            snapshot.checkRemembered(settings);
            store = store(settings, workers);
            HearsayRuntime given = settings.runtime;
            HearsayRuntime runtime = given == null ? HearsayRuntime.acquireShared() : given.acquire();
            return new NodeResources(settings, sockets, snapshot, store, workers, runtime, runtime.nextLane());
        } catch (RuntimeException | Error e) {
            close(sockets, snapshot, store);
            try {
                workers.join(HearsayRuntime.END_MILLIS);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
            throw e;
        }
    }

    private static @Nullable StateStore store(NodeSettings settings, TrackedThreads workers) {
        Path file = settings.stateStore;
        return file == null ? null : StoreWriter.open(file, settings.stateSync, workers.forNodes("hearsay-state"));
    }

    private static void close(Sockets sockets, @Nullable SnapshotKeeper snapshot, @Nullable StateStore store) {
        sockets.close();
        CompletableFuture<Void> none = CompletableFuture.completedFuture(null);
        CompletableFuture<Void> remembered = snapshot == null ? none : snapshot.close();
        CompletableFuture<Void> stored = store == null ? none : store.close();
        remembered.join();
        stored.join();
    }

    /** Releases everything after a failed start. Returns when ports and files are free and threads have ended. */
    void abandon() {
        close(sockets, snapshot, store);
        awaitThreads(runtime.release());
    }

    /** Releases the threads, once ports and files are free. Completes when those that no other node needs have ended. */
    CompletableFuture<Void> release() {
        boolean last = runtime.release();
        // The JVM's common pool waits, so that all of our threads can end meanwhile.
        return last || workers.any()
                ? CompletableFuture.runAsync(() -> awaitThreads(last))
                : CompletableFuture.completedFuture(null);
    }

    private void awaitThreads(boolean last) {
        try {
            workers.join(HearsayRuntime.END_MILLIS);
            if (last && !TrackedThreads.isNodes()) {
                runtime.awaitEnd();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
