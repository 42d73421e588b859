package dev.hearsay.hosts;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs programs of the machine. */
final class Commands {
    private static final long SECONDS = 60;

    private Commands() {}

    /** What the program prints, both streams; throws what it said if it fails. */
    static String run(String... command) throws IOException, InterruptedException {
        return run(List.of(command));
    }

    /** The same where a test cleans up, which cannot be interrupted. */
    static void runToEnd(String... command) throws IOException {
        try {
            run(command);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted in " + String.join(" ", command), e);
        }
    }

    /** What the program prints, both streams; throws what it said if it fails. */
    static String run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (!process.waitFor(SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException(String.join(" ", command) + " does not end");
        }
        if (process.exitValue() != 0) {
            throw new IOException(
                    String.join(" ", command) + " exits with " + process.exitValue() + ": " + said.strip());
        }
        return said;
    }
}
