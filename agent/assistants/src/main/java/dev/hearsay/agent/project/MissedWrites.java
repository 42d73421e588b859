package dev.hearsay.agent.project;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.tasks.Texts;
import dev.hearsay.api.Cluster;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a process that was suspended what others wrote meanwhile. They may have ended since, as {@code hearsay tasks} does
 * at once, and then only their stores have it. A running node reads no store, so a short-lived second node opens a copy of
 * them and joins this one. Thread-safe.
 */
final class MissedWrites {
    private static final Logger LOG = LoggerFactory.getLogger(MissedWrites.class);
    private static final int PATIENCE_SECONDS = 20;

    private final ProjectFolder folder;
    private final Meeting meeting;
    private final Supplier<Hearsay.Builder> nodes;
    private CompletableFuture<Void> running = completedFuture(null);
    private volatile boolean failed;

    /** @param nodes prepares a node with the project's settings and a free port */
    MissedWrites(ProjectFolder folder, Meeting meeting, Supplier<Hearsay.Builder> nodes) {
        this.folder = folder;
        this.meeting = meeting;
        this.nodes = nodes;
    }

    /** Completes when this process has what it missed, or has failed to get it. Usually it has missed nothing. */
    synchronized CompletableFuture<Void> fetchIfBehind() {
        if (running.isDone() && folder.isBehind()) {
            running = CompletableFuture.runAsync(this::run, task -> DaemonThreads.start("catch-up", task));
        }
        return running;
    }

    List<String> warnings() {
        return failed
                ? List.of("This process could not read what others wrote while it was suspended. Restart it.")
                : List.of();
    }

    private void run() {
        try {
            Path store = folder.copyFreeStores();
            try {
                if (Files.exists(store)) {
                    fetch(store);
                }
            } finally {
                folder.deleteCopies();
            }
            // A process that does not answer has a warning of its own.
            meeting.meetAll(sibling -> !sibling.isSuspended())
                    .exceptionally(silent -> null)
                    .completeOnTimeout(null, PATIENCE_SECONDS, TimeUnit.SECONDS)
                    .get();
            failed = false;
        } catch (IOException | InterruptedException | ExecutionException | TimeoutException | RuntimeException e) {
            LOG.warn("Cannot read what others wrote while this process was suspended", e);
            failed = true;
        }
    }

    private void fetch(Path store) throws InterruptedException, ExecutionException, TimeoutException {
        String name = "stored-" + Texts.random(new SecureRandom(), 8);
        try (Cluster reader = ProjectMember.start(nodes.get().name(name).shutdownTimeout(ProjectMember.LEAVE), store)) {
            meeting.meet(name, HostPort.of(reader.self().address()).toString()).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
    }
}
