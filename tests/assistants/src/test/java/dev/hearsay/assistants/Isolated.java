package dev.hearsay.assistants;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hearsay.agent.AgentProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.ObjectMapper;

/** Runs other people's programs in a network namespace that has only loopback, and with a home folder of their own. */
final class Isolated {
    private static final List<String> NAMESPACE =
            List.of("unshare", "-rn", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh");

    private Isolated() {}

    /** Runs a program that starts Hearsay itself, as {@code hearsay.mjs} describes, and asserts that it succeeds. */
    static void run(Path directory, Path work, List<String> program) throws IOException, InterruptedException {
        assume(works(inNamespace(List.of("true"))), "this user may not run 'unshare -rn', or ip is missing");
        ProcessBuilder builder = new ProcessBuilder(inNamespace(program)).directory(directory.toFile());
        builder.environment().keySet().removeIf(name -> name.matches("(?i)XDG_.*|.*_proxy"));
        builder.environment().put("HOME", work.toString());
        builder.environment().put("WORK", work.toString());
        builder.environment().put("DO_NOT_TRACK", "1");
        builder.environment().put("HEARSAY", new ObjectMapper().writeValueAsString(AgentProcess.hearsay()));
        assertSucceeds(builder, work.resolve("output"));
    }

    static void assertSucceeds(ProcessBuilder builder, Path log) throws IOException, InterruptedException {
        Process process =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            // Shorter than JUnit's timeout, which would hide the output.
            assertTrue(process.waitFor(4, TimeUnit.MINUTES) && process.exitValue() == 0, () -> read(log));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    /** Skips the test unless the condition holds, and says so. */
    static void assume(boolean holds, String otherwise) {
        if (!holds) {
            System.err.println("SKIPPED: the tests with MCP's and A2A's real clients, because " + otherwise);
        }
        assumeTrue(holds, otherwise);
    }

    static boolean works(List<String> command) throws InterruptedException {
        try {
            return new ProcessBuilder(command).start().waitFor() == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }

    private static List<String> inNamespace(List<String> program) {
        List<String> command = new ArrayList<>(NAMESPACE);
        command.addAll(program);
        return command;
    }

    private static String read(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
