package dev.hearsay.agent.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import dev.hearsay.net.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code hearsay tasks}, alone and beside a {@code hearsay mcp}. */
@Tag("slow")
class TasksCommandTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    Path project;

    private String folder = ".";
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
        assertEquals("see design.md", shown.at("/results/0/text").asString());
    }

    @Test
    void mistakesAreRefusedBeforeAnythingIsWritten() {
        assertTrue(tasks(1, "add", "two", "words").contains("in quotes"));
        assertTrue(tasks(1, "ad").contains("none of list"));
        assertTrue(tasks(1, "-after=x").contains("add and edit only"));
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
            assertEquals("2.0", JSON.readTree(line).get("jsonrpc").asString());
        }
        assertTrue(Files.size(project.resolve("mcp.err")) > 0, "the log goes to standard error");
        watch.destroy();
        assertTrue(watch.waitFor(60, TimeUnit.SECONDS));
        assertEquals(0, watch.exitValue());
    }

    @Test
    void aPersonChangesThePlanAndErrorsNameCommands() throws IOException {
        Path plan = Files.writeString(
                project.resolve("plan.jsonl"),
                "{\"task\":\"drop\",\"title\":\"Drop\",\"after\":[\"save\"]}\r\n\r\n{\"task\":\"save\",\"title\":\"Größe\"}",
                StandardCharsets.UTF_16);
        tasks(0, "import", plan.toString());
        assertTrue(tasks(0, "fail", "save", "no password").contains("stay blocked: drop"));
        assertTrue(tasks(1, "done", "drop", "cancelled").contains("tasks cancel drop'"));
        assertEquals(
                "drop is blocked",
                tasks(0, "edit", "-title=Archive", "-priority=high", "drop").strip());
        assertEquals("drop is ready", tasks(0, "edit", "-after=", "drop").strip());
        tasks(0, "cancel", "drop");
        assertTrue(tasks(1, "done", "drop", "anyway").contains("tasks reopen drop'"));
        tasks(0, "reopen", "save");
        assertEquals("save  ready    Größe", tasks(0, "search", "PASSWORD").strip());
        assertTrue(tasks(1, "note", "plan").contains("tasks notes'"));
        tasks(0, "note", "plan", "first");
        assertEquals(
                "first",
                JSON.readTree(tasks(0, "note", "plan", "second", "-format=json"))
                        .at("/replaced/versions/0/text")
                        .asString());
        assertEquals(3, tasks(0, "export").lines().count());
    }

    @Test
    void aMovedProjectIsToldHowToGetItsBoard() throws IOException {
        folder = "shop";
        Path old = Files.createDirectory(project.resolve(folder)).toRealPath();
        tasks(0, "add", "Before");
        folder = "store";
        Files.move(old, project.resolve(folder));
        assertTrue(tasks(0, "add", "After").contains("moved from " + old));
        assertEquals(2, tasks(0, "adopt", old.toString()).lines().count());
        assertTrue(tasks(1, "adopt", old.toString()).contains("no other board"));
    }

    @Test
    void aHookLearnsWhoHoldsAFileAndAPersonTakesItBack() throws IOException {
        String id = tasks(0, "add", "Add tax").strip();
        call(start("mcp", "mcp", "-node=ann"), 1, "claim", "{\"task\":\"" + id + "\",\"paths\":[\"src/*.ts\"]}");
        awaitLast("mcp", "not_found.*");
        assertEquals(
                "src/cart.ts is held by ann as src/*.ts, in " + project.toRealPath(),
                tasks(2, "check", "README.md", "src/cart.ts").strip());
        tasks(0, "check", "-other-worktrees", "src/cart.ts");
        tasks(0, "send", "-to=ann", "I need it");
        assertTrue(tasks(0, "messages").contains("I need it"));
        assertTrue(tasks(1, "done", id, "mine").contains("tasks take-back " + id));
        tasks(0, "take-back", id);
        assertEquals("", tasks(0, "check", "src/cart.ts"));
    }

    @Test
    void theBoardWorksBesideASuspendedAssistantWhichThenGetsTheChanges() throws Exception {
        Process mcp = start("mcp", "mcp", "-node=ann");
        call(mcp, 1, "task_add", "{\"title\":\"Design the schema\"}");
        awaitLast("mcp", "ready.*");
        signal(mcp, "STOP");
        String shown = tasks(0);
        assertTrue(shown.contains("Design the schema") && shown.contains("'ann' runs in this project"), shown);
        tasks(0, "cancel", shown.replaceFirst("(?s).*\\b(t\\w{7})  ready.*", "$1"));
        call(mcp, 2, "claim", "{}");
        signal(mcp, "CONT");
        awaitLast("mcp", "every task is done or cancelled.*");
    }

    private static void signal(Process process, String name) throws IOException, InterruptedException {
        assertEquals(
                0,
                new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                        .start()
                        .waitFor());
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
                "{\"jsonrpc\":\"2.0\",\"id\":%d,\"method\":\"tools/call\",\"params\":{\"name\":\"%s\",\"arguments\":%s}}\n"
                        .formatted(id, tool, arguments);
        mcp.getOutputStream().write(line.getBytes(UTF_8));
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
        all.addAll(List.of("-project=" + project.resolve(folder), "-data-dir=" + project.resolve("data")));
        return all.toArray(String[]::new);
    }
}
