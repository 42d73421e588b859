package dev.hearsay.node;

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
 * Runs the transcripts of topics and handoff in {@code src/test/transcripts}. They have the core's form: a line
 * {@code > command} is run ({@link Story}), and the indented lines below it are what the nodes did.
 * {@code -Dtranscripts.rewrite=true} records what they do: review the diff.
 */
class StoriesTest {
    static List<Path> transcripts() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/transcripts"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void theNodesDoWhatTheTranscriptSays(Path file) throws IOException {
        List<String> written = Files.readAllLines(file);
        List<String> actual = new ArrayList<>();
        Story story = new Story();
        for (String line : written) {
            if (!line.startsWith("    ")) {
                actual.add(line);
            }
            if (line.startsWith("> ")) {
                story.run(line.substring(2)).forEach(effect -> actual.add("    " + effect));
            }
        }
        if (Boolean.getBoolean("transcripts.rewrite")) {
            Files.write(file, actual);
        }
        assertEquals(
                String.join("\n", written), String.join("\n", actual), file + " (rewrite: -Dtranscripts.rewrite=true)");
    }
}
