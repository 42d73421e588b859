package dev.hearsay.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Somebody with a folder of his own, who calls build tools and starts what they have made. */
final class Stranger {
    private static final int PATIENCE_SECONDS = 240;

    private final Path folder;

    Stranger(Path folder) {
        this.folder = folder;
    }

    Path write(String path, String text) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Runs a tool to its end, in a folder below his own. */
    void run(String in, List<String> command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, "tool-", ".log");
        Process process = start(folder.resolve(in), output, command);
        try {
            assertTrue(
                    process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS),
                    () -> command + " does not end:\n" + read(output));
        } finally {
            process.destroyForcibly();
        }
        assertEquals(0, process.exitValue(), () -> command + " fails:\n" + read(output));
    }

    /** Starts a program that goes on, and ends it when it has printed what is wanted. Gives what it printed. */
    List<String> runUntil(Predicate<List<String>> wanted, List<String> command)
            throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, "program-", ".log");
        Process process = start(folder, output, command);
        try {
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
            // The output is read once more after the process has ended.
            for (boolean alive = true; !wanted.test(lines(output)); alive = process.isAlive()) {
                assertTrue(alive && System.nanoTime() - deadline < 0, () -> command + " prints:\n" + read(output));
                process.waitFor(50, TimeUnit.MILLISECONDS);
            }
        } finally {
            process.destroy();
            process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
            process.destroyForcibly();
        }
        return lines(output);
    }

    private static Process start(Path in, Path output, List<String> command) throws IOException {
        ProcessBuilder process = new ProcessBuilder(new ArrayList<>(command))
                .directory(in.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        // The build that runs these tests has told its tools where it is.
        process.environment().keySet().removeIf(name -> name.startsWith("MAVEN_") || name.startsWith("JAVA_TOOL"));
        process.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // Maven and Gradle end before the optimizing compiler pays off.
        for (String options : List.of("MAVEN_OPTS", "GRADLE_OPTS")) {
            process.environment().put(options, "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        }
        return process.start();
    }

    private static List<String> lines(Path file) {
        return read(file).lines().toList();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return "(" + e + ")";
        }
    }
}
