package dev.hearsay.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A process whose output stays in {@code target/NAME.log}. */
record Program(Process process, Path log) implements AutoCloseable {
    static Program start(String name, List<String> command) throws IOException {
        Path log = Path.of("target", name + ".log");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        // A developer's settings must not lead a client to a real Consul, or through a proxy.
        builder.environment().keySet().removeIf(key -> key.matches("(?i)(SPRING_|CONSUL_).*"));
        builder.environment().merge("no_proxy", Shop.FRONT, (others, ours) -> others + "," + ours);
        return new Program(builder.start(), log);
    }

    /** Whether the command exists and exits with 0. */
    static boolean works(String... command) throws InterruptedException {
        try (Program probe = start("probe", List.of(command))) {
            return probe.process.waitFor() == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }

    String output() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    void assertSucceeds() throws IOException, InterruptedException {
        assertTrue(process.waitFor(2, TimeUnit.MINUTES), output());
        assertEquals(0, process.exitValue(), output());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
