package dev.hearsay.net.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Service;
import dev.hearsay.net.Await;
import dev.hearsay.node.service.CheckRunner.Result;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
@DisabledOnOs(OS.WINDOWS)
class ScriptChecksTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private final ScriptChecks checks = new ScriptChecks(Thread::new, 1);

    @AfterEach
    void stop() {
        checks.stop().join();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cat; printf fine | PASSING | fine
            printf 'disk '; printf low >&2; exit 1 | WARNING | disk low
            exit 2 | CRITICAL | exit code 2, no output
            """)
    void the_exit_code_decides(String script, HealthStatus status, String output) throws Exception {
        assertEquals(new Result(status, output), run(LONG, "sh", "-c", script).get());
    }

    @Test
    void no_shell_reads_the_arguments() throws Exception {
        assertEquals("$HOME; *\n", run(LONG, "echo", "$HOME; *").get().output());
    }

    @Test
    void a_missing_program_is_critical(@TempDir Path folder) throws Exception {
        Result result = run(LONG, folder + "/missing").get();
        assertEquals(HealthStatus.CRITICAL, result.status());
        assertTrue(result.output().contains(folder + "/missing"), result.output());
    }

    @Test
    void long_output_is_cut_and_does_not_stall_the_program() throws Exception {
        assertEquals(
                new Result(HealthStatus.PASSING, "y\n".repeat(256)),
                run(LONG, "sh", "-c", "yes | head -c 1000000").get());
    }

    @Test
    void a_timeout_kills_the_children_and_costs_a_waiting_check_none_of_its_time() throws Exception {
        var hanging = run(Duration.ofMillis(1100), "sh", "-c", "(sleep 300 & echo $!; wait) & wait");
        assertEquals(
                HealthStatus.PASSING, run(Duration.ofSeconds(1), "true").get().status());

        assertTrue(hanging.isDone());
        assertEquals(HealthStatus.CRITICAL, hanging.get().status());
        String[] output = hanging.get().output().split("\n\n");
        assertEquals("Timed out (1100ms) running check", output[0]);
        awaitEnd(output[1]);
    }

    @Test
    void a_node_refuses_scripts_by_default() {
        try (Cluster node = Hearsay.builder().name("a").bind("127.0.0.1", 0).start()) {
            var refusal = assertThrows(
                    CompletionException.class,
                    () -> node.services()
                            .register(Service.of("web", 80), Check.script("true"))
                            .join());
            assertTrue(refusal.getMessage().contains("scriptChecks(true)"), refusal.getMessage());
        }
    }

    @Test
    void a_node_has_threads_and_processes_only_between_its_first_check_and_its_end(@TempDir Path folder)
            throws Exception {
        Path pid = folder.resolve("pid");
        Cluster node = Hearsay.builder()
                .name("a")
                .bind("127.0.0.1", 0)
                .scriptChecks(true)
                .start();
        try (node;
                ServerSocket web = new ServerSocket(0, 16, InetAddress.getLoopbackAddress())) {
            node.services().register(Service.of("job", 80), Check.ttl(LONG)).get();
            assertEquals(0, checkThreads());

            Check hanging = Check.script("sh", "-c", "sleep 300 & echo $! >\"$0\"; wait", pid.toString())
                    .withTimeout(LONG);
            node.services().register(Service.of("db", 80), hanging).get();
            node.services()
                    .register(Service.of("web", 80), Check.tcp("localhost", web.getLocalPort()))
                    .get();
            Await.until(
                    "both checks run",
                    () -> pid.toFile().length() > 0
                            && node.services().instances("web").size() == 1);
            assertTrue(checkThreads() > 0);
        }
        node.closed().get();
        assertEquals(0, checkThreads());
        awaitEnd(Files.readString(pid).strip());
    }

    private static long checkThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("hearsay-check"))
                .count();
    }

    /** A zombie counts as alive, but has no command. */
    private static void awaitEnd(String pid) {
        Await.until(
                "process " + pid + " ends",
                () -> ProcessHandle.of(Long.parseLong(pid))
                        .flatMap(process -> process.info().command())
                        .isEmpty());
    }

    private CompletableFuture<Result> run(Duration timeout, String... args) {
        return checks.run(new CheckTarget.Script(List.of(args)), timeout);
    }
}
