package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.snapshot.SnapshotContent;
import dev.hearsay.net.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files with marks that the baselines lack. The release that names their folder wrote them, and they never change. */
class StoredFormatsTest {
    @TempDir
    Path scratch;

    /** Each is from the seed of four agents, of which two were killed. */
    @ParameterizedTest
    @CsvSource({"0.8.0, 0, false", "0.9.0, 1, true"})
    void aSnapshotHasItsFailedMembersAndItsClock(String release, long clock, boolean marksDoubt) throws Exception {
        SnapshotFile file = SnapshotFile.open(copy(release + "/hearsay.snapshot"), false, Thread::new);
        file.close().get(20, TimeUnit.SECONDS);
        SnapshotContent content = file.remembered();
        assertEquals(
                List.of("n2"),
                content.alive().stream().map(SnapshotContent.Known::name).toList());
        assertEquals(Set.of("n3", "n4"), Set.copyOf(file.rememberedFailures()));
        assertEquals(marksDoubt ? Set.of("n3", "n4") : Set.of(), file.rememberedDoubts());
        assertEquals(clock, content.clock());
        assertEquals(0, content.ignored());
    }

    @Test
    void aSweepSaysWhatItHasExcusedAndSkipped() throws Exception {
        copy("0.9.0/sweep/sweep.json");
        copy("0.9.0/sweep/runs.jsonl");
        String said = succeeds("sim", "merge", scratch.resolve("0.9.0/sweep").toString());
        assertTrue(said.contains("Excused: 10 checks") && said.contains("Skipped: the workloads' final round"), said);
    }

    @Test
    void aResultWithExcusesReplays() throws Exception {
        copy("0.9.0/scenario.yaml");
        succeeds("sim", "replay", copy("0.9.0/result.json").toString(), "-until=1s", "-grep=no line has this");
    }

    private static String succeeds(String... command) throws ReflectiveOperationException {
        Build.Answer answer = Build.underTest().run(command);
        assertEquals(0, answer.code(), answer.text());
        return answer.text();
    }

    private Path copy(String name) throws IOException {
        Path file = scratch.resolve(name);
        Files.createDirectories(file.getParent());
        try (InputStream in = StoredFormatsTest.class.getResourceAsStream("/formats/" + name)) {
            Files.copy(in, file);
        }
        return file;
    }
}
