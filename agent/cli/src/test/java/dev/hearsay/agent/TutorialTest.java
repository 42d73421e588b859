package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types the commands of docs/get-started/tutorial.md into one shell. Each must succeed. A block of text is what the command before it
 * prints; as the page advises, that command is repeated until it does.
 */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TutorialTest {
    private static final Pattern STEP = Pattern.compile("(?s)```sh\n([^`]*)```\n(?:\n```text\n([^`]*)```)?");
    private static final Duration BOUND = Duration.ofSeconds(90);
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Stands in for the page's address, whose ports may be in use. */
    private static final String HOST = "127.0.79.2";

    @Test
    void itsCommandsPrintWhatItShows(@TempDir Path folder) throws Exception {
        String page =
                Files.readString(Path.of("../../docs/get-started/tutorial.md")).replace("127.0.0.1", HOST);
        List<MatchResult> steps = STEP.matcher(page).results().toList();
        assertTrue(steps.size() > 5, "the page has only " + steps.size() + " steps");
        try (Shell shell = new Shell(folder)) {
            for (MatchResult step : steps) {
                List<String> commands =
                        step.group(1).replace("\\\n", "").lines().toList();
                String shown = step.group(2);
                for (int i = 0; i < commands.size(); i++) {
                    if (shown != null && i == commands.size() - 1) {
                        repeatUntilItPrints(shell, commands.get(i), shown);
                    } else {
                        Result result = shell.type(commands.get(i));
                        assertEquals(0, result.exitCode(), commands.get(i) + "\n" + result.output());
                    }
                }
            }
        }
    }

    private static void repeatUntilItPrints(Shell shell, String command, String shown) throws IOException {
        long deadline = System.nanoTime() + BOUND.toNanos();
        String printed = shell.type(command).output();
        while (!printed.equals(shown) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(PAUSE.toNanos());
            printed = shell.type(command).output();
        }
        assertEquals(shown, printed, command);
    }

    private record Result(int exitCode, String output) {}

    /** A Bash that has this build's {@code hearsay} on its path. */
    private static final class Shell implements AutoCloseable {
        private static final String DONE = "the command has exited with ";

        private final Process bash;
        private final Writer keyboard;
        private final BufferedReader screen;
        private final Set<ProcessHandle> started = new HashSet<>();

        Shell(Path folder) throws IOException {
            String java = AgentProcess.hearsay().stream()
                    .map(word -> "'" + word + "'")
                    .collect(joining(" "));
            Path launcher = Files.writeString(folder.resolve("hearsay"), "#!/bin/sh\nexec " + java + " \"$@\"\n");
            assertTrue(launcher.toFile().setExecutable(true));
            // Bash's own error stream has its notices about killed jobs.
            ProcessBuilder builder = new ProcessBuilder("bash")
                    .directory(folder.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD);
            builder.environment().put("PATH", folder + File.pathSeparator + System.getenv("PATH"));
            builder.environment().put("SERF_RPC_ADDR", HOST + ":7373");
            builder.environment().put("no_proxy", HOST);
            bash = builder.start();
            keyboard = bash.outputWriter(UTF_8);
            screen = bash.inputReader(UTF_8);
        }

        Result type(String command) throws IOException {
            keyboard.write("{ " + command + "\n} 2>&1 </dev/null\necho \"" + DONE + "$?\"\n");
            keyboard.flush();
            StringBuilder printed = new StringBuilder();
            for (String line = screen.readLine(); line != null; line = screen.readLine()) {
                if (line.startsWith(DONE)) {
                    bash.descendants().forEach(started::add);
                    return new Result(Integer.parseInt(line.substring(DONE.length())), printed.toString());
                }
                printed.append(line.stripTrailing()).append('\n');
            }
            throw new IOException("the shell has ended in '" + command + "':\n" + printed);
        }

        @Override
        public void close() {
            started.forEach(ProcessHandle::destroyForcibly);
            bash.destroyForcibly();
        }
    }
}
