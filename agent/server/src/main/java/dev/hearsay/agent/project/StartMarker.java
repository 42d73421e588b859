package dev.hearsay.agent.project;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * A file in the project's folder that says an assistant is starting. A process answers its client's handshake seconds before
 * it appears on the board. A message in that time would miss the assistant, so senders wait until no marker is left.
 * Thread-safe.
 */
public final class StartMarker implements AutoCloseable {
    /** The longest wait, and the age at which a marker counts as that of a killed or suspended process. A guess. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final String SUFFIX = ".starting";
    private static final int POLL_MILLIS = 50;

    private final Path file;

    private StartMarker(Path file) {
        this.file = file;
    }

    /** Marks this process as starting, until the marker is closed. */
    public static StartMarker create(Path folder) throws IOException {
        ProjectFolder.create(folder);
        Path file = folder.resolve(ProcessHandle.current().pid() + "-" + System.nanoTime() + SUFFIX);
        return new StartMarker(Files.createFile(file));
    }

    /** Completes when no assistant of the project is starting, or after 20 s. */
    static CompletableFuture<Void> awaitNone(Path folder) {
        CompletableFuture<Void> none = new CompletableFuture<>();
        poll(folder, none);
        return none.completeOnTimeout(null, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static void poll(Path folder, CompletableFuture<Void> none) {
        try {
            if (none.isDone() || !anyIsStarting(folder)) {
                none.complete(null);
            } else {
                CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(() -> poll(folder, none));
            }
        } catch (IOException e) {
            warn(e);
            none.complete(null);
        }
    }

    /** Deletes the stale markers that it meets. */
    private static boolean anyIsStarting(Path folder) throws IOException {
        try (DirectoryStream<Path> markers = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
            for (Path marker : markers) {
                if (isRecent(marker)) {
                    return true;
                }
                Files.deleteIfExists(marker);
            }
        }
        return false;
    }

    private static boolean isRecent(Path marker) throws IOException {
        try {
            Instant created = Files.getLastModifiedTime(marker).toInstant();
            return Duration.between(created, Instant.now()).abs().compareTo(PATIENCE) < 0;
        } catch (NoSuchFileException closed) {
            return false;
        }
    }

    /** Looks the logger up only here, because setting up logging would delay the handshake. */
    private static void warn(IOException cause) {
        LoggerFactory.getLogger(StartMarker.class).warn("Cannot use the project's folder", cause);
    }

    /** Deletes the marker. Further calls have no effect. */
    @Override
    public void close() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            warn(e);
        }
    }
}
