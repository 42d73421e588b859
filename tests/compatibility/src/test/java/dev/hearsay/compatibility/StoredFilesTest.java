package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.net.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What each release has written opens, and all of it is there. */
class StoredFilesTest {
    private static final String STORE_SUFFIX = "\\.(db|state)$";

    private final Build build = Build.underTest();
    private final ObjectMapper json = new ObjectMapper();

    @TempDir
    Path scratch;

    /** The files of the releases, in a copy: whoever opens a store writes to it. */
    private final List<Path> releases = new ArrayList<>();

    @BeforeEach
    void copy() throws IOException {
        for (String release : StoredFiles.releases()) {
            releases.add(StoredFiles.copy(release, scratch));
        }
        assertTrue(!releases.isEmpty(), "no release has stored anything: that proves nothing");
    }

    @TestFactory
    List<DynamicTest> sharedState() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        for (Path release : releases) {
            try (Stream<Path> files = Files.walk(release)) {
                files.filter(file -> file.toString().matches(".*" + STORE_SUFFIX))
                        .forEach(store -> {
                            String name = scratch.relativize(store).toString();
                            Path expected = Path.of(store.toString().replaceFirst(STORE_SUFFIX, ".txt"));
                            tests.add(DynamicTest.dynamicTest(
                                    name,
                                    () -> assertEquals(Files.readAllLines(expected), StoredState.read(store), name)));
                        });
            }
        }
        return tests;
    }

    @Test
    void scenariosAndResultsOfSimulations() throws Exception {
        Path release = scratch.resolve("0.1");
        Function<String, String> in = file -> release.resolve(file).toString();
        assertAll(
                () -> succeeds("PASS", "sim", "run", in.apply("small.yaml")),
                () -> succeeds(
                        "", "sim", "replay", in.apply("result/result.json"), "-until=1s", "-grep=no line has this"),
                () -> succeeds("", "sim", "merge", in.apply("sweep")),
                () -> succeeds("8 runs", "sim", "compare", in.apply("sweep"), in.apply("sweep2")));
        String printed = succeeds("{", "sim", "run", in.apply("small.json"), "-format=json");
        JsonNode result = json.readTree(printed.substring(printed.indexOf('{')));
        assertEquals(
                List.of("1", "small-json", "1", "5", "20.0"),
                Stream.of("format", "scenario", "seed", "members", "seconds")
                        .map(field -> result.path(field).asString())
                        .toList());
        assertEquals(
                "network.loss,seed,passed,failure 0%,1,true, 0%,2,true, 0%,3,true, 0%,4,true, 5%,1,true, 5%,2,true, 5%,3,true, 5%,4,true,",
                Files.readAllLines(release.resolve("sweep/results.csv")).stream()
                        .map(row -> String.join(",", List.of(row.split(",", -1)).subList(0, 4)))
                        .collect(Collectors.joining(" ")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rollout", "workloads"})
    void scenariosWithWorkloadsRun(String name) throws Exception {
        succeeds(
                "no invariant broke",
                "sim",
                "run",
                scratch.resolve("0.5.0/sim/" + name + ".yaml").toString());
    }

    /** The earlier copy has greater stamps. A correction or a floor makes the later writes win. */
    @ParameterizedTest
    @CsvSource({"0.3, corrected, ahead", "0.3, floor, before-floor", "0.4.0, floors, future"})
    void laterWritesBeatAnEarlierCopyOfTheStore(String release, String later, String earlier) throws Exception {
        Path folder = scratch.resolve(release + "/clocks");
        List<String> expected = Files.readAllLines(folder.resolve(later + ".txt"));
        try (Cluster one = StoredState.open(later, folder.resolve(later + ".db"));
                Cluster other = StoredState.open(earlier, folder.resolve(earlier + ".db"))) {
            assertNotEquals(expected, StoredState.lines(other.state().snapshot()));
            other.join("127.0.0.1:" + one.self().address().getPort()).get(1, TimeUnit.MINUTES);
            Await.until(
                    "both read the later writes",
                    () -> Stream.of(one, other)
                            .allMatch(each ->
                                    StoredState.lines(each.state().snapshot()).equals(expected)));
        }
    }

    private String succeeds(String saying, String... command) throws ReflectiveOperationException {
        Build.Answer answer = build.run(command);
        assertEquals(0, answer.code(), () -> String.join(" ", command) + ":\n" + answer.text());
        assertTrue(answer.text().contains(saying), () -> String.join(" ", command) + ":\n" + answer.text());
        return answer.text();
    }
}
