package dev.hearsay.agent.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.wire.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;

/**
 * The project that a folder belongs to: its Git repository, or else the folder itself. This reads Git's files, as
 * {@code gitrepository-layout(5)} describes them, and runs no command.
 *
 * @param root the top of this working tree
 * @param identity what all worktrees of the project have in common
 */
public record Project(Path root, Path identity) {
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
        byte[] hash = Sha256.of(identity.toString().getBytes(UTF_8));
        return label(identity) + "-" + HexFormat.of().formatHex(hash, 0, 8);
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

    /**
     * Returns a path relative to the root, after following the symbolic links in it. A path outside the project comes back
     * as an absolute one, and text that is no path unchanged.
     */
    public String relative(String text) {
        try {
            if (text.isBlank() || text.startsWith("~/")) {
                return text;
            }
            Path path = root.resolve(text.strip().replace('\\', '/')).normalize();
            Path existing = path;
            while (existing.getParent() != null && !Files.exists(existing)) {
                existing = existing.getParent();
            }
            Path real = existing.toRealPath().resolve(existing.relativize(path));
            return real.startsWith(root) ? "./" + root.relativize(real) : real.toString();
        } catch (InvalidPathException | IOException e) {
            return text;
        }
    }
}
