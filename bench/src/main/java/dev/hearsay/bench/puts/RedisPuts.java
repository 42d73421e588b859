package dev.hearsay.bench.puts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.bench.puts.PutBench.Durability;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A {@code redis-server} of its own, which {@code redis-benchmark} writes to over loopback. */
final class RedisPuts implements AutoCloseable {
    private static final int PORT = 16380;
    private static final int TRIAL_REQUESTS = 1_000;
    private static final Pattern RATE = Pattern.compile("\"SET\",\"([0-9.]+)\"");

    private final Process server;

    RedisPuts(Durability durability, Path folder) throws IOException {
        server = new ProcessBuilder("redis-server", "-")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        try (var config = server.outputWriter(UTF_8)) {
            config.write("""
                    bind 127.0.0.1
                    port %s
                    save ""
                    appendonly %s
                    appendfsync %s
                    """.formatted(
                            PORT,
                            durability == Durability.NONE ? "no" : "yes",
                            durability == Durability.SYNC ? "always" : "everysec"));
        }
        if (server.inputReader(UTF_8).lines().noneMatch(line -> line.contains("Ready to accept"))) {
            throw new IOException("redis-server did not start; check that port " + PORT + " is free");
        }
    }

    /** Returns the writes a second, measured for about a second. */
    double rate(int writers) throws IOException {
        return run(writers, Math.round(run(writers, TRIAL_REQUESTS)));
    }

    private static double run(int writers, long requests) throws IOException {
        String command = "redis-benchmark -h 127.0.0.1 -p %s -t set -d %s -r %s -c %s -n %s --csv"
                .formatted(PORT, PutBench.VALUE_BYTES, PutBench.KEYS, writers, requests);
        Process client =
                new ProcessBuilder(command.split(" ")).redirectErrorStream(true).start();
        String output = new String(client.getInputStream().readAllBytes(), UTF_8);
        // Linux adds the bytes that a child has written to its parent's when the child ends.
        client.onExit().join();
        Matcher rate = RATE.matcher(output);
        if (!rate.find()) {
            throw new IOException("redis-benchmark printed no rate: " + output);
        }
        return Double.parseDouble(rate.group(1));
    }

    @Override
    public void close() {
        server.destroy();
        server.onExit().join();
    }
}
