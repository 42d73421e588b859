package dev.hearsay.examples.shop;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** The processes of a run, each with a log file. */
final class Processes implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final int POLL_MILLIS = 10;

    private final Path folder;
    private final Map<String, Process> running = new LinkedHashMap<>();

    Processes(Path folder) {
        this.folder = folder;
    }

    /** Returns different ports that are free at this moment. */
    static Deque<Integer> freePorts(int count) throws IOException {
        Set<Integer> ports = new LinkedHashSet<>();
        while (ports.size() < count) {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                ports.add(socket.getLocalPort());
            }
        }
        return new ArrayDeque<>(ports);
    }

    synchronized void start(String name, String... command) throws IOException {
        ProcessBuilder process = new ProcessBuilder(command);
        // The user's key belongs to another cluster.
        process.environment().remove("HEARSAY_ENCRYPT");
        running.put(
                name,
                process.redirectErrorStream(true)
                        .redirectOutput(log(name).toFile())
                        .start());
    }

    /** Sends SIGKILL. */
    synchronized void kill(String name) {
        requireNonNull(running.remove(name), name).destroyForcibly();
    }

    /** Waits for a condition. Fails if a process ends by itself meanwhile. */
    void await(String what, BooleanSupplier condition) throws IOException, InterruptedException {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            requireAllAlive();
            if (System.nanoTime() - start > PATIENCE.toNanos()) {
                throw new IOException(
                        "waited " + PATIENCE.toSeconds() + " s for " + what + ". See the logs in " + folder);
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    synchronized void requireAllAlive() throws IOException {
        for (Map.Entry<String, Process> entry : running.entrySet()) {
            if (!entry.getValue().isAlive()) {
                throw new IOException(entry.getKey() + " has ended. See " + log(entry.getKey()));
            }
        }
    }

    private Path log(String name) {
        return folder.resolve(name + ".log");
    }

    @Override
    public synchronized void close() {
        running.values().forEach(Process::destroyForcibly);
    }
}
