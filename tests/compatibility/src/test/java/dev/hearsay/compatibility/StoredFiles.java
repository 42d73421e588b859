package dev.hearsay.compatibility;

import dev.hearsay.repository.Repository;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Samples of what users have stored, in one folder for each release that wrote them. The files never change. */
final class StoredFiles {
    private static final Path FOLDER =
            Repository.here().root().resolve("tests/compatibility/src/test/resources/stored");

    private StoredFiles() {}

    static List<String> releases() throws IOException {
        try (Stream<Path> folders = Files.list(FOLDER)) {
            return folders.map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    /**
     * Copies a release's files, because whoever opens a store writes to it. Files that end in {@code .gz} are unpacked. Returns the
     * copy's folder, which has the release's name.
     */
    static Path copy(String release, Path scratch) throws IOException {
        Path stored = FOLDER.resolve(release);
        Path copy = scratch.resolve(release);
        try (Stream<Path> files = Files.walk(stored)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                String name = stored.relativize(file).toString();
                if (name.endsWith(".gz")) {
                    try (InputStream unpacked = new GZIPInputStream(Files.newInputStream(file))) {
                        Files.copy(unpacked, copy.resolve(name.substring(0, name.lastIndexOf('.'))));
                    }
                } else {
                    Files.copy(file, copy.resolve(name));
                }
            }
        }
        return copy;
    }
}
