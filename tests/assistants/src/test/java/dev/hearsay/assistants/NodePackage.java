package dev.hearsay.assistants;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** A folder below {@code src/test} with scripts and their locked dependencies from npm. */
final class NodePackage {
    private NodePackage() {}

    /** Copies it below {@code target}, installs its dependencies unless they are there, and returns the copy. */
    static Path install(String name) throws Exception {
        Path folder = Path.of("target", name).toAbsolutePath();
        Isolated.assume(
                Isolated.works(List.of("node", "-e", "process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)")),
                "node on the PATH is not Node.js 26 or later");
        Files.createDirectories(folder);
        try (Stream<Path> files = Files.list(Path.of("src/test", name))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.copy(file, folder.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Path lock = folder.resolve("package-lock.json");
        Path installed = folder.resolve("node_modules/installed-lock.json");
        if (Files.notExists(installed) || Files.mismatch(lock, installed) >= 0) {
            Isolated.assertSucceeds(
                    new ProcessBuilder(
                                    "npm",
                                    "ci",
                                    "--prefer-offline",
                                    "--ignore-scripts",
                                    "--no-audit",
                                    "--no-update-notifier")
                            .directory(folder.toFile()),
                    folder.resolve("install.log"));
            Files.copy(lock, installed);
        }
        return folder;
    }
}
