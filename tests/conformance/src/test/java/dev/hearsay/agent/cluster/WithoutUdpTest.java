package dev.hearsay.agent.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.net.TestCa;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs the suites of both drivers on the TCP transport with TLS, in a network namespace that drops UDP. */
@Tag("slow")
final class WithoutUdpTest {
    /** The folder with the certificate. Null outside that namespace. */
    static final String CERTIFICATES = System.getProperty("hearsay.certificates");

    private static final String DROP_UDP =
            "ip link set lo up && nft 'table inet t { chain i { type filter hook input priority 0; meta l4proto udp drop; }; }'";

    @Test
    void theSuitesOfBothDriversPass(@TempDir Path folder) throws Exception {
        assumeTrue(
                new ProcessBuilder("sh", "-c", "unshare -rn sh -c \"$0\"", DROP_UDP)
                                .start()
                                .waitFor()
                        == 0,
                "needs unshare, ip and nft");
        Path log = folder.resolve("log");
        Process suites = new ProcessBuilder(
                        "unshare",
                        "-rn",
                        "sh",
                        "-c",
                        DROP_UDP + " && exec \"$0\" \"$@\"",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Dhearsay.certificates=" + new TestCa(folder).issue("member"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        WithoutUdpTest.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertTrue(suites.waitFor(10, TimeUnit.MINUTES) && suites.exitValue() == 0, Files.readString(log));
        } finally {
            suites.destroyForcibly();
        }
    }

    public static void main(String[] args) {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(
                                        DiscoverySelectors.selectClass(ClusterConformanceTest.class),
                                        DiscoverySelectors.selectClass(RequestConformanceTest.class))
                                .build(),
                        results);
        results.getSummary().printFailuresTo(new PrintWriter(System.out, true, UTF_8), 10);
        System.exit(
                results.getSummary().getTotalFailureCount() == 0
                                && results.getSummary().getTestsSucceededCount() > 0
                        ? 0
                        : 1);
    }
}
