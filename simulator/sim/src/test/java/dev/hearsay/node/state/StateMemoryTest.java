package dev.hearsay.node.state;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Expired and deleted values make room, and stay gone. The limits are small, and all times are the defaults. */
@Tag("slow")
class StateMemoryTest implements OneSeed {
    /** A crowded state keeps a tombstone for 61 minutes. */
    private static final Duration TOMBSTONES_GONE = ofMinutes(62);

    private SimulatedClusters pool;
    private int tokens;

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void expiredValuesFreeTheirMemoryWithinMinutes(int members) {
        start(SimulatedClusters.of(members));

        writeTokens(1, 4000, ofMinutes(10));

        assertTrue(figure(members - 1, "live") <= 185, "values of three minutes");
        assertTrue(figure(members - 1, "bytes") < 1_000_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void freshKeysAtAThousandthOfTheLimitEachSecondAreNeverRefused(int members) {
        start(SimulatedClusters.of(members).state(limit(2000)));

        writeTokens(2, 16, ofMinutes(25));

        assertEquals(0, figure(members - 1, "refused_full"));
    }

    /** An earlier copy of a store can return with the deleted keys. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void loneMemberWithoutAStoreHasRoomMinutesAfterADeletion(boolean stored) {
        start(SimulatedClusters.of(1).state(limit(1000)).durable(node -> stored));
        var map = pool.cluster(0).state().map("jobs", Codec.TEXT);

        for (int job = 0; job < 4000; job++) {
            var _ = map.put("job-" + job, "running");
            var _ = map.remove("job-" + job);
            pool.run(Duration.ofMillis(250));
        }

        assertEquals(stored, figure(0, "refused_full") > 0);
    }

    @Test
    void membersThatLeaveWithoutAStoreHoldNothingUp() {
        start(SimulatedClusters.of(4).state(limit(1000)));
        writeTokens(1, 16, ofMinutes(16));

        await(pool.terminate(3));
        await(pool.terminate(2));
        pool.restartElsewhere(2);
        writeTokens(1, 16, ofMinutes(25));

        assertEquals(0, figure(2, "refused_full"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void clearedStateTakesAFullLoadAgain(int members) {
        start(SimulatedClusters.of(members).state(limit(500)));
        fill(0, "old", 500);
        await(map(0).clear());
        pool.run(TOMBSTONES_GONE);

        fill(0, "new", 500);

        assertEquals(500, map(members - 1).size());
    }

    @Test
    void memberWithHigherLimitsFollowsALargeDrop() {
        start(SimulatedClusters.of(2).stateOf(node -> limit(node == 0 ? 6000 : 60_000)));
        fill(0, "old", 6000);
        await(map(0).clear());
        pool.run(TOMBSTONES_GONE);

        fill(0, "new", 6000);

        assertEquals(6000, figure(1, "entries"));
    }

    @Test
    void membersThatRefuseEachOthersEntriesMakeRoom() {
        start(SimulatedClusters.of(2).state(limit(100)));
        pool.isolate(0);
        fill(0, "left", 100);
        fill(1, "right", 100);
        pool.heal().run(ofMinutes(2));

        await(map(0).clear());
        pool.run(ofMinutes(3));

        assertEquals(map(1).all(), map(0).all());
    }

    /** Each side fills its state, and the keys that one side has deleted sort behind those that the other has added. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fullStateGivesUpTombstonesForLiveValuesAndBringsNoDeletedValueBack(boolean stored) {
        start(SimulatedClusters.of(3).durable(node -> stored).state(limit(100)));
        fill(0, "old", 50);
        pool.isolate(2);
        fill(2, "gone", 50);
        await(map(2).clear());
        fill(0, "new", 50);
        Map<String, String> added = new TreeMap<>(map(0).all());
        added.keySet().removeIf(key -> key.startsWith("old"));

        pool.run(ofMinutes(3)).heal().run(ofMinutes(3));

        for (int node = 0; node < 3; node++) {
            assertEquals(added, map(node).all());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"split", "pause", "crash", "leave"})
    void fullStateKeepsDeletionsForAnAbsentMemberThatANewcomerHasNeverMet(String absence) {
        boolean stored = absence.equals("crash") || absence.equals("leave");
        start(SimulatedClusters.of(3).durable(node -> stored && node == 2).state(limit(100)));
        fill(0, "old", 100);
        switch (absence) {
            case "split" -> pool.isolate(2);
            case "pause" -> pool.pause(2);
            case "crash" -> pool.crash(2);
            default -> await(pool.terminate(2));
        }
        pool.run(ofMinutes(1));
        await(map(0).clear());
        pool.crash(1).restart(1);
        pool.run(ofMinutes(50));
        String refusal =
                assertThrows(CompletionException.class, () -> fill(0, "new", 1)).getMessage();
        assertTrue(refusal.contains(stored ? "in about 11 minutes" : "force-leave"), refusal);
        assertEquals(100, figure(1, "entries"));

        switch (absence) {
            case "split" -> pool.heal();
            case "pause" -> pool.resume(2);
            default -> pool.restart(2);
        }
        pool.run(ofMinutes(3));

        assertEquals(Map.of(), map(2).all());
        pool.run(ofMinutes(9));
        fill(0, "new", 100);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fullStateKeepsDeletionsForAMemberThatNobodyLists(boolean stored) {
        pool = SimulatedClusters.of(3)
                .durable(node -> stored)
                .state(limit(100))
                .seed(seed())
                .seeds(0, 1)
                .start();
        pool.run(ofSeconds(20));
        fill(0, "old", 100);
        pool.isolate(2).run(ofMinutes(2));
        replace(0);
        replace(1);
        assertTrue(pool.cluster(0).member("n2").isEmpty());

        await(map(0).clear());
        pool.run(ofMinutes(10)).heal().run(ofMinutes(3));

        assertEquals(Map.of(), map(2).all());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40})
    void fullStateKeepsDeletionsForAMemberThatIsForcedToLeave(int secondsAfterTheCut) {
        start(SimulatedClusters.of(3).state(limit(100)));
        fill(0, "old", 100);
        pool.isolate(2).run(ofSeconds(secondsAfterTheCut));
        await(pool.cluster(0).forceLeave("n2", false));

        await(map(0).clear());
        pool.run(ofMinutes(5)).heal().run(ofMinutes(3));

        assertEquals(Map.of(), map(2).all());
    }

    @Test
    void fullStateKeepsDeletionsForARestoredCopyOfAStore() {
        start(SimulatedClusters.of(2).durable(node -> node == 1).state(limit(100)));
        fill(0, "old", 100);
        var copy = pool.copyStore(1);
        await(map(0).clear());

        pool.run(ofMinutes(10)).crash(1).restoreStore(1, copy).restart(1);
        pool.run(ofMinutes(1));

        assertEquals(Map.of(), map(1).all());
    }

    @Test
    void fullStateKeepsRecentDeletionsForAMemberThatHasBeenAwayForHours() {
        start(SimulatedClusters.of(3).state(limit(100)));
        fill(0, "old", 100);
        pool.isolate(2).run(Duration.ofHours(2));

        await(map(0).clear());
        pool.run(ofMinutes(10)).heal().run(ofMinutes(3));

        assertEquals(Map.of(), map(2).all());
    }

    @ParameterizedTest
    @ValueSource(strings = {"split", "pause", "split and deploy"})
    void fullStateRefusesWritesRatherThanForgetWhatASilentMemberHasMissed(String absence) {
        pool = SimulatedClusters.of(3)
                .state(limit(100))
                .seed(seed())
                .seeds(0, 1)
                .start();
        pool.run(ofSeconds(20));
        fill(0, "old", 100);
        (absence.equals("pause") ? pool.pause(2) : pool.isolate(2)).run(ofSeconds(1));
        await(map(0).clear());
        pool.run(Duration.ofHours(2));
        if (absence.endsWith("deploy")) {
            replace(0);
            replace(1);
        }
        pool.run(ofMinutes(5));
        assertThrows(CompletionException.class, () -> fill(0, "new", 1));

        (absence.equals("pause") ? pool.resume(2) : pool.heal()).run(ofMinutes(15));

        List.of(0, 1, 2).forEach(node -> assertEquals(Map.of(), map(node).all()));
        fill(0, "new", 100);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "force-leave"})
    void fullStateKeepsNoDeletionsForAMemberThatHasEnded(String evidence) {
        start(SimulatedClusters.of(3).state(limit(100)));
        fill(0, "old", 100);
        (evidence.equals("crash") ? pool.crash(2) : pool.powerOff(2)).run(ofSeconds(1));
        await(map(0).clear());
        pool.run(TOMBSTONES_GONE);
        if (evidence.equals("force-leave")) {
            await(pool.cluster(0).forceLeave("n2", false));
            pool.run(ofMinutes(1));
        }

        fill(0, "new", 100);
    }

    @Test
    void fullStateForgetsDeletionsThatASilentMemberHasSeen() {
        start(SimulatedClusters.of(3).state(limit(100)));
        fill(0, "old", 100);
        await(map(0).clear());
        pool.run(ofMinutes(5)).isolate(2).run(TOMBSTONES_GONE);

        fill(0, "new", 100);
    }

    @Test
    void roomReturnsAfterAllMembersOfAFullStateWereReplaced() {
        pool = SimulatedClusters.of(3)
                .state(limit(100))
                .seed(seed())
                .seeds(0, 1)
                .start();
        pool.run(ofSeconds(20));
        fill(0, "old", 100);
        for (int node = 0; node < 3; node++) {
            replace(node);
        }

        await(map(0).clear());
        pool.run(TOMBSTONES_GONE);

        fill(0, "new", 100);
    }

    @Test
    void firstMemberOfAColdStartKeepsDeletionsForTheOthers() {
        start(SimulatedClusters.of(2).durable().state(limit(100)));
        fill(0, "old", 100);
        pool.run(ofMinutes(2)).crash(1);
        await(map(0).clear());
        pool.crash(0).restart(0);

        pool.run(ofMinutes(20)).restart(1);
        pool.run(ofMinutes(1));

        assertEquals(Map.of(), map(1).all());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void clocksThatJumpAheadTogetherFreeNoValueEarly(int members) {
        start(SimulatedClusters.of(members));
        await(map(0).put("session", "v", Duration.ofHours(2)));

        for (Duration error : new Duration[] {Duration.ofDays(1), Duration.ZERO}) {
            for (int node = 0; node < members; node++) {
                pool.setClock(node, error);
            }
            pool.run(ofMinutes(20));
        }

        assertEquals("v", map(0).get("session"));
    }

    @Test
    void warningNamesExpiredValuesTombstonesAndEndedProcesses() {
        start(SimulatedClusters.of(2).state(limit(100)));
        for (int i = 0; i < 40; i++) {
            await(pool.cluster(1).state().counter("c" + i).add(1));
        }
        fill(0, "old", 12);
        await(map(0).clear());
        writeTokens(20, 1, ofSeconds(1));
        pool.crash(1).run(ofSeconds(70));

        fill(0, "new", 8);

        String warning = pool.cluster(0).conditions().current().toString();
        assertTrue(
                warning.contains("counter entries of stopped processes (50 %), expired values (25 %), "
                        + "tombstones of deleted or expired values (15 %), live map entries (10 %)"),
                warning);
    }

    private static StateConfig limit(int entries) {
        return StateConfig.DEFAULTS.with(limits -> limits.maxEntries = entries);
    }

    private void start(SimulatedClustersBuilder builder) {
        pool = builder.seed(seed()).seeds(0).start().run(ofSeconds(20));
    }

    private void replace(int node) {
        await(pool.terminate(node));
        pool.restart(node);
        pool.run(ofSeconds(5));
    }

    private void writeTokens(int perSecond, int bytes, Duration time) {
        for (long second = 0; second < time.toSeconds(); second++) {
            CompletableFuture<?>[] writes = new CompletableFuture<?>[perSecond];
            for (int i = 0; i < perSecond; i++) {
                writes[i] = map(0).put("token" + tokens++, "v".repeat(bytes), ofMinutes(1));
            }
            pool.run(ofSeconds(1));
            await(CompletableFuture.allOf(writes));
        }
    }

    private void fill(int node, String prefix, int keys) {
        Map<String, String> values = new TreeMap<>();
        for (int i = 0; i < keys; i++) {
            values.put(prefix + i, "v");
        }
        await(map(node).putAll(values));
        pool.run(ofSeconds(15));
    }

    private State.SharedMap<String> map(int node) {
        return pool.cluster(node).state().confirmedBy(0).map("m", Codec.TEXT);
    }

    private long figure(int node, String name) {
        return Long.parseLong(pool.cluster(node).state().stats().get(name));
    }

    private void await(CompletableFuture<?> future) {
        pool.await(future, ofMinutes(1));
    }
}
