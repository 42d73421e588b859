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
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the scenarios in {@code findings/}, each of which has shown a fault. To add one, copy the fuzzer's file there.
 *
 * <p>If a random run would excuse that fault, a line such as {@code # Demands: CACHE_HITS from 96s} forbids all excuses.
 */
@Tag("slow")
class FindingsTest {
    private static final Pattern DEMAND = Pattern.compile("# Demands: (\\w+) from (\\d+)s");

    private static Path folder() throws URISyntaxException {
        return Path.of(FindingsTest.class.getResource("findings").toURI());
    }

    static List<String> findings() throws IOException, URISyntaxException {
        try (Stream<Path> files = Files.list(folder())) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("findings")
    void noPromiseIsBroken(String file) throws IOException, URISyntaxException {
        Scenario scenario = ScenarioFile.read(file, Files.readString(folder().resolve(file)));
        Coverage coverage = new Coverage();
        scenario.text().lines().filter(line -> line.startsWith("# Demands")).forEach(line -> {
            Matcher demand = DEMAND.matcher(line);
            assertTrue(demand.matches(), line);
            coverage.demand(Promise.valueOf(demand.group(1)), Duration.ofSeconds(Long.parseLong(demand.group(2))));
        });
        assertEquals(
                Optional.empty(),
                new SimulatorRunner().run(scenario, scenario.seed(), coverage).failure());
    }
}
