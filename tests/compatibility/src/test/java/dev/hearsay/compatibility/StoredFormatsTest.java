package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.membership.OwnLineage;
import dev.hearsay.gossipsub.Identity;
import dev.hearsay.net.snapshot.SnapshotContent;
import dev.hearsay.net.snapshot.SnapshotFile;
import dev.hearsay.net.store.StoreWriter;
import dev.hearsay.node.state.store.StoredOrigin;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The snapshots, keys and results of earlier releases keep their meaning. */
class StoredFormatsTest {
    @TempDir
    Path scratch;

    /** Each is from the seed of four agents, of which two were killed. */
    @ParameterizedTest
    @CsvSource({"0.8.0, 0", "0.9.0, 1"})
    void aSnapshotHasItsFailedMembersAndItsClock(String release, long clock) throws Exception {
        SnapshotFile file =
                SnapshotFile.open(StoredFiles.copy(release, scratch).resolve("hearsay.snapshot"), false, Thread::new);
        file.close().get(20, TimeUnit.SECONDS);
        SnapshotContent content = file.remembered();
        assertEquals(
                List.of("n2"),
                content.alive().stream().map(SnapshotContent.Known::name).toList());
        assertEquals(Set.of("n3", "n4"), content.failed().keySet());
        assertTrue(content.failed().values().stream().allMatch(Optional::isPresent));
        assertEquals(clock, content.clock());
        assertEquals(0, content.ignored());
    }

    /** Its cluster had two seeds, had dropped a tombstone, and had restarted as a whole. */
    @Test
    void aStateFileHasItsLineage() throws Exception {
        StoreWriter file =
                StoreWriter.open(StoredFiles.copy("0.10.0", scratch).resolve("lineage.db"), false, Thread::new);
        StoredOrigin origin = StoredOrigin.of(file.writtenBy());
        file.close().get(20, TimeUnit.SECONDS);
        OwnLineage.Stored lineage = origin.lineage();
        assertEquals(Set.of(-4225917027623330768L, -2875356822611212576L), Set.copyOf(lineage.ids()));
        assertEquals(Set.of(-5077916134072391416L, 9097713823417264448L), Set.copyOf(lineage.seeds()));
        assertEquals(111411201310720000L, origin.horizon());
        assertEquals(111411250462720000L, origin.downSince());
    }

    @Test
    void aSweepSaysWhatItHasExcusedAndSkipped() throws Exception {
        String said = succeeds(
                "sim",
                "merge",
                StoredFiles.copy("0.9.0", scratch).resolve("sweep").toString());
        assertTrue(said.contains("Excused: 10 checks") && said.contains("Skipped: the workloads' final round"), said);
    }

    @Test
    void aPeerKeepsItsId() throws IOException {
        Identity identity = Identity.load(StoredFiles.copy("0.3", scratch).resolve("peer/peer.key"));
        assertEquals(
                "12D3KooWNS21zvU1TxULUz68zFSgADM3PtDbdhH635bdhLUHo2iH",
                identity.peerId().toString());
    }

    /** The first has a workload, and the second has excuses. */
    @ParameterizedTest
    @CsvSource({"0.5.0, sim/result.json", "0.9.0, result.json"})
    void aResultReplays(String release, String file) throws Exception {
        Path result = StoredFiles.copy(release, scratch).resolve(file);
        succeeds("sim", "replay", result.toString(), "-until=1s", "-grep=no line has this");
    }

    private static String succeeds(String... command) throws ReflectiveOperationException {
        Build.Answer answer = Build.underTest().run(command);
        assertEquals(0, answer.code(), answer.text());
        return answer.text();
    }
}
