package dev.hearsay.agent.project;

import dev.hearsay.agent.tasks.Texts;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.function.Predicate;

/**
 * An assistant's name, which the next process of the same client in the same worktree takes again. Each name is an empty
 * file, {@code HASH.NAME.name}. Of several that are free, a process takes the one that was in use last.
 */
record StableName(String name, Path file) {
    private static final String SUFFIX = ".name";

    /** Takes a free name, or else the fresh one. Call it during the turn. */
    static StableName take(Path folder, Project project, String client, String fresh, Predicate<String> inUse)
            throws IOException {
        String prefix = Texts.hash(project.identity().relativize(project.root()) + " " + client) + ".";
        StableName best = new StableName(fresh, folder.resolve(prefix + fresh + SUFFIX));
        FileTime latest = null;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, prefix + "?*" + SUFFIX)) {
            for (Path file : files) {
                String text = String.valueOf(file.getFileName());
                String name = text.substring(prefix.length(), text.length() - SUFFIX.length());
                FileTime used = Files.getLastModifiedTime(file);
                if (!inUse.test(name) && (latest == null || used.compareTo(latest) > 0)) {
                    best = new StableName(name, file);
                    latest = used;
                }
            }
        }
        best.touch();
        return best;
    }

    /** Records that the name is in use. */
    void touch() throws IOException {
        Files.write(file, new byte[0]);
        Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
    }
}
