package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State.SharedMap;
import dev.hearsay.core.Config;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process whose clock is set while it runs, with Debian's libfaketime. */
@Tag("slow")
class JumpingClockTest {
    /** Where Debian has the library, below the folder of the architecture. */
    private static final String LIBRARY = "faketime/libfaketimeMT.so.1";

    /** A process that is slow to start must not be given up: only the clocks of live members count. */
    private static final Config PATIENT =
            Nodes.FAST.toBuilder().suspicionMult(100).build();

    @Test
    void a_member_whose_clock_jumps_reports_the_offset_and_its_writes_still_arrive(@TempDir Path directory)
            throws Exception {
        Path offset = Files.writeString(directory.resolve("offset"), "+0");
        try (Nodes nodes = new Nodes()) {
            Cluster right = nodes.start(Nodes.builder("right").config(PATIENT));
            SharedMap<String> seen = right.state().map("m", Codec.TEXT);
            try (Writer writer = new Writer(library(), offset, Nodes.address(right))) {
                assertEquals("written", writer.put("before"));
                Await.until("it has come", () -> seen.get("before") != null);

                set(offset, "+600");
                Await.until("the writer notices", () -> writer.put("between").equals("written 10 min ahead"));
                assertEquals("written 10 min ahead", writer.put("ahead"));
                Await.until("it has come", () -> seen.get("ahead") != null);

                set(offset, "+0");
                Await.until("all is well", () -> writer.put("after").equals("written"));
                Await.until("it has come", () -> seen.get("after") != null);
            }
        }
    }

    /** In one step: the process reads it each second. */
    private static void set(Path offset, String seconds) throws IOException {
        Path next = Files.writeString(offset.resolveSibling("next"), seconds);
        Files.move(next, offset, StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path library() throws IOException {
        Path libraries = Path.of("/usr/lib");
        if (Files.isDirectory(libraries)) {
            try (Stream<Path> architectures = Files.list(libraries)) {
                List<Path> found = architectures
                        .map(each -> each.resolve(LIBRARY))
                        .filter(Files::exists)
                        .toList();
                if (!found.isEmpty()) {
                    return found.get(0);
                }
            }
        }
        System.err.println("SKIPPED: there is no libfaketime here (Debian's package faketime)");
        return Assumptions.abort("no libfaketime");
    }

    /** Another process with a node, which writes what it is told to. */
    private static final class Writer implements AutoCloseable {
        private final Process process;
        private final BufferedReader answers;

        Writer(Path library, Path offset, String seed) throws IOException {
            ProcessBuilder builder = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx128m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                    WritingNode.class.getName(),
                    seed);
            builder.environment()
                    .putAll(Map.of(
                            "LD_PRELOAD",
                            library.toString(),
                            "FAKETIME_TIMESTAMP_FILE",
                            offset.toString(),
                            "FAKETIME_CACHE_DURATION",
                            "1",
                            // With this workaround on, the JVM's timed waits spin.
                            "FAKETIME_FORCE_MONOTONIC_FIX",
                            "0",
                            "FAKETIME_DONT_FAKE_MONOTONIC",
                            "1"));
            process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
            answers = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        }

        String put(String key) {
            try {
                process.getOutputStream().write((key + "\n").getBytes(StandardCharsets.UTF_8));
                process.getOutputStream().flush();
                String answer = answers.readLine();
                while (answer != null && !answer.startsWith(key + ": ")) {
                    answer = answers.readLine();
                }
                assertTrue(answer != null, "the process has ended");
                return String.valueOf(answer).substring(key.length() + 2);
            } catch (IOException e) {
                throw new AssertionError("the process does not answer", e);
            }
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }

    /** Joins, then reads keys, and says of each how writing it went. */
    static final class WritingNode {
        private WritingNode() {}

        public static void main(String[] arguments) throws Exception {
            BufferedReader keys = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            try (Cluster node =
                    Nodes.builder("writer").config(PATIENT).seeds(arguments[0]).start()) {
                Nodes.awaitAlive(List.of(node), 2);
                for (String key = keys.readLine(); key != null; key = keys.readLine()) {
                    System.out.println(key + ": " + put(node, key));
                }
            }
        }

        private static String put(Cluster node, String key) {
            node.state().map("m", Codec.TEXT).put(key, "value").join();
            long offset = Long.parseLong(node.state().stats().get("clock_offset_ms"));
            return offset == 0 ? "written" : "written " + Math.round(offset / 60_000.0) + " min ahead";
        }
    }
}
