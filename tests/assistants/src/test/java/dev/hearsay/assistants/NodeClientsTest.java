package dev.hearsay.assistants;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The official programs for Node.js against real processes. Each test is a script in {@code src/test/node}. */
class NodeClientsTest {
    private static final Path FOLDER = Path.of("target", "node").toAbsolutePath();

    @TempDir
    Path work;

    @BeforeAll
    static void install() throws Exception {
        Isolated.assume(
                Isolated.works(List.of("node", "-e", "process.exit(parseInt(process.versions.node) < 22 ? 1 : 0)")),
                "node on the PATH is not Node.js 22 or later");
        Files.createDirectories(FOLDER);
        try (Stream<Path> files = Files.list(Path.of("src/test/node"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, FOLDER.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Path lock = FOLDER.resolve("package-lock.json");
        Path installed = FOLDER.resolve("node_modules/installed-lock.json");
        if (Files.notExists(installed) || Files.mismatch(lock, installed) >= 0) {
            Isolated.assertSucceeds(
                    new ProcessBuilder(
                                    "npm",
                                    "ci",
                                    "--prefer-offline",
                                    "--ignore-scripts",
                                    "--no-audit",
                                    "--no-update-notifier")
                            .directory(FOLDER.toFile()),
                    FOLDER.resolve("install.log"));
            Files.copy(lock, installed);
        }
    }

    @Test
    void theConformanceSuitePassesButForWhatDoesNotApply() throws Exception {
        run("conformance.mjs");
    }

    @Test
    void theInspectorCallsATool() throws Exception {
        run("inspector.mjs");
    }

    @Test
    void theTypeScriptClientCallsAllToolsInThreeRevisions() throws Exception {
        run("client.mjs");
    }

    @Test
    void theA2aSdkCallsAnAgentThatItFoundThroughAnotherMember() throws Exception {
        run("a2a.mjs");
    }

    private void run(String script) throws Exception {
        Isolated.run(FOLDER, work, List.of("node", script));
    }
}
