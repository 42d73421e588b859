package dev.hearsay.experiment.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.experiment.fuzz.SimulatorRunner;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.scenario.ScenarioFile;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the scenarios in {@code findings/}, each of which has shown a fault. To add one, copy the fuzzer's file there. */
@Tag("slow")
class FindingsTest {
    private static Path folder() throws URISyntaxException {
        return Path.of(FindingsTest.class.getResource("findings").toURI());
    }

    static List<String> findings() throws IOException, URISyntaxException {
        return names(folder());
    }

    static List<String> knownFailures() throws IOException, URISyntaxException {
        return names(folder().resolveSibling("known-failures"));
    }

    private static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("findings")
    void noPromiseIsBroken(String file) throws IOException, URISyntaxException {
        Scenario scenario = ScenarioFile.read(file, Files.readString(folder().resolve(file)));
        assertEquals(
                Optional.empty(),
                new SimulatorRunner().run(scenario, scenario.seed()).failure());
    }

    /** The first line of each file has its message. Move a file to {@code findings/} when its fault is mended. */
    @ParameterizedTest
    @MethodSource("knownFailures")
    void aKnownFailureStillShows(String file) throws IOException, URISyntaxException {
        String text = Files.readString(folder().resolveSibling("known-failures").resolve(file));
        Scenario scenario = ScenarioFile.read(file, text);
        String message = new SimulatorRunner()
                .run(scenario, scenario.seed())
                .failure()
                .map(failure -> failure.message())
                .orElse("it passes");
        assertTrue(message.contains(text.substring(2, text.indexOf('\n'))), message);
    }
}
