package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The alert rules that docs/production.md recommends. */
@Timeout(120)
@Tag("slow")
class AlertRulesTest {
    private static final Path RULES = Path.of("../../deploy/prometheus/alerts.yaml");
    private static final String HOST = "127.0.79.1";

    @Test
    void promtoolAcceptsThem() throws Exception {
        promtool("check", "rules", RULES.toString());
    }

    @Test
    void eachFiresForItsFaultAndNoneInAHealthyCluster() throws Exception {
        promtool("test", "rules", "src/test/resources/alerts-test.yaml");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anAgentHasEveryMetricThatTheyUse(@TempDir Path data) throws Exception {
        List<String> used = Pattern.compile("hearsay_\\w+")
                .matcher(Files.readString(RULES))
                .results()
                .map(MatchResult::group)
                .toList();
        assertFalse(used.isEmpty());
        try (AgentProcess agent = AgentProcess.startHearsay(
                        "watched", HOST, "-probe-addr=" + HOST + ":7475", "-data-dir=" + data);
                InputStream scrape =
                        URI.create("http://" + HOST + ":7475/metrics").toURL().openStream()) {
            String metrics = new String(scrape.readAllBytes(), UTF_8);
            assertEquals(
                    List.of(),
                    used.stream()
                            .filter(name -> !metrics.contains("# TYPE " + name + " "))
                            .toList(),
                    agent.log());
        }
    }

    private static void promtool(String command, String what, String file) throws Exception {
        Process process;
        try {
            process = new ProcessBuilder("promtool", command, what, file)
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            System.err.println("SKIPPED: the alert rules are not checked, because 'promtool' is not on the PATH"
                    + " (Debian: apt-get install prometheus)");
            process = abort("promtool is not installed");
        }
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), said);
    }
}
