package dev.hearsay.node.shutdown;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stopping a whole cluster reports no loss, but stopping one side of a split does. */
@Tag("slow")
class LastMemberTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private SimulatedClusters pool;

    @ParameterizedTest
    @ValueSource(ints = {0, 300, 20_000})
    void stoppingAllAfterAPowerCutAndAForceLeaveIsNoError(int millisApart) {
        startThree("n0,n1").powerOff(2).run(MINUTE);
        addFourth().await(pool.cluster(0).forceLeave("n2", false), MINUTE);
        pool.run(MINUTE);

        assertFalse(reportsLoss(millisApart, 3, 0, 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 300, 20_000})
    void newMemberDoesNotReplaceASilentOne(int millisApart) {
        startThree("n0,n1").powerOff(2).run(MINUTE);
        addFourth().run(MINUTE);

        assertTrue(reportsLoss(millisApart, 3, 0, 1));
    }

    @Test
    void lastHolderOfPartitionsRecognizesACrashWithoutSharedState() {
        startThree("n0")
                .cluster(0)
                .partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(8)
                .onRelease(partition -> new byte[1])
                .build();
        pool.crash(1).crash(2).run(MINUTE);

        assertFalse(pool.await(pool.cluster(0).shutdown(), MINUTE).lostData());
    }

    @ParameterizedTest
    @CsvSource({"false, true, true", "false, false, true", "true, true, true", "true, false, false"})
    void restartingMembersCountUnlessAllRestartWithNothingUnconfirmed(boolean restarts, boolean writes, boolean lost) {
        Cluster last = startThree("n0").cluster(0);
        var flags = last.state().map("flags", Codec.TEXT);
        pool.await(flags.put("old", "v"), MINUTE);
        for (int node = 1; node <= 2; node++) {
            pool.run(ofSeconds(5)).await(pool.cluster(node).announceRestart(MINUTE), MINUTE);
            pool.crash(node);
        }
        if (writes) {
            pool.await(flags.put("new", "v"), MINUTE);
        }

        pool.await(restarts ? last.announceRestart(MINUTE) : last.leave(), ofSeconds(8));

        assertEquals(lost, last.gracefulLeave().report().orElseThrow().lostData());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 300, 60_000})
    void newMemberLearnsOfASeedThatIsCutOff(int millisApart) {
        startThree("n0,n1,n2").isolate(2).run(MINUTE).cluster(3).seeds(Seeds.of("n0,n1,n2"));
        pool.run(MINUTE);

        assertTrue(reportsLoss(millisApart, 0, 1, 3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "close"})
    void newMemberKnowsOfTheOtherSideHoweverTheOlderMemberEnds(String end) {
        startThree("n0").partition(List.of(0, 3), List.of(1, 2)).run(MINUTE);
        addFourth().run(ofSeconds(1));
        if (end.equals("crash")) {
            pool.crash(0);
        } else {
            pool.cluster(0).close();
        }

        assertTrue(reportsLossAfter(MINUTE, 3));
    }

    /** The times cover the join, the newcomer's questions, and its first fetch. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newMemberIsNotTheLastIfTheOlderMemberCrashesDuringItsJoin(boolean powerOff) {
        for (int micros = 0; micros <= 6000; micros += 500) {
            startThree("n0").partition(List.of(0, 3), List.of(1, 2)).run(MINUTE);
            addFourth().run(Duration.ofNanos(1000L * micros));
            pool = powerOff ? pool.powerOff(0) : pool.crash(0);
            // Without this, a machine without power would itself be expected back.
            pool.run(MINUTE).await(pool.cluster(3).forceLeave("n0", false), MINUTE);

            assertTrue(reportsLossAfter(MINUTE, 3), "after " + micros + " microseconds");
        }
    }

    @Test
    void newMemberOfALargeClusterLearnsOfAMemberThatIsCutOff() {
        pool = SimulatedClusters.of(40).seed(seed()).start();
        pool.clusters().subList(0, 39).forEach(member -> member.seeds(Seeds.of("n0")));
        pool.run(ofSeconds(10)).isolate(1).run(MINUTE).cluster(39).seeds(Seeds.of("n0"));

        assertTrue(pool.await(pool.run(ofSeconds(5)).cluster(39).forceLeave("n1", false), MINUTE));
    }

    @Test
    void newMemberExpectsAbsenteesAsLongAsOlderMembersWould() {
        leaveFourthAlone();

        assertTrue(reportsLossAfter(Duration.ofHours(23), 3));
    }

    @Test
    void memberThatRestartsUnnoticedLearnsWhoIsCutOff() {
        startThree("n0").isolate(2).run(MINUTE).powerOff(1).restart(1).seeds(Seeds.of("n0"));
        pool.run(MINUTE).crash(0);

        assertTrue(reportsLossAfter(MINUTE, 1));
    }

    @Test
    void doctorNamesAbsenteesThatNobodyLists() {
        leaveFourthAlone();

        assertEquals(
                2,
                pool.await(pool.cluster(3).conditions().examinePool(), MINUTE).notes().stream()
                        .filter(note -> note.name().equals("member_silent"))
                        .count());
    }

    @Test
    void newMemberWaitsForAnAbsenteeToTakeItsWrite() {
        leaveFourthAlone();
        pool.after(ofSeconds(8), () -> pool.heal().cluster(1).seeds(Seeds.of("n3")));

        assertFalse(reportsLoss(0, 3));
        assertEquals(
                "v",
                pool.run(MINUTE).cluster(1).state().map("flags", Codec.TEXT).get("k"));
    }

    @Test
    void newMembersPassOnThatTheirSideIsTooSmall() {
        leaveFourthAlone();
        pool.restart(0).seeds(Seeds.of("n3"));
        assertFalse(reportsLossAfter(MINUTE, 3));

        assertTrue(reportsLossAfter(MINUTE, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "force-leave", "return", "a day"})
    void newMemberStopsExpectingAbsenteesAfter(String evidence) {
        leaveFourthAlone();
        switch (evidence) {
            case "crash" -> pool.crash(1).crash(2).heal();
            case "force-leave" ->
                List.of("n1", "n2")
                        .forEach(name -> assertTrue(pool.await(pool.cluster(3).forceLeave(name, false), MINUTE)));
            case "return" -> {
                pool.heal().await(pool.cluster(3).join(pool.address(1)), MINUTE);
                assertFalse(reportsLossAfter(MINUTE, 1, 2));
            }
            default -> pool.powerOff(1).powerOff(2).run(Duration.ofDays(1));
        }

        assertFalse(reportsLoss(0, 3));
    }

    @Seeded(3)
    @ParameterizedTest
    @CsvSource({"true, true", "false, true", "false, false"})
    void stoppingPartitionHoldersWithTheirFrontEndsIsNoError(
            boolean holdersDrain, boolean frontEndsDrain, RandomSeeds seeds) {
        for (long seed : seeds) {
            pool = SimulatedClusters.of(4)
                    .seed(seed)
                    .seeds(0)
                    .tags(node -> Map.of("role", node < 2 ? "carts" : "web"))
                    .start()
                    .run(ofSeconds(5));
            for (int node = 0; node < 4; node++) {
                Cluster member = pool.cluster(node);
                if (node < 2) {
                    member.partitions()
                            .onConflictKeepOlder()
                            .among("role", "carts")
                            .count(8)
                            .onRelease(partition -> new byte[1])
                            .build();
                }
                if (node < 2 ? holdersDrain : frontEndsDrain) {
                    member.onShutdown(() -> {});
                }
            }
            pool.run(ofSeconds(5));

            assertFalse(reportsLoss(100, 0, 1, 2, 3));
        }
    }

    /** Within the longer timeout, the other member misses pings. */
    @Seeded(value = 3, always = 700001)
    @ParameterizedTest
    @CsvSource({"stops, 2", "stops, 20", "drains, 20", "restarts, 2", "restarts, 20"})
    void memberOnItsWayOutDoesNotExcuseAFailedHandoff(String other, int timeout, RandomSeeds seeds) {
        for (long seed : seeds) {
            pool = SimulatedClusters.of(2).seed(seed).seeds(0).start().run(ofSeconds(5));
            if (other.equals("drains")) {
                var _ = pool.cluster(0).onRequest("echo", request -> request.payload());
            }
            pool.cluster(0).gracefulLeave().drainPeriod(other.equals("restarts") ? Duration.ZERO : MINUTE);
            var _ = other.equals("restarts")
                    ? pool.cluster(0).announceRestart(MINUTE)
                    : pool.cluster(0).shutdown();
            pool.run(ofSeconds(1)).isolate(1).cluster(1).gracefulLeave().timeout(ofSeconds(timeout));

            assertTrue(reportsLoss(0, 1));
        }
    }

    @Test
    void firstEntryThatArrivesDuringAShutdownIsNoLoss() {
        startThree("n0,n1,n2").isolate(0).run(MINUTE);
        pool.cluster(1).state().map("flags", Codec.TEXT).put("k", "v").join();

        assertFalse(pool.await(pool.cluster(2).shutdown(), MINUTE).lostData());
    }

    private SimulatedClusters startThree(String seeds) {
        pool = SimulatedClusters.of(4).seed(seed()).start();
        pool.clusters().subList(0, 3).forEach(member -> member.seeds(Seeds.of(seeds)));
        return pool.run(ofSeconds(10));
    }

    private SimulatedClusters addFourth() {
        pool.cluster(3).seeds(Seeds.of("n0"));
        return pool;
    }

    /** Cuts n1 and n2 off. Then n3 joins n0, and n0 leaves. */
    private void leaveFourthAlone() {
        startThree("n0").partition(List.of(0, 3), List.of(1, 2)).run(MINUTE);
        addFourth();
        assertFalse(reportsLossAfter(MINUTE, 0));
        pool.exit(0);
    }

    private boolean reportsLossAfter(Duration time, int... nodes) {
        pool.run(time);
        return reportsLoss(5000, nodes);
    }

    /** Writes a key, stops the members in turn, and returns whether any of them reports a loss. */
    private boolean reportsLoss(int millisApart, int... nodes) {
        pool.await(
                pool.cluster(nodes[0])
                        .state()
                        .confirmedBy(0)
                        .map("flags", Codec.TEXT)
                        .put("k", "v"),
                MINUTE);
        List<CompletableFuture<ShutdownReport>> reports = new ArrayList<>();
        for (int node : nodes) {
            reports.add(pool.cluster(node).shutdown());
            pool.run(ofMillis(millisApart));
        }
        return reports.stream().anyMatch(report -> pool.await(report, MINUTE).lostData());
    }
}
