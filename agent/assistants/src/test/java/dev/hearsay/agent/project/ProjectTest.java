package dev.hearsay.agent.project;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectTest {
    @TempDir
    Path temp;

    @Test
    void subfoldersAndWorktreesOfARepositoryAreOneProject() throws Exception {
        Path main = Files.createDirectories(temp.resolve("My Shop/src")).getParent();
        String before = Project.of(main).folderName();
        git(main, "init");
        git(main, "-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "--allow-empty", "-m", "first");
        git(main, "worktree", "add", "../fix");
        for (Path folder : List.of(main, main.resolve("src"), temp.resolve("fix"))) {
            assertEquals(before, Project.of(folder).folderName(), folder.toString());
        }
        git(main, "worktree", "add", ".worktrees/inner");
        git(main, "init", "vendor");
        for (Path tree : List.of(main, main.resolve(".worktrees/inner"), temp.resolve("fix"))) {
            assertEquals("./src/cart.ts", Project.of(main).relative(tree + "/src/cart.ts"));
            assertEquals("./vendor/a.c", Project.of(tree).relative(main + "/vendor/a.c"));
        }
        assertEquals("fix", Project.of(temp.resolve("fix")).label());
        assertNotEquals(
                before,
                Project.of(Files.createDirectories(temp.resolve("other/My Shop")))
                        .folderName());
    }

    @Test
    void aFolderKeepsItsNameInEveryRelease() {
        Path path = Path.of("/srv/My Shop");
        assertEquals("my-shop-b89c3aa05c2b5f33", new Project(path, path).folderName());
    }

    @Test
    void pathsBecomeRelativeThroughLinksUnlessTheyLeadOutside() throws IOException {
        Path root = Files.createDirectories(temp.resolve("shop/src")).getParent();
        Files.createSymbolicLink(root.resolve("code"), root.resolve("src"));
        Files.createSymbolicLink(root.resolve("out"), temp);
        Project project = Project.of(root);
        assertEquals(
                "./src/new/A.java",
                project.relative(root.resolve("code/new/A.java").toString()));
        assertEquals("./src", project.relative("code"));
        assertTrue(Path.of(project.relative("out/x")).isAbsolute());
        assertTrue(Path.of(project.relative("../x")).isAbsolute());
    }

    private void git(Path folder, String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", folder.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_") || name.startsWith("XDG_"));
        builder.environment().put("HOME", temp.toString());
        try {
            assertEquals(0, builder.start().waitFor(), command.toString());
        } catch (IOException e) {
            Assumptions.abort("git is not installed");
        }
    }
}
