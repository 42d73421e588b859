package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.cli.Cli;
import dev.hearsay.net.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** An agent in a container, which for this is a namespace of process ids: who collects what its event handlers leave behind. */
@Timeout(120)
@Tag("slow")
class FirstProcessTest {
    private static final Duration BOUND = Duration.ofSeconds(30);
    private static final List<String> CONTAINER = List.of("unshare", "--pid", "--fork", "--kill-child");

    @TempDir
    private Path folder;

    @Test
    @EnabledIf("mayContain")
    void anAgentSaysThatItIsTheFirstProcessIfItHasHandlers() throws Exception {
        try (AgentProcess agent =
                AgentProcess.startHearsayUnder(CONTAINER, "a", "127.91.77.1", "-event-handler=user=true")) {
            Await.until("the line", BOUND, () -> agent.log().contains("Start the agent under an init"));
        }
    }

    /** As the image does it. */
    @Test
    @EnabledIf("mayContainWithInit")
    void underAnInitNothingIsLeftOfWhatHandlersPutIntoTheBackground() throws Exception {
        List<String> init = new ArrayList<>(CONTAINER);
        init.addAll(List.of("tini", "--"));
        Path done = folder.resolve("done");
        String handler = "-event-handler=user=(sleep 0.2; touch " + done + ") > /dev/null 2>&1 &";
        try (AgentProcess agent = AgentProcess.startHearsayUnder(init, "a", "127.91.77.2", handler)) {
            assertEquals(0, new Cli(System.out, System.err).run("event", "-rpc-addr=" + agent.rpc(), "x"));
            Await.until("the background to end", BOUND, () -> Files.exists(done));
            long first = agent.handle().children().findFirst().orElseThrow().pid();
            Await.until("its process to be collected", BOUND, () -> zombiesOf(first) == 0);
            assertTrue(!agent.log().contains("under an init"), "it is not the first process");
        }
    }

    private static long zombiesOf(long parent) throws IOException {
        try (Stream<Path> processes = Files.list(Path.of("/proc"))) {
            return processes
                    .filter(each -> stat(each).contains(") Z " + parent + " "))
                    .count();
        }
    }

    private static String stat(Path process) {
        try {
            return Files.readString(process.resolve("stat"));
        } catch (IOException e) {
            return "";
        }
    }

    static boolean mayContain() throws IOException, InterruptedException {
        return onPath("unshare")
                && new ProcessBuilder("unshare", "--pid", "--fork", "true")
                                .start()
                                .waitFor()
                        == 0;
    }

    static boolean mayContainWithInit() throws IOException, InterruptedException {
        return onPath("tini") && mayContain();
    }

    private static boolean onPath(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }
}
