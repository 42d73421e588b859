package dev.hearsay.node.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateBackup;
import dev.hearsay.api.StateType;
import dev.hearsay.core.Config;
import dev.hearsay.core.Prng;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.feature.ReservedMaps;
import dev.hearsay.node.state.backup.BackupNotNow;
import dev.hearsay.node.state.backup.BackupReader;
import dev.hearsay.node.state.backup.BackupWriter;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import dev.hearsay.sim.cluster.StoreCopy;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which exports replace an earlier backup. A backup of "0.9.0" is one without a history, from a cluster that has none. */
@Tag("slow")
class BackupFileTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    private SimulatedClusters clusters;

    private void start(SimulatedClustersBuilder builder) {
        clusters = builder.seed(seed()).start().joinAll(MINUTE);
        put("a", "b");
    }

    private Path file() {
        return folder.resolve("state.backup");
    }

    private State state() {
        return clusters.cluster(clusters.size() - 1).state();
    }

    private StateBackup backup() {
        return state().backup();
    }

    private void settle(CompletableFuture<?> write) {
        clusters.await(write, MINUTE);
        clusters.run(Duration.ofSeconds(2));
    }

    private void put(String... keys) {
        for (String key : keys) {
            settle(state().map("m", Codec.TEXT).put(key, "at " + clusters.now()));
        }
    }

    private void remove(String key) {
        settle(state().map("m", Codec.TEXT).remove(key));
    }

    private void export(Path file, String release) throws IOException {
        if (release.equals("0.9.0")) {
            exportWithoutHistory(file);
        } else {
            clusters.cluster(0).state().backup().exportTo(file);
        }
        clusters.run(Duration.ofSeconds(2));
    }

    private void exportWithoutHistory(Path file) throws IOException {
        ByteArrayOutputStream whole = new ByteArrayOutputStream() {
            @Override
            public void flush() throws IOException {
                throw new IOException("an export that fails at its end leaves no history in the state");
            }
        };
        assertThrows(IOException.class, () -> backup().exportTo(whole));
        BackupReader reader = new BackupReader(new ByteArrayInputStream(whole.toByteArray()));
        try (OutputStream out = Files.newOutputStream(file)) {
            BackupWriter writer = new BackupWriter(out, reader.takenMillis());
            for (Entry entry = reader.next(); entry != null; entry = reader.next()) {
                writer.write(entry);
            }
            writer.finish();
        }
    }

    private void restartAll() {
        for (int node = 0; node < clusters.size(); node++) {
            clusters.crash(node);
        }
        clusters.run(Duration.ofSeconds(2));
        for (int node = 0; node < clusters.size(); node++) {
            clusters.restart(node);
        }
        clusters.joinAll(MINUTE);
    }

    private void assertRefused() throws IOException {
        byte[] before = Files.readAllBytes(file());
        for (StateBackup backup : List.of(backup(), backup().forced())) {
            String message = assertThrows(IOException.class, () -> backup.exportTo(file()))
                    .getMessage();
            assertTrue(message.endsWith("replace it with backup().overwriting()"), message);
            clusters.run(Duration.ofSeconds(2));
        }
        assertArrayEquals(before, Files.readAllBytes(file()));
        assertEquals(
                List.of("state.backup"), Arrays.asList(folder.toFile().list((dir, name) -> !name.equals("other"))));
    }

    @ParameterizedTest
    @CsvSource({"1, now", "3, now", "1, 0.9.0", "3, 0.9.0"})
    void emptyRestartReplacesTheBackupOnlyWhenTold(int members, String release) throws IOException {
        start(SimulatedClusters.of(members));
        export(file(), release);
        restartAll();
        assertRefused();
        put("a", "b", "c");
        assertRefused();

        assertEquals(3, backup().overwriting().forced().exportTo(file()));
        remove("a");
        assertEquals(2, backup().exportTo(file()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shrunkClusterReplacesItsBackup(int members) throws IOException {
        start(SimulatedClusters.of(members));
        export(file(), "now");
        remove("a");
        remove("b");
        assertEquals(0, backup().exportTo(file()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void restartFromStateFilesReplacesTheBackup(int members) throws IOException {
        start(SimulatedClusters.of(members).durable());
        export(file(), "now");
        remove("a");
        restartAll();
        assertEquals(1, backup().exportTo(file()));
    }

    @ParameterizedTest
    @CsvSource({"1, now", "3, now", "1, 0.9.0", "3, 0.9.0"})
    void importAllowsToReplaceTheBackup(int members, String release) throws IOException {
        start(SimulatedClusters.of(members));
        export(file(), release);
        restartAll();
        settle(clusters.cluster(0).state().backup().importFrom(file()));
        remove("a");
        assertEquals(1, backup().exportTo(file()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "c"})
    void smallSideOfASplitDoesNotReplaceTheLargeSidesBackup(String written) throws IOException {
        start(SimulatedClusters.of(5));
        backup().exportTo(file());
        clusters.run(MINUTE).isolate(3, 4).run(MINUTE);
        settle(clusters.cluster(0).state().map("m", Codec.TEXT).put(written, "on the large side"));
        export(file(), "now");
        backup().exportTo(folder.resolve("other"));
        assertRefused();

        clusters.heal().run(MINUTE.multipliedBy(3));
        remove("b");
        assertEquals(written.equals("a") ? 1 : 2, backup().exportTo(file()));
    }

    /** Any member exports to one file, between splits and heals. No key is deleted, so no backup may lack one of the last. */
    @Seeded(5)
    void noExportLosesAKeyOfTheLastBackup(long seed) throws IOException {
        clusters = SimulatedClusters.of(4).seed(seed).seeds(0, 1, 2, 3).start().run(MINUTE);
        SplittableRandom random = new SplittableRandom(seed);
        Path file = Files.createTempFile("hearsay-", ".backup");
        Set<String> saved = Set.of();
        try {
            for (int step = 0; step < 12; step++) {
                if (step % 4 == 1) {
                    clusters.isolate(0, random.nextInt(1, 4));
                } else if (step % 4 == 0) {
                    clusters.heal();
                }
                State state = clusters.run(MINUTE).cluster(random.nextInt(4)).state();
                settle(state.map("m", Codec.TEXT).put("key" + step, ""));
                try {
                    state.backup().exportTo(file);
                    Set<String> keys = state.map("m", Codec.TEXT).all().keySet();
                    assertTrue(keys.containsAll(saved), "an export of " + keys + " has replaced one of " + saved);
                    saved = Set.copyOf(keys);
                } catch (IOException refused) {
                    assertTrue(step % 4 != 0, "an export is refused although the split has healed");
                }
            }
        } finally {
            Files.delete(file);
        }
    }

    /** The record of the export can arrive before the writes, which take many messages. */
    @Test
    void memberThatIsCatchingUpAfterASplitDoesNotReplaceTheBackup() throws IOException {
        start(SimulatedClusters.of(5).network(Network.lan().withBandwidth(1_000_000)));
        clusters.isolate(3, 4).run(MINUTE);
        Map<String, String> rows = new TreeMap<>();
        IntStream.range(0, 1000)
                .forEach(i -> rows.put("row" + i, Long.toString(Prng.mix(i)).repeat(10)));
        settle(clusters.cluster(0).state().map("m", Codec.TEXT).putAll(rows));
        export(file(), "now");
        clusters.heal();
        for (int attempt = 0; attempt < 10_000; attempt++) {
            int known = state().map("m", Codec.TEXT).size();
            // A state that has not changed gets the same verdict.
            if (known > 2) {
                try {
                    assertEquals(1002, backup().exportTo(file()));
                    return;
                } catch (IOException | BackupNotNow refused) {
                    assertEquals(known, state().map("m", Codec.TEXT).size());
                }
            }
            clusters.run(Duration.ofMillis(20));
        }
        fail("the member has never replaced the backup");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void clusterThatHasGoneBackToOldStateFilesDoesNotReplaceTheBackup(int members) throws IOException {
        start(SimulatedClusters.of(members).durable());
        export(file(), "now");
        StoreCopy old = clusters.copyStore(0);
        put("c");
        export(file(), "now");
        IntStream.range(0, members).forEach(node -> clusters.crash(node).restoreStore(node, old));
        IntStream.range(0, members).forEach(clusters::restart);
        clusters.joinAll(MINUTE).run(MINUTE);
        assertRefused();

        settle(backup().importFrom(file()));
        remove("a");
        assertEquals(2, backup().exportTo(file()));
    }

    @Test
    void nightlyExportGoesOnWhenDeletionsAreForgotten() throws IOException {
        start(SimulatedClusters.of(2)
                .config(Config.lan().toBuilder().reapFailedAfter(MINUTE).build())
                .state(StateConfig.DEFAULTS.with(config -> config.graceNanos = MINUTE.toNanos())));
        export(file(), "now");
        remove("a");
        clusters.await(
                () -> state().stats().get("entries").equals(state().stats().get("live")), Duration.ofHours(1));
        assertEquals(1, backup().exportTo(file()));
    }

    @Test
    void jobsThatStopRightAfterTheirExportReplaceEachOthersBackupAndLeaveABoundedHistory() throws IOException {
        start(SimulatedClusters.of(2).seeds(0));
        for (int job = 0; job < 110; job++) {
            clusters.await(state().map("m", Codec.TEXT).put("a", "of job " + job), MINUTE);
            assertEquals(2, backup().exportTo(file()));
            clusters.await(clusters.terminate(1), MINUTE);
            clusters.await(clusters.restart(1).ready(), MINUTE);
            clusters.run(Duration.ofSeconds(1));
        }
        long spans = clusters.simulation().node(0).core().state().entries().values().stream()
                .filter(entry -> !entry.deleted() && entry.id().collection().equals(ReservedMaps.HISTORY))
                .count();
        assertEquals(101, spans);
    }

    @Test
    void historyOutlivesEveryProcessAndEveryWrite() throws IOException {
        start(SimulatedClusters.of(3));
        export(file(), "now");
        put("a", "b");
        for (int node = 0; node < 3; node++) {
            clusters.crash(node).restart(node);
            clusters.joinAll(MINUTE).run(Duration.ofSeconds(10));
        }
        assertEquals(2, backup().exportTo(file()));
        assertEquals(List.of("m"), List.copyOf(state().snapshot().names(StateType.MAP)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"now", "0.9.0"})
    void importOfAnOlderBackupDoesNotReplaceTheNewer(String release) throws IOException {
        start(SimulatedClusters.of(1));
        Path older = folder.resolve("other");
        export(older, release);
        put("c");
        export(file(), release);
        restartAll();
        settle(backup().importFrom(older));
        assertRefused();
    }

    @Test
    void clockThatWasSetBackDoesNotPassForAnOldCluster() throws IOException {
        start(SimulatedClusters.of(1));
        export(file(), "now");
        clusters.setClock(0, Duration.ofHours(-1));
        restartAll();
        put("c");
        assertRefused();
    }

    @Test
    void fullStateStillExportsAndImports() throws IOException {
        start(SimulatedClusters.of(1).state(StateConfig.DEFAULTS.with(limits -> limits.maxEntries = 2)));
        export(file(), "now");
        put("a");
        assertEquals(2, backup().exportTo(file()));
        restartAll();
        settle(backup().importFrom(file()));
        assertEquals(2, backup().exportTo(file()));
    }

    @Test
    void fullStateRecordsItsExport() throws IOException {
        start(SimulatedClusters.of(2).state(StateConfig.DEFAULTS.with(limits -> limits.maxEntries = 10)));
        put("c", "d", "e", "f", "g", "h", "i", "j");
        export(file(), "now");
        put("a");
        assertEquals(10, backup().exportTo(file()));
        put("b");
        settle(backup().importFrom(file()));
    }

    @Test
    void truncatedBackupIsProtectedButAnotherFileIsNot() throws IOException {
        start(SimulatedClusters.of(1));
        export(file(), "now");
        byte[] whole = Files.readAllBytes(file());
        Files.write(file(), Arrays.copyOf(whole, whole.length - 10));
        restartAll();
        assertRefused();
        Files.write(file(), new byte[0]);
        assertEquals(0, backup().exportTo(file()));
    }
}
