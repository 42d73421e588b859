package dev.hearsay.agent.project;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * A file in the project's folder that says an assistant is starting. A process answers its client's handshake seconds before
 * it appears on the board. A message in that time would miss the assistant, so senders wait until no marker is left.
 * Thread-safe.
 *
 * <p>The owner locks its marker, and the kernel frees that lock however the process ends. A marker is empty until it is
 * locked, so only its age tells whether an empty marker counts.
 */
public final class StartMarker implements AutoCloseable {
    /** The longest wait, and the age at which a marker counts as that of a suspended process. A guess. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final String SUFFIX = ".starting";
    private static final int POLL_MILLIS = 50;

    private final Path file;
    private final FileChannel locked;

    private StartMarker(Path file, FileChannel locked) {
        this.file = file;
        this.locked = locked;
    }

    /** Marks this process as starting, until the marker is closed or the process ends. */
    public static StartMarker create(Path folder) throws IOException {
        ProjectFolder.create(folder);
        Path file = folder.resolve(ownPrefix() + System.nanoTime() + SUFFIX);
        StartMarker marker =
                new StartMarker(file, FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
        try {
            marker.locked.lock();
            marker.locked.write(ByteBuffer.allocate(1));
            return marker;
        } catch (IOException e) {
            marker.close();
            throw e;
        }
    }

    private static String ownPrefix() {
        return ProcessHandle.current().pid() + "-";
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

    /** Deletes the stale markers that it meets. Two threads must not try one lock at the same time. */
    private static synchronized boolean anyIsStarting(Path folder) throws IOException {
        try (DirectoryStream<Path> markers = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
            for (Path marker : markers) {
                if (counts(marker)) {
                    return true;
                }
                Files.deleteIfExists(marker);
            }
        }
        return false;
    }

    private static boolean counts(Path marker) throws IOException {
        try {
            BasicFileAttributes about = Files.readAttributes(marker, BasicFileAttributes.class);
            Duration age = Duration.between(about.lastModifiedTime().toInstant(), Instant.now());
            return age.abs().compareTo(PATIENCE) < 0 && (about.size() == 0 || isLocked(marker));
        } catch (NoSuchFileException closed) {
            return false;
        }
    }

    private static boolean isLocked(Path marker) throws IOException {
        // Closing a second channel would release this process's own lock.
        if (String.valueOf(marker.getFileName()).startsWith(ownPrefix())) {
            return true;
        }
        try (FileChannel channel = FileChannel.open(marker, StandardOpenOption.READ)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null;
        }
    }

    /** Looks the logger up only here, because setting up logging would delay the handshake. */
    private static void warn(IOException cause) {
        LoggerFactory.getLogger(StartMarker.class).warn("Cannot use the project's folder", cause);
    }

    /** Deletes the marker. Further calls have no effect. */
    @Override
    public void close() {
        try (locked) {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            warn(e);
        }
    }
}
