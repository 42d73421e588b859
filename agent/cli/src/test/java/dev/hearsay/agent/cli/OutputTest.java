package dev.hearsay.agent.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import dev.hearsay.agent.FakeCluster;
import dev.hearsay.agent.InsideAgent;
import dev.hearsay.agent.access.Tokens;
import dev.hearsay.agent.cli.output.StandardOutput;
import dev.hearsay.agent.log.LogLevel;
import dev.hearsay.agent.log.LogLine;
import dev.hearsay.agent.log.LogRing;
import dev.hearsay.agent.rpc.RpcServer;
import dev.hearsay.node.text.HostPort;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of a command whose output cannot be written, and of arguments that are no text. */
@Timeout(60)
@Tag("slow")
class OutputTest {
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @ParameterizedTest
    @ValueSource(strings = {"version", "keygen", "help", "sim list", "agent -print-config", "members -help"})
    void onAFullDiskACommandFailsAndSaysWhy(String line) throws IOException {
        try (OutputStream full = new FileOutputStream("/dev/full")) {
            assertEquals(1, run(full, line.split(" ")));
        }
        assertEquals("Error: the output cannot be written: No space left on device\n", said());
    }

    @Test
    void soDoesTheProcess() throws Exception {
        Process process = new ProcessBuilder(AgentProcess.hearsay("version"))
                .redirectOutput(new File("/dev/full"))
                .start();
        String said = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(1, process.waitFor(), said);
        assertTrue(said.contains("No space left on device"), said);
    }

    @Test
    void monitorEndsWithoutAWordWhenItsReaderHasSeenEnough() throws Exception {
        LogRing ring = new LogRing();
        for (int i = 0; i < 3; i++) {
            ring.add(new LogLine(LogLevel.INFO, "2026/01/31 03:52:52 [INFO] agent: line " + i));
        }
        InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (RpcServer server = RpcServer.start(free, FakeCluster.captured(), ring, Tokens.NONE, () -> {})) {
            Head head = new Head();
            assertEquals(1, run(head, "monitor", "-rpc-addr=" + HostPort.of(server.address())));
            assertEquals("2026/01/31 03:52:52 [INFO] agent: line 0\n", head.seen.toString(StandardCharsets.UTF_8));
            assertEquals("", said());
        }
    }

    /** Where the C library has no French messages, they stay English. */
    @Test
    void aReaderThatHasGoneIsNoErrorInAnyLanguage() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(AgentProcess.hearsay("help"));
        builder.environment().putAll(Map.of("LC_ALL", "C.UTF-8", "LANGUAGE", "fr"));
        Process process = builder.start();
        process.getInputStream().close();
        assertEquals("", new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8));
    }

    /** The agent has nothing to tell, so that no failure to write can end the command. */
    @ParameterizedTest
    @ValueSource(strings = {"monitor", "state watch"})
    void whatWaitsForNewsEndsWhenItsReaderHasGone(String command) throws Exception {
        try (InsideAgent agent = InsideAgent.start("a", Map.of())) {
            List<String> shell =
                    new ArrayList<>(List.of("sh", "-c", "\"$@\" " + command + " " + agent.rpcFlag() + " | true", "sh"));
            shell.addAll(AgentProcess.hearsay());
            Process process =
                    new ProcessBuilder(shell).redirectErrorStream(true).start();
            try {
                assertTrue(process.waitFor(30, TimeUnit.SECONDS), "it still waits");
                assertEquals("", new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            } finally {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
            }
        }
    }

    @Test
    void bytesThatAreNoTextAreRefusedAndNotChanged() throws Exception {
        for (String command : List.of("event", "query", "tags -set")) {
            List<String> shell = new ArrayList<>(
                    List.of("sh", "-c", "exec \"$@\" " + command + " \"$(printf 'a=caf\\351')\"", "sh"));
            shell.addAll(AgentProcess.hearsay());
            ProcessBuilder builder = new ProcessBuilder(shell);
            builder.environment().put("LC_ALL", "C.UTF-8");
            Process process = builder.start();
            String said = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(1, process.waitFor(), said);
            assertTrue(said.contains("is not valid UTF-8"), said);
        }
    }

    private int run(OutputStream out, String... args) {
        return new Cli(
                        StandardOutput.to(out, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(args);
    }

    private String said() {
        return err.toString(StandardCharsets.UTF_8);
    }

    /** Takes one line, as {@code head -1}. */
    private static final class Head extends OutputStream {
        private final ByteArrayOutputStream seen = new ByteArrayOutputStream();

        @Override
        public void write(int b) throws IOException {
            if (seen.toString(StandardCharsets.UTF_8).endsWith("\n")) {
                throw new IOException("Broken pipe");
            }
            seen.write(b);
        }
    }
}
