package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the classes that a JVM loads for its first member, because they take most of its start. */
class FirstMemberTest {
    private static List<String> loaded;

    static final class Program {
        private Program() {}

        public static void main(String[] args) {
            Hearsay.builder()
                    .name("a")
                    .bind("127.0.0.1", 0)
                    .start()
                    .coordinate("a")
                    .join();
            Runtime.getRuntime().halt(0);
        }
    }

    /** A first timer is due at a random time, and may load classes too. So the leanest of three starts counts. */
    @BeforeAll
    static void startThree(@TempDir Path folder) throws Exception {
        loaded = Stream.of(start(folder), start(folder), start(folder))
                .min(Comparator.comparingLong(names -> names.stream()
                        .filter(name -> name.startsWith("dev.hearsay."))
                        .count()))
                .orElseThrow();
    }

    private static List<String> start(Path folder) throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:ActiveProcessorCount=2",
                        "-Xlog:class+load:file=classes:none",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(60, TimeUnit.SECONDS), "the member starts");
            assertEquals(0, process.exitValue(), Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
        return Files.readAllLines(folder.resolve("classes")).stream()
                .map(line -> line.split(" ", 2)[0])
                .toList();
    }

    @Test
    void ofAnUnusedCapabilityOnlyTheNameIsLoaded() {
        assertEquals(
                List.of("CheckRunner", "NodeJobOffers", "NodeLeases", "NodePartitions", "NodeServices", "NodeTopics"),
                matching("dev.hearsay.node.(lease|partition|service|topic)\\.").stream()
                        .map(name -> name.substring(name.lastIndexOf('.') + 1))
                        .sorted()
                        .toList());
    }

    @Test
    void noLibraryIsLoadedForAStoreForTlsForDnsForChecksOrForTextFiles() {
        assertEquals(
                List.of(),
                matching(
                        "dev.hearsay.net.store.Log|sun.security.ssl.SSLContext|io.netty.(handler|resolver.dns)|dev.hearsay.net.check|org.yaml"));
    }

    @Test
    void theNumberOfOurClassesAndLambdasIsBounded() {
        int ours = matching("dev.hearsay.").size();
        assertTrue(ours <= 609, ours + " are loaded");
    }

    private static List<String> matching(String prefix) {
        return loaded.stream()
                .filter(name -> name.matches("(" + prefix + ").*"))
                .toList();
    }
}
