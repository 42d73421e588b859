package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The alert rules that docs/run/monitoring.md recommends. */
@Timeout(120)
@Tag("slow")
class AlertRulesTest {
    private static final Path RULES = Path.of("../../deploy/prometheus/alerts.yaml");

    @Test
    void promtoolAcceptsThem() throws Exception {
        promtool("check", "rules", RULES.toString());
    }

    @Test
    void eachFiresForItsFaultAndNoneInAHealthyCluster() throws Exception {
        promtool("test", "rules", "src/test/resources/alerts-test.yaml");
    }

    static void promtool(String command, String what, String file) throws Exception {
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
