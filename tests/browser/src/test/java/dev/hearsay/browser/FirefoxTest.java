package dev.hearsay.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.hearsay.lab.Lab;
import dev.hearsay.lab.Run;
import dev.hearsay.net.Await;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lab's engine in Debian's {@code firefox-esr}. Debian has no driver for it, so a page prints its results. */
class FirefoxTest {
    private static final List<String> SETTINGS = Stream.of(
                    "push", "pull", "push-pull", "push-then-pull", "swim", "broadcast")
            .map(protocol -> "{\"protocol\":\"" + protocol + "\",\"n\":60,\"loss\":10,\"seed\":8}")
            .toList();
    private static final List<String> ACTIONS = List.of(
            "{\"at\":300,\"do\":\"partition\",\"nodes\":[7,8,9]}",
            "{\"at\":700,\"do\":\"crash\",\"nodes\":[3,4]}",
            "{\"at\":2500,\"do\":\"heal\"}",
            "{\"at\":3000,\"do\":\"restart\",\"nodes\":[3]}");
    private static final int MILLIS = 12_000;

    private static final String PAGE = """
            <!doctype html>
            <script type="module">
              import { Engine } from "./common/engine.js";
              try {
                const engine = await Engine.start();
                for (const settings of %s) {
                  const run = await engine.create(settings);
                  for (const action of %s) {
                    await run.act(action);
                  }
                  while ((await run.advance(%3$d)).now < %3$d);
                  dump(`trace ${await run.hash()}\\n`);
                }
              } catch (e) {
                dump(`trace ${e}\\n`);
              }
              dump("the end\\n");
            </script>
            """.formatted(SETTINGS, ACTIONS, MILLIS);

    /** Lets a page print, and keeps the browser from calling its maker. */
    private static final String PREFERENCES = """
            user_pref("browser.dom.window.dump.enabled", true);
            user_pref("network.dns.disabled", true);
            user_pref("network.captive-portal-service.enabled", false);
            user_pref("network.connectivity-service.enabled", false);
            user_pref("datareporting.policy.dataSubmissionEnabled", false);
            user_pref("toolkit.telemetry.enabled", false);
            """;

    @TempDir
    private Path folder;

    @Test
    void everyProtocolHasTheSameTraceHashAsOnAJvm() throws Exception {
        Path log = folder.resolve("firefox.log");
        try (FileServer server = Exported.site(folder)) {
            Files.writeString(folder.resolve("site/traces.html"), PAGE);
            Process firefox = open(server.page("traces.html"), log);
            try {
                Await.until(
                        "Firefox has run all",
                        Duration.ofMinutes(3),
                        () -> !firefox.isAlive() || lines(log).contains("the end"));
            } finally {
                List<ProcessHandle> children = firefox.descendants().toList();
                firefox.destroyForcibly().waitFor();
                children.forEach(ProcessHandle::destroyForcibly);
            }
        }
        assertEquals(
                SETTINGS.stream().map(settings -> "trace " + hash(settings)).toList(),
                lines(log).stream().filter(line -> line.startsWith("trace ")).toList(),
                () -> String.join("\n", lines(log)));
    }

    private Process open(URI page, Path log) throws IOException {
        Path profile = Files.createDirectory(folder.resolve("profile"));
        Files.writeString(profile.resolve("user.js"), PREFERENCES);
        ProcessBuilder firefox = new ProcessBuilder(
                "firefox-esr", "--headless", "--no-remote", "--profile", profile.toString(), page.toString());
        firefox.environment().put("HOME", folder.toString());
        try {
            return firefox.redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
        } catch (IOException e) {
            System.err.println("SKIPPED: the lab's traces in Firefox, as 'firefox-esr' is not installed");
            return abort("firefox-esr is not installed");
        }
    }

    private static List<String> lines(Path log) {
        try {
            return Files.readAllLines(log, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String hash(String settings) {
        Run run = Lab.create(settings);
        ACTIONS.forEach(run::act);
        run.advance(MILLIS, 1 << 19);
        return run.hash();
    }
}
