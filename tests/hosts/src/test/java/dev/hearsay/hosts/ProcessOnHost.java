package dev.hearsay.hosts;

import dev.hearsay.net.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A program that runs on a host, and what it prints. */
final class ProcessOnHost implements AutoCloseable {
    private final Path log = Files.createTempFile("host-", ".log");
    private final Process process;

    ProcessOnHost(List<String> command) throws IOException {
        this.process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    /** All that it has printed. */
    String log() throws IOException {
        return Files.readString(log);
    }

    /** Waits until it has printed that. */
    void awaitLog(String text) throws IOException {
        try {
            Await.until("prints '" + text + "'", Network.BOUND, () -> log().contains(text));
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + ", but:\n" + log(), e);
        }
    }

    boolean alive() {
        return process.isAlive();
    }

    /** Sends it a signal, as {@code TERM}. */
    void signal(String name) throws IOException, InterruptedException {
        Commands.run("sh", "-c", "kill -" + name + " " + process.pid());
    }

    /** Waits for its end; returns its exit code. */
    int exitCode() throws InterruptedException {
        return process.waitFor();
    }

    @Override
    public void close() throws IOException {
        process.destroyForcibly().onExit().join();
        Files.deleteIfExists(log);
    }
}
