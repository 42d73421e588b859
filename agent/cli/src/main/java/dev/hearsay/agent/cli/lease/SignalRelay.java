package dev.hearsay.agent.cli.lease;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Passes a signal on to a command, unless the command has got it too, as from Ctrl-C or systemd. Java cannot see where a
 * signal was aimed. So an idle shell runs in the same process group as a witness: a signal to the group ends it,
 * with that signal's exit code. Not thread-safe.
 */
final class SignalRelay implements AutoCloseable {
    /** The signals that are passed on, and the exit code of a process that each ends. The JVM keeps QUIT to itself. */
    static final Map<String, Integer> EXIT_CODES =
            Map.of("HUP", 129, "INT", 130, "USR1", 138, "USR2", 140, "ALRM", 142, "TERM", 143);

    /** How long the witness may take to end, which delays a signal that was sent to this process alone. */
    private static final long WITNESS_MILLIS = 250;

    private @Nullable Process witness;

    /** Starts the witness, unless it runs. Without {@code sh}, every signal is passed on. */
    void prepare() {
        try {
            if (witness == null || !witness.isAlive()) {
                // The JVM never reports QUIT, so a witness that it had ended would not be replaced.
                StringBuilder script = new StringBuilder("trap '' QUIT; ");
                EXIT_CODES.forEach((signal, code) -> script.append("trap 'exit " + code + "' " + signal + "; "));
                witness = new ProcessBuilder("sh", "-c", script + "read -r line").start();
            }
        } catch (IOException e) {
            witness = null;
        }
    }

    /** Takes a signal's name, such as {@code HUP}. Returns whether the command's whole group has got it. */
    boolean pass(String signal, ProcessHandle command) {
        try {
            // Each signal has its own thread, so this one may have overtaken the one that has ended the witness.
            if (witness != null
                    && witness.waitFor(WITNESS_MILLIS, TimeUnit.MILLISECONDS)
                    && Objects.equals(EXIT_CODES.get(signal), witness.exitValue())) {
                prepare();
                if (sharesGroup(command)) {
                    return true;
                }
            }
            if (signal.equals("TERM")) {
                command.destroy();
            } else if (command.isAlive()) {
                new ProcessBuilder("sh", "-c", "kill -s " + signal + " " + command.pid())
                        .start()
                        .waitFor();
            }
        } catch (IOException noShell) {
            command.destroy();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /** Programs such as {@code timeout} make a group of their own. */
    private static boolean sharesGroup(ProcessHandle command) {
        try {
            return group(command).equals(group(ProcessHandle.current()));
        } catch (IOException goneOrNotLinux) {
            return true;
        }
    }

    private static String group(ProcessHandle process) throws IOException {
        String stat = Files.readString(Path.of("/proc/" + process.pid(), "stat"), ISO_8859_1);
        // The name in brackets is followed by state, parent and group.
        return stat.substring(stat.lastIndexOf(')')).split(" ", 5)[3];
    }

    @Override
    public void close() {
        if (witness != null) {
            witness.destroy();
        }
    }
}
