package dev.hearsay.agent.project;

import dev.hearsay.agent.tasks.Texts;
import dev.hearsay.agent.tasks.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The project that a folder belongs to: its Git repository, or else the folder itself. This reads Git's files, as
 * {@code gitrepository-layout(5)} describes them, and runs no command.
 *
 * @param root the top of this working tree
 * @param identity what all worktrees of the project have in common
 */
public record Project(Path root, Path identity) implements Workspace {
    private static final String GITDIR = "gitdir:";
    private static final int MAX_LABEL = 16;

    /** Finds the project of an existing folder. */
    public static Project of(Path folder) throws IOException {
        Path start = folder.toRealPath();
        for (Path top = start; top != null; top = top.getParent()) {
            Path git = top.resolve(".git");
            if (Files.isRegularFile(git)) {
                String link = Files.readString(git).strip();
                git = link.startsWith(GITDIR)
                        ? top.resolve(link.substring(GITDIR.length()).strip())
                        : git;
            }
            if (Files.isDirectory(git)) {
                Path common = git.resolve("commondir");
                Path shared = (Files.exists(common)
                                ? git.resolve(Files.readString(common).strip())
                                : git)
                        .toRealPath();
                // Without ".git", a folder keeps its tasks when it becomes a repository.
                return new Project(
                        top, shared.endsWith(".git") ? shared.resolve("..").normalize() : shared);
            }
        }
        return new Project(start, start);
    }

    /** Returns the name of the project's folder in the state directory. It is part of the stored format. */
    String folderName() {
        return label(identity) + "-" + Texts.hash(identity.toString());
    }

    /** Returns a short word for this working tree. */
    public String label() {
        return label(root);
    }

    private static String label(Path folder) {
        return label(String.valueOf(folder.getFileName()));
    }

    /** Returns the text as a short word that any member's name may contain. */
    public static String label(String text) {
        String word = text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        word = word.substring(0, Math.min(MAX_LABEL, word.length())).replaceAll("^-|-$", "");
        return word.isEmpty() ? "project" : word;
    }

    /** Follows symbolic links. A path outside the project comes back as an absolute one, and text that is no path unchanged. */
    @Override
    public String relative(String text) {
        try {
            if (text.isBlank() || text.startsWith("~/")) {
                return text;
            }
            Path real = real(text);
            Path top = top(real);
            return top == null ? real.toString() : "./" + top.relativize(real);
        } catch (InvalidPathException | IOException e) {
            return text;
        }
    }

    @Override
    public String worktree(String text) {
        try {
            return Objects.toString(top(real(text)), "");
        } catch (InvalidPathException | IOException e) {
            return "";
        }
    }

    @Override
    public Found find(String text) {
        try {
            Path path = root.resolve(text).normalize();
            return Files.isDirectory(path) ? Found.FOLDER : Files.exists(path) ? Found.FILE : Found.NOTHING;
        } catch (InvalidPathException e) {
            return Found.UNKNOWN;
        }
    }

    private Path real(String text) throws IOException {
        Path path = root.resolve(text.strip().replace('\\', '/')).normalize();
        Path existing = path;
        while (existing.getParent() != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        return existing.toRealPath().resolve(existing.relativize(path));
    }

    /** Returns the innermost worktree of this project that contains a real path, or null. It passes over submodules. */
    private @Nullable Path top(Path real) throws IOException {
        for (Path top = real; top != null; top = top.getParent()) {
            if (top.equals(root) || (Files.exists(top.resolve(".git")) && of(top).equals(new Project(top, identity)))) {
                return top;
            }
        }
        return null;
    }
}
