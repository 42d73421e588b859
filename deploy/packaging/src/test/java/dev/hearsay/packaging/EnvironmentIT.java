package dev.hearsay.packaging;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The real launcher and the real agent pass the caller's environment on. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
class EnvironmentIT {
    @Test
    void handlersAndChecksGetTheCallersVariablesAndLocale(@TempDir Path folder) throws Exception {
        Files.createDirectory(folder.resolve("bin"));
        Files.createDirectory(folder.resolve("lib"));
        for (String script : List.of("bin/hearsay", "lib/launch.sh")) {
            Files.copy(Path.of(script), folder.resolve(script));
        }
        Files.createSymbolicLink(
                folder.resolve("lib/hearsay.jar"),
                Path.of("../../agent/cli/target/hearsay.jar").toRealPath());
        Files.writeString(folder.resolve("report"), "echo \"$version $jar $LC_ALL\" >$1.new; mv $1.new $1");
        Files.writeString(folder.resolve("agent.yaml"), """
                bind: 127.0.0.1:0
                rpc_addr: 127.0.0.1:0
                event_handlers: [sh report handler]
                enable_local_script_checks: true
                services:
                  - {name: web, port: 80, check: {args: [sh, report, check], interval: 1s}}
                """);
        Path log = folder.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(
                        "sh", "bin/hearsay", "agent", "-http-addr=off", "-config-file=agent.yaml")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(Map.of("version", "7", "jar", "mine", "LC_ALL", "POSIX"));
        Process agent = builder.start();
        try {
            for (String name : List.of("handler", "check")) {
                Path seen = folder.resolve(name);
                await(name).atMost(Duration.ofMinutes(1)).until(() -> Files.exists(seen) || !agent.isAlive());
                assertEquals("7 mine POSIX\n", Files.readString(agent.isAlive() ? seen : log), name);
            }
        } finally {
            agent.destroyForcibly().waitFor();
        }
    }
}
