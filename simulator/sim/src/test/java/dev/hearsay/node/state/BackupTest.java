package dev.hearsay.node.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.InvalidBackup;
import dev.hearsay.api.State;
import dev.hearsay.api.StateBackup.Existing;
import dev.hearsay.api.StateBackup.Imported;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What an import means for each type, in a running cluster and in a new one. */
class BackupTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private SimulatedClusters clusters = start(seed(), config -> {});

    private static SimulatedClusters start(long seed, Consumer<StateConfig.Changes> limits) {
        return SimulatedClusters.of(3)
                .seed(seed)
                .state(StateConfig.DEFAULTS.with(limits))
                .start()
                .joinAll(MINUTE)
                .run(MINUTE);
    }

    private State state(int node) {
        return clusters.cluster(node).state();
    }

    private State.SharedMap<String> map(int node) {
        return state(node).map("m", Codec.TEXT);
    }

    private void settle(CompletableFuture<?>... writes) {
        clusters.await(CompletableFuture.allOf(writes), MINUTE);
        clusters.run(Duration.ofSeconds(10));
    }

    private byte[] export() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        state(0).backup().exportTo(out);
        return out.toByteArray();
    }

    private CompletableFuture<Imported> begin(int node, byte[] backup, Existing existing) throws IOException {
        return state(node).backup().importFrom(new ByteArrayInputStream(backup), existing);
    }

    private Imported restore(byte[] backup, Existing existing) throws IOException {
        CompletableFuture<Imported> imported = begin(1, backup, existing);
        settle(imported);
        return imported.join();
    }

    private void assertEverywhere(String expected) {
        for (int node = 0; node < clusters.size(); node++) {
            State state = state(node);
            assertEquals(
                    expected,
                    map(node).all() + " " + state.set("s", Codec.TEXT).all() + " "
                            + state.counter("c").value() + " "
                            + state.register("r", Codec.TEXT).values().stream()
                                    .sorted()
                                    .toList(),
                    clusters.name(node));
        }
    }

    private byte[] backupOfEachType() throws IOException {
        settle(
                map(0).put("a", "1"),
                map(1).put("b", "2"),
                state(0).set("s", Codec.TEXT).add("x"),
                state(2).set("s", Codec.TEXT).add("x"),
                state(0).counter("c").add(5),
                state(2).counter("c").add(-2),
                state(0).register("r", Codec.TEXT).set("ann"),
                state(2).register("r", Codec.TEXT).set("bob"),
                state(0).fact("zone", new byte[1]));
        assertEverywhere("{a=1, b=2} [x] 3 [ann, bob]");
        return export();
    }

    private void changeEachType() {
        settle(
                map(0).remove("a"),
                map(0).put("b", "later"),
                map(0).put("c", "new"),
                state(0).set("s", Codec.TEXT).remove("x"),
                state(0).set("s", Codec.TEXT).add("y"),
                state(0).counter("c").add(10),
                state(1).register("r", Codec.TEXT).set("eve"));
    }

    private byte[] backupOfKeys(int keys, int valueBytes) throws IOException {
        CompletableFuture<?>[] writes = new CompletableFuture<?>[keys];
        Arrays.setAll(writes, i -> map(0).put("k" + i, "v".repeat(valueBytes)));
        settle(writes);
        return export();
    }

    @Test
    void aNewClusterGetsEverythingButFactsAndASecondImportChangesNothing() throws IOException {
        byte[] backup = backupOfEachType();
        clusters = start(seed() + 1, config -> {});
        assertEquals(8, restore(backup, Existing.OVERWRITE).written());
        assertEverywhere("{a=1, b=2} [x] 3 [ann, bob]");
        assertEquals(Map.of(), state(0).snapshot().facts("n0"));

        Imported again = restore(backup, Existing.OVERWRITE);
        assertEquals(List.of(0L, 8L), List.of(again.written(), again.unchanged()));
        assertEverywhere("{a=1, b=2} [x] 3 [ann, bob]");

        changeEachType();
        assertEverywhere("{b=later, c=new} [y] 13 [eve]");
    }

    @Test
    void deletedAndOverwrittenValuesComeBackAndLaterAdditionsStay() throws IOException {
        byte[] backup = backupOfEachType();
        changeEachType();
        restore(backup, Existing.OVERWRITE);
        assertEverywhere("{a=1, b=2, c=new} [x, y] 13 [ann, bob]");
    }

    @Test
    void keysComeBackAfterTheirTombstonesAreGone() throws IOException {
        byte[] backup = backupOfEachType();
        changeEachType();
        clusters.run(Duration.ofHours(3));
        restore(backup, Existing.OVERWRITE);
        assertEverywhere("{a=1, b=2, c=new} [x, y] 13 [ann, bob]");
    }

    @Test
    void keepingExistingValuesAddsOnlyWhatIsMissing() throws IOException {
        byte[] backup = backupOfEachType();
        changeEachType();
        restore(backup, Existing.KEEP);
        assertEverywhere("{a=1, b=later, c=new} [x, y] 13 [eve]");
    }

    @Test
    void twoImportsOnBothSidesOfASplitCountOnce() throws IOException {
        byte[] backup = backupOfEachType();
        clusters = start(seed() + 1, config -> {}).isolate(0);
        CompletableFuture<Imported> cutOff = begin(0, backup, Existing.OVERWRITE);
        settle(begin(1, backup, Existing.OVERWRITE));
        assertInstanceOf(
                UnconfirmedWriteException.class,
                assertThrows(CompletionException.class, () -> clusters.await(cutOff, MINUTE))
                        .getCause());
        assertEquals(3, state(0).counter("c").value());
        clusters.heal().run(MINUTE.multipliedBy(3));
        assertEverywhere("{a=1, b=2} [x] 3 [ann, bob]");
    }

    @Test
    void aLaterBackupRaisesACounterThatAnEarlierOneRestored() throws IOException {
        byte[] earlier = backupOfEachType();
        changeEachType();
        byte[] later = export();
        clusters = start(seed() + 1, config -> {});
        for (byte[] backup : List.of(earlier, later, earlier)) {
            restore(backup, Existing.OVERWRITE);
        }
        assertEquals(13, state(2).counter("c").value());
    }

    @Test
    void aCounterThatExpiredDuringAnAbsenceDoesNotRegainItsCounts() {
        settle(state(0).counter("c").add(5));
        clusters.isolate(2);
        settle(state(0).counter("c").add(1, MINUTE));
        clusters.run(MINUTE.multipliedBy(2));
        settle(state(0).counter("c").add(-1));
        clusters.heal().run(MINUTE.multipliedBy(3));
        assertEquals(-1, state(0).counter("c").value());
        assertEquals(-1, state(2).counter("c").value());
    }

    @Test
    void entriesExpireWhenTheyWouldHave() throws IOException {
        settle(map(0).put("soon", "1", MINUTE), map(0).put("later", "2", MINUTE.multipliedBy(5)));
        byte[] backup = export();
        settle(map(0).remove("later"));
        clusters.run(MINUTE.multipliedBy(3));
        assertEquals(1, restore(backup, Existing.OVERWRITE).expired());
        assertEquals(Map.of("later", "2"), map(2).all());
        clusters.run(MINUTE.multipliedBy(2));
        assertNull(map(2).get("later"));
    }

    @Test
    void aBackupThatIsCutAtItsLastByteChangesNothing() throws IOException {
        byte[] backup = backupOfKeys(1500, 1);
        clusters = start(seed() + 1, config -> {});
        assertThrows(InvalidBackup.class, () -> begin(1, Arrays.copyOf(backup, backup.length - 1), Existing.OVERWRITE));
        settle();
        assertEverywhere("{} [] 0 []");
        assertEquals(1500, restore(backup, Existing.OVERWRITE).written());
    }

    @Test
    void aBackupThatDoesNotFitBesideTheStateChangesNothing() throws IOException {
        byte[] backup = backupOfKeys(1000, 100);
        Map<String, Consumer<StateConfig.Changes>> limits = Map.of(
                "maxEntries", config -> config.maxEntries = 1000,
                "maxBytes", config -> config.maxBytes = 305_000,
                "maxValueBytes", config -> config.maxValueBytes = 99);
        limits.forEach((limit, change) -> {
            clusters = start(seed() + 1, change);
            settle(map(0).put("own", "1"));
            String message = assertThrows(IllegalStateException.class, () -> begin(1, backup, Existing.OVERWRITE))
                    .getMessage();
            assertTrue(message.contains(limit), message);
            settle();
            assertEverywhere("{own=1} [] 0 []");
        });
    }

    @Test
    void aFullStateTakesItsOwnBackup() throws IOException {
        clusters = start(seed() + 1, config -> config.maxEntries = 100);
        byte[] backup = backupOfKeys(100, 1);
        settle(map(0).put("k7", "other"));
        assertEquals(1, restore(backup, Existing.OVERWRITE).written());
    }

    private static void slow(StateConfig.Changes config) {
        config.bytesPerSecond = 200_000;
        config.maxBacklogBytes = 50_000;
    }

    @Test
    void anImportLeavesRoomForTheApplicationsWrites() throws IOException {
        byte[] backup = backupOfKeys(2000, 500);
        clusters = start(seed() + 1, BackupTest::slow);
        CompletableFuture<Imported> imported = begin(1, backup, Existing.OVERWRITE);
        assertThrows(IllegalStateException.class, () -> begin(1, backup, Existing.OVERWRITE));
        int writes = 0;
        for (; !imported.isDone(); writes++) {
            clusters.await(state(1).counter("c").add(1), MINUTE);
            clusters.run(Duration.ofMillis(20));
        }
        assertTrue(writes > 50, "the import was not held back: " + writes);
        clusters.await(() -> map(2).size() == 2000, MINUTE);
    }

    @Test
    void anImportRidesOutOverruns() throws IOException {
        byte[] backup = backupOfKeys(20, 500);
        clusters = start(seed() + 1, config -> config.maxBacklogBytes = 1);
        // The import's first batch finds this write in the backlog.
        var _ = state(1).confirmedBy(0).counter("c").add(1);
        assertEquals(20, restore(backup, Existing.OVERWRITE).written());
        assertTrue(Long.parseLong(state(1).stats().get("overruns")) > 0);
        clusters.await(() -> map(2).size() == 20, MINUTE);
    }

    @Test
    void aCancelledImportStopsAndCanBeRepeated() throws IOException {
        byte[] backup = backupOfKeys(2000, 500);
        clusters = start(seed() + 1, BackupTest::slow);
        CompletableFuture<Imported> imported = begin(1, backup, Existing.OVERWRITE);
        clusters.run(Duration.ofSeconds(1));
        assertFalse(imported.isDone());
        imported.cancel(false);
        settle();
        int before = map(1).size();
        assertEquals(2000 - before, restore(backup, Existing.OVERWRITE).written());
        assertTrue(before > 0 && before < 2000, before + " keys");
    }
}
