package dev.hearsay.agent.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hearsay.agent.AgentProcess;
import dev.hearsay.net.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code hearsay tasks}, alone and beside a {@code hearsay mcp}. */
@Tag("slow")
class TasksCommandTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path project;

    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void tasksAreAddedFinishedAndListedWithoutAnyOtherProcess() throws IOException {
        String first = tasks(0, "add", "Design\u001b[2J it\nin detail").strip();
        String second = tasks(0, "add", "-after=" + first, "Build it").strip();
        assertTrue(tasks(1, "done", second, "early").contains("blocked until these are done: " + first));
        tasks(0, "done", first, "see design.md", "-node=me");
        assertEquals(
                List.of(second + "  ready      Build it", first + "  done   me  Design\\u001b[2J it"),
                tasks(0).lines().toList());
        JsonNode shown = JSON.readTree(tasks(0, "show", first, "-format=json"));
        assertEquals("see design.md", shown.at("/results/0/text").asText());
    }

    @Test
    void mistakesAreRefusedBeforeAnythingIsWritten() {
        assertTrue(tasks(1, "add", "two", "words").contains("in quotes"));
        assertTrue(tasks(1, "ad").contains("none of list"));
        assertTrue(tasks(1, "-after=x").contains("add only"));
        assertFalse(Files.exists(project.resolve("data")));
    }

    @Test
    void aWatchSeesAKilledAssistantsTaskComeBackAndTheAssistantGetsOnlyTheProtocol() throws Exception {
        Process watch = start("watch", "tasks", "watch");
        Process mcp = start("mcp", "mcp", "-node=ann", "-log-level=trace");
        call(mcp, 1, "task_add", "{\"title\":\"Grüße\"}");
        awaitLast("watch", "task .* ready .*");
        call(mcp, 2, "claim", "{}");
        awaitLast("watch", "task .* working +ann .*");
        awaitLast("mcp", "\"id\":2.*Grüße.*");
        mcp.destroyForcibly();
        awaitLast("watch", "task .* ready .*");

        for (String line : Files.readAllLines(project.resolve("mcp"))) {
            assertEquals("2.0", JSON.readTree(line).get("jsonrpc").asText());
        }
        assertTrue(Files.size(project.resolve("mcp.err")) > 0, "the log goes to standard error");
        watch.destroy();
        assertTrue(watch.waitFor(60, TimeUnit.SECONDS));
        assertEquals(0, watch.exitValue());
    }

    /** Waits until the last line that tells of a task, or answers a call, ends so. */
    private void awaitLast(String file, String pattern) {
        Await.until(
                file + " says " + pattern,
                Duration.ofMinutes(2),
                () -> new String(Files.readAllBytes(project.resolve(file)), UTF_8)
                        .lines()
                        .filter(line -> line.contains("task"))
                        .reduce("", (earlier, later) -> later)
                        .matches(".*" + pattern));
    }

    private static void call(Process mcp, int id, String tool, String arguments) throws IOException {
        String line =
                "{\"jsonrpc\":\"2.0\",\"id\":%d,\"method\":\"tools/call\",\"params\":{\"name\":\"%s\",\"arguments\":%s}}\n";
        mcp.getOutputStream().write(line.formatted(id, tool, arguments).getBytes(UTF_8));
        mcp.getOutputStream().flush();
    }

    private Process start(String output, String... arguments) throws IOException {
        Process process = new ProcessBuilder(AgentProcess.hearsay(inProject(List.of(arguments))))
                .redirectOutput(project.resolve(output).toFile())
                .redirectError(project.resolve(output + ".err").toFile())
                .start();
        processes.add(process);
        return process;
    }

    private String tasks(int code, String... arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(bytes, true, UTF_8);
        List<String> all = new ArrayList<>(List.of("tasks", "-log-level=err"));
        all.addAll(List.of(arguments));
        assertEquals(code, new Cli(both, both).run(inProject(all)), () -> bytes.toString(UTF_8));
        return bytes.toString(UTF_8);
    }

    private String[] inProject(List<String> arguments) {
        List<String> all = new ArrayList<>(arguments);
        all.addAll(List.of("-project=" + project, "-data-dir=" + project.resolve("data")));
        return all.toArray(String[]::new);
    }
}
