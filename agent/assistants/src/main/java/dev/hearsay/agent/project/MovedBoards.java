package dev.hearsay.agent.project;

import dev.hearsay.agent.tasks.Refusal;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds and adopts the boards of projects whose path no longer exists. Only the user knows whether such a project was moved
 * here or deleted, so nothing is adopted without a command.
 */
public final class MovedBoards {
    private static final int MAX_NAMED = 3;

    private MovedBoards() {}

    /** Returns what to tell the user of an empty board; nothing if all boards have their projects. */
    static List<String> hint(Path dataDir) throws IOException {
        Map<String, FileTime> gone = new HashMap<>();
        try (DirectoryStream<Path> folders =
                Files.newDirectoryStream(dataDir, entry -> Files.isDirectory(entry) && Files.isReadable(entry))) {
            for (Path folder : folders) {
                String path = ProjectFolder.projectPath(folder);
                if (!path.isEmpty() && !new File(path).exists()) {
                    gone.put(path, Files.getLastModifiedTime(folder));
                }
            }
        }
        String latest = gone.entrySet().stream()
                .sorted(Map.Entry.<String, FileTime>comparingByValue().reversed())
                .limit(MAX_NAMED)
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(" or "));
        return gone.isEmpty()
                ? List.of()
                : List.of("If this project was moved from " + latest
                        + ", its board is still stored: end the assistants, and run "
                        + Refusal.command("adopt OLD_PATH") + ". Otherwise ignore this.");
    }

    /** Merges the board of the project that was at {@code oldPath} into this project's, which also takes over its key. */
    @SuppressWarnings("try") // The turns are only held.
    public static void adopt(Path dataDir, Path oldPath, Project project) throws IOException, InterruptedException {
        Path path = oldPath.toAbsolutePath().normalize();
        Project before = new Project(path, path);
        Path source = ProjectMember.folder(dataDir, before);
        if (path.equals(project.identity()) || ProjectFolder.projectPath(source).isEmpty()) {
            throw new IOException("no other board is stored for " + path
                    + ". Name the path that the project had before it was moved");
        }
        try (ProjectFolder old = new ProjectFolder(source);
                ProjectFolder here = new ProjectFolder(ProjectMember.folder(dataDir, project));
                FileLock oldTurn = old.awaitTurn();
                FileLock turn = here.awaitTurn()) {
            List<String> running = Stream.concat(old.others().stream(), here.others().stream())
                    .map(ProjectFolder.Sibling::name)
                    .toList();
            if (!running.isEmpty()) {
                throw new IOException("these processes still use one of the two boards: " + String.join(", ", running)
                        + ". End them, and try again");
            }
            old.prepare(before);
            here.prepare(project);
            here.absorb(old);
        }
    }
}
