package dev.hearsay.agent.demo;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import dev.hearsay.agent.rpc.LeaseClient;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.api.StateType;
import dev.hearsay.net.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The demo as a process, with real agents: what it tells, and that nothing of it stays. */
@Timeout(240)
@Tag("slow")
class DemoTest {
    @TempDir
    Path temporary;

    private static final Duration BOUND = Duration.ofSeconds(20);

    @Test
    void tellsTheStoryOnceExitsWith0AndLeavesNothingBehind() throws Exception {
        Process demo = start("demo", "--once", "--nodes=3", "--base-port=17946");
        List<ProcessHandle> agents;
        String story;
        try (BufferedReader out = demo.inputReader(StandardCharsets.UTF_8)) {
            String met = readUntil(out, "All 3 see 3 alive.");
            agents = demo.descendants().toList();
            story = met + readUntil(out, null);
        }
        assertEquals(3, agents.size(), story);
        assertTrue(demo.waitFor(30, TimeUnit.SECONDS), story);
        assertEquals(0, demo.exitValue(), story);
        int from = 0;
        for (String part : List.of(
                "Starting 3 agents",
                "All 3 see 3 alive.",
                "Watch it at http://127.0.",
                "All 3 list 3 instances of web.",
                "n2 shares a value.",
                "All 3 read dark-mode=on.",
                "n2 tells everybody.",
                "All 3 have heard the event.",
                "n1 asks everybody.",
                "All 3 have answered: the query is over.",
                "n2 holds billing",
                "kill -9",
                "n2 dies without warning",
                "noticed first",
                "suspects n2",
                "All 2 survivors see n2 failed",
                "All 2 list 2 instances of web: that of n2 is unlisted.",
                "The lease has moved: n1 holds billing",
                "Starting n2 again",
                "All 3 see 3 alive again.",
                "n2 has dark-mode=on back from the others.",
                "All 3 list 3 instances of web: n2 has registered again.",
                "n3 shuts down gracefully",
                "All 2 others see n3 left.",
                "All 2 list 2 instances of web.")) {
            from = story.indexOf(part, from);
            assertTrue(from >= 0, "no '" + part + "' in its place in:\n" + story);
        }
        assertTrue(
                Long.parseLong(find("n1 holds billing, with token (\\d+)", story))
                        > Long.parseLong(find("n2 holds billing, with token (\\d+)", story)),
                story);
        assertFalse(story.contains("opens in your browser"), story);
        for (String name : List.of("n1", "n2", "n3")) {
            assertEquals(1, count(name + " hears it", story), story);
            assertEquals(1, count(name + " answers: up for ", story), story);
        }
        Await.until("the agents are gone", BOUND, () -> agents.stream().noneMatch(ProcessHandle::isAlive));
        try (Stream<Path> left = Files.list(temporary)) {
            assertEquals(
                    List.of(),
                    left.filter(f -> f.toString().contains("hearsay")).toList());
        }
    }

    @Test
    void itsAgentsEndEvenWhenItIsKilledWithSigkill() throws Exception {
        Process demo = start("demo", "--nodes=3", "--base-port=17956");
        try (BufferedReader out = demo.inputReader(StandardCharsets.UTF_8)) {
            readUntil(out, "All 3 see 3 alive.");
            List<ProcessHandle> agents = demo.descendants().toList();
            assertEquals(3, agents.size());
            demo.destroyForcibly().waitFor();
            Await.until("the agents are gone", BOUND, () -> agents.stream().noneMatch(ProcessHandle::isAlive));
        } finally {
            demo.destroyForcibly();
        }
    }

    @Test
    void afterTheStoryTheAgentsStillHaveTheServiceTheValueAndTheLease() throws Exception {
        Process demo = start("demo", "--no-open", "--nodes=3", "--base-port=17966");
        try (BufferedReader out = demo.inputReader(StandardCharsets.UTF_8)) {
            String story = readUntil(out, "Ctrl-C ends the demo");
            // The writer is the agent that was killed.
            URI writer = URI.create("rpc://" + find("map put -rpc-addr=(\\S+)", story));
            try (RpcClient n2 = RpcClient.connect(new InetSocketAddress(writer.getHost(), writer.getPort()), "")) {
                assertEquals(
                        List.of("n1", "n2"),
                        n2.services().instances("web").stream()
                                .map(instance -> instance.text("Member"))
                                .sorted()
                                .toList());
                assertEquals(
                        "on",
                        new String(
                                n2.state()
                                        .mapValue("flags", "dark-mode")
                                        .values()
                                        .get(0),
                                StandardCharsets.UTF_8));
                assertFalse(leases(n2).contains("starting"), "n3 has left before n2 could vote");
                // This needs the vote of n2, so it shows a lease that is kept beyond the story's end.
                Await.until("n1 holds the lease", BOUND, () -> leases(n2).contains("\"member\":\"n1\""));
                Await.until(
                        "the agents go on counting",
                        BOUND,
                        () -> assertDoesNotThrow(() -> n2.state().get(StateType.COUNTER, "visits"))
                                        .number()
                                >= 2);
                for (String status : List.of("alive", "failed", "alive")) {
                    Await.until(
                            "n3 is " + status,
                            Duration.ofMinutes(1),
                            () -> !assertDoesNotThrow(() -> n2.members("n3", status, Map.of()))
                                    .isEmpty());
                }
                Await.until(
                        "n3 offers its instance again",
                        BOUND,
                        () -> assertDoesNotThrow(() -> n2.services().instances("web"))
                                        .size()
                                == 3);
            }
        } finally {
            demo.destroy();
            demo.waitFor();
        }
    }

    private static String leases(RpcClient agent) {
        return new String(assertDoesNotThrow(() -> new LeaseClient(agent).list()), StandardCharsets.UTF_8);
    }

    private static String find(String expression, String story) {
        Matcher found = Pattern.compile(expression).matcher(story);
        assertTrue(found.find(), story);
        return found.group(1);
    }

    private static long count(String part, String story) {
        return story.lines().filter(line -> line.contains(part)).count();
    }

    private Process start(String... args) throws IOException {
        List<String> command = AgentProcess.hearsay(args);
        command.add(1, "-Djava.io.tmpdir=" + temporary);
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    /** The lines up to one that contains the text, or all there will be. */
    private static String readUntil(BufferedReader out, String text) throws IOException {
        StringBuilder read = new StringBuilder();
        for (String line = out.readLine(); line != null; line = out.readLine()) {
            read.append(line).append('\n');
            if (text != null && line.contains(text)) {
                break;
            }
        }
        return read.toString();
    }
}
