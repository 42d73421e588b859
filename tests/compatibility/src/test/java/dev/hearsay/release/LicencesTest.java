package dev.hearsay.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.repository.Repository;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The agent's jar carries the licence text of each library that it bundles. */
class LicencesTest {
    private static final String INDEX = "META-INF/licenses/INDEX.txt";

    /** A line of the index. The library and the files may contain the wildcard {@code *}. */
    private record Row(String library, List<String> files) {}

    @Test
    void the_index_names_a_licence_for_each_bundled_library() throws IOException {
        try (JarFile jar = agentJar()) {
            Set<String> unlisted = ReleaseTest.bundledLibraries(jar);
            assertFalse(unlisted.isEmpty(), "the jar lists no libraries");
            for (Row row : index(jar)) {
                assertFalse(row.files().isEmpty(), row.library() + " has no file");
                unlisted.removeIf(wildcard(row.library() + ":*").asMatchPredicate());
            }
            assertEquals(Set.of(), unlisted, "add the licences and notices to agent/cli/src/main/resources/" + INDEX);
        }
    }

    @Test
    void the_jar_has_each_file_that_the_index_names() throws IOException {
        try (JarFile jar = agentJar()) {
            List<String> missing = index(jar).stream()
                    .flatMap(row -> row.files().stream())
                    .map(file -> URI.create(INDEX).resolve(file).getPath())
                    .distinct()
                    .filter(path -> !hasText(jar, wildcard(path)))
                    .toList();
            assertEquals(List.of(), missing);
        }
    }

    private static boolean hasText(JarFile jar, Pattern path) {
        return jar.stream().anyMatch(entry -> path.matcher(entry.getName()).matches() && entry.getSize() > 0);
    }

    private static Pattern wildcard(String text) {
        return Pattern.compile(Pattern.quote(text).replace("*", "\\E.*\\Q"));
    }

    private static List<Row> index(JarFile jar) throws IOException {
        return ReleaseTest.text(jar, INDEX)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> List.of(line.split(" +")))
                .map(words -> new Row(words.get(0), words.subList(1, words.size())))
                .toList();
    }

    private static JarFile agentJar() throws IOException {
        return new JarFile(
                Repository.here().root().resolve("agent/cli/target/hearsay.jar").toFile());
    }
}
