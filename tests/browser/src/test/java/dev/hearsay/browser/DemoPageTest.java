package dev.hearsay.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import java.io.BufferedReader;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The dashboard of {@code hearsay demo}, long after the story. */
@EnabledOnOs(OS.LINUX)
class DemoPageTest {
    /** Several times what it takes to damp a member that flaps. */
    private static final Duration WATCHED = Duration.ofMinutes(5);

    private static final String DASHBOARD = "Dashboard: ";

    @Test
    @Timeout(600)
    void theLastAgentKeepsFailingAndComingBack() throws Exception {
        try (Chromium browser = Chromium.start()) {
            Process demo = new ProcessBuilder(AgentProcess.hearsay("demo", "-no-open", "-base-port=17976"))
                    .redirectErrorStream(true)
                    .start();
            try (BufferedReader out = demo.inputReader(StandardCharsets.UTF_8)) {
                browser.open(dashboard(out).resolve("#/members"));
                long end = System.nanoTime() + WATCHED.toNanos();
                do {
                    awaitStatuses(browser, "alive");
                    awaitStatuses(browser, "failed");
                } while (System.nanoTime() - end < 0);
                awaitStatuses(browser, "alive");
                browser.picture("demo");
                assertEquals(List.of(), browser.errors("Failed to load resource"));
            } finally {
                demo.destroy();
                demo.waitFor();
            }
        }
    }

    /** Reads the story up to its last line, after which the demo prints nothing. */
    private static URI dashboard(BufferedReader out) {
        List<String> story = new ArrayList<>();
        assertTrue(out.lines().peek(story::add).anyMatch(line -> line.startsWith("Ctrl-C")), story::toString);
        return story.stream()
                .filter(line -> line.startsWith(DASHBOARD))
                .map(line -> URI.create(line.substring(DASHBOARD.length())))
                .findFirst()
                .orElseThrow();
    }

    private static void awaitStatuses(Chromium browser, String last) {
        browser.until("n5 is " + last + ", and all others are alive", """
                return [1, 2, 3, 4, 5].every((i) =>
                  document.querySelector(`tr[data-name=n${i}]`)?.dataset.status === (i < 5 ? "alive" : arguments[0]))""", last);
    }
}
