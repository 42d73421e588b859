package dev.hearsay.gossipsub.router;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@code src/test/transcripts}, which have the core's form: a line {@code > command} is run ({@link Script}), and
 * the indented lines below it are what the router did. {@code -Dtranscripts.rewrite=true} records them: review the diff.
 */
class TranscriptTest {
    static List<Path> transcripts() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/transcripts"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void theRouterDoesWhatTheTranscriptSays(Path file) throws IOException {
        List<String> written = Files.readAllLines(file);
        List<String> actual = new ArrayList<>();
        Script script = new Script();
        for (String line : written) {
            if (!line.startsWith("    ")) {
                actual.add(line);
            }
            if (line.startsWith("> ")) {
                script.run(line.substring(2)).forEach(effect -> actual.add("    " + effect));
            }
        }
        if (Boolean.getBoolean("transcripts.rewrite")) {
            Files.write(file, actual);
        }
        assertEquals(
                String.join("\n", written), String.join("\n", actual), file + " (rewrite: -Dtranscripts.rewrite=true)");
    }
}
