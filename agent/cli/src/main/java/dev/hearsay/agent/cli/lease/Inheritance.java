package dev.hearsay.agent.cli.lease;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives a command two things that it would inherit from a shell, but does not from a JVM. Each takes a small program that
 * replaces itself with the command, so the process id stays.
 *
 * <ul>
 *   <li>Java closes all descriptors above 2 in a child. On Linux, {@code bash} opens the pipes among them again. A socket
 *       cannot be opened again, and a file would lose its offset and its locks.
 *   <li>Java 17 starts a child with QUIT blocked. GNU's {@code env} unblocks it.
 * </ul>
 */
final class Inheritance {
    private static final String UNBLOCK_QUIT = "--default-signal=QUIT";

    private final String redirections;
    private final boolean unblocksQuit;

    private Inheritance(String redirections, boolean unblocksQuit) {
        this.redirections = redirections;
        this.unblocksQuit = unblocksQuit;
    }

    /** Call it before this JVM starts a process, whose pipes would look like the caller's. */
    static Inheritance ofThisProcess() {
        return new Inheritance(pipeRedirections(), canUnblockQuit());
    }

    /** Returns the words to run. A program that cannot start stays unwrapped, so that Java reports why. */
    List<String> wrap(List<String> command) {
        if (!Programs.isExecutable(command.get(0))) {
            return command;
        }
        List<String> words = new ArrayList<>();
        if (!redirections.isEmpty() && Programs.isExecutable("bash")) {
            // With -p it reads no start-up file.
            words.addAll(List.of("bash", "-p", "-c", "exec -- \"$@\"" + redirections, "hearsay"));
        }
        // env would take a name with an equals sign for a variable.
        if (unblocksQuit && !command.get(0).contains("=")) {
            words.addAll(List.of("env", UNBLOCK_QUIT, "--"));
        }
        words.addAll(command);
        return words;
    }

    private static String pipeRedirections() {
        StringBuilder all = new StringBuilder();
        try (DirectoryStream<Path> links =
                Files.newDirectoryStream(Path.of("/proc/self/fd").toRealPath())) {
            links.forEach(link -> all.append(redirection(link)));
        } catch (IOException notLinux) {
            return "";
        }
        return all.toString();
    }

    private static String redirection(Path link) {
        int descriptor = Integer.parseInt(link.getFileName().toString());
        try {
            // Another user's pipe is not readable.
            if (descriptor <= 2
                    || !Files.readSymbolicLink(link).toString().startsWith("pipe:")
                    || !Files.isReadable(link)) {
                return "";
            }
            boolean writes = Files.getPosixFilePermissions(link, LinkOption.NOFOLLOW_LINKS)
                    .contains(PosixFilePermission.OWNER_WRITE);
            return " " + descriptor + (writes ? ">" : "<") + link;
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    private static boolean canUnblockQuit() {
        try {
            return new ProcessBuilder("env", UNBLOCK_QUIT, "true").start().waitFor() == 0;
        } catch (IOException noEnv) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
