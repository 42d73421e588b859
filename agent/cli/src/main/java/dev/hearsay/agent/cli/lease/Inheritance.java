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
 * Gives a command the pipes that it would inherit from a shell. Java closes all descriptors above 2 in a child, so on Linux
 * {@code bash} opens the pipes among them again, and then replaces itself with the command. A socket cannot be opened again,
 * and a file would lose its offset and its locks.
 */
final class Inheritance {
    private final String redirections;

    private Inheritance(String redirections) {
        this.redirections = redirections;
    }

    /** Call it before this JVM starts a process, whose pipes would look like the caller's. */
    static Inheritance ofThisProcess() {
        return new Inheritance(pipeRedirections());
    }

    /** Returns the words to run. A program that cannot start stays unwrapped, so that Java reports why. */
    List<String> wrap(List<String> command) {
        if (redirections.isEmpty() || !Programs.isExecutable(command.getFirst()) || !Programs.isExecutable("bash")) {
            return command;
        }
        // With -p it reads no start-up file.
        List<String> words = new ArrayList<>(List.of("bash", "-p", "-c", "exec -- \"$@\"" + redirections, "hearsay"));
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
}
