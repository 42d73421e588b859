package dev.hearsay.node.shutdown;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.Codec;
import dev.hearsay.api.GracefulLeave.WhenLate;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.State;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.service.Service;
import dev.hearsay.node.NodeCluster;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every orderly stop hands its data over, or says that it has not. */
@SuppressWarnings("FutureReturnValueIgnored") // The effects are asserted.
class ShutdownTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final RequestType<byte[], byte[]> WORK = RequestType.of("work");

    private SimulatedClusters pool;

    private void start(int members, long seed) {
        pool = SimulatedClusters.of(members).seed(seed).seeds(0).start().run(ofSeconds(10));
    }

    private State.SharedMap<String> map(int node) {
        return pool.cluster(node).state().confirmedBy(0).map("orders", Codec.TEXT);
    }

    private void write(int node, int keys) {
        pool.await(
                map(node)
                        .putAll(IntStream.range(0, keys)
                                .boxed()
                                .collect(Collectors.toMap(i -> node + "/" + i, i -> "v".repeat(100)))),
                MINUTE);
    }

    private Duration close(int node) {
        Duration began = pool.now();
        pool.cluster(node).close();
        pool.await(pool.cluster(node).closed(), MINUTE);
        return pool.now().minus(began);
    }

    private Duration closeWithoutGoodbye(int node) {
        ((NodeCluster<?>) pool.cluster(node)).closeWithoutGoodbye();
        return close(node);
    }

    private ShutdownReport report(int node) {
        return pool.cluster(node).gracefulLeave().report().orElseThrow();
    }

    private Status statusOfN1() {
        return pool.cluster(0).member("n1").orElseThrow().status();
    }

    private void serve(int node, long millis) {
        pool.cluster(node).onRequestAsync(WORK, request -> {
            CompletableFuture<byte[]> reply = new CompletableFuture<>();
            pool.scheduler(node).schedule(() -> reply.complete(new byte[0]), millis, TimeUnit.MILLISECONDS);
            return reply;
        });
    }

    @Test
    void closeHandsWritesOverAndLeaves() {
        start(3, seed());
        write(1, 2000);

        assertEquals(0, close(1).toSeconds());

        pool.await(() -> map(0).size() == 2000 && statusOfN1() == Status.LEFT, MINUTE);
        assertFalse(report(1).lostData());
    }

    @Test
    void closeHandsOverWritesOfEveryType() {
        start(3, seed());
        State own = pool.isolate(1).cluster(1).state().confirmedBy(0);
        own.counter("visits").add(7);
        own.set("hosts", Codec.TEXT).add("a");
        own.register("mode", Codec.TEXT).set("on");
        pool.run(ofSeconds(2)).heal();

        close(1);

        State other = pool.run(MINUTE).cluster(0).state();
        assertEquals(7, other.counter("visits").value(), "the counter is lost");
        assertTrue(other.set("hosts", Codec.TEXT).contains("a"));
        assertEquals(List.of("on"), other.register("mode", Codec.TEXT).values());
    }

    @Test
    void memberWithAStateFileWaitsForTheEndOfACut() {
        pool = SimulatedClusters.of(3)
                .seed(seed())
                .seeds(0)
                .durable(node -> true)
                .start()
                .run(ofSeconds(10));
        pool.isolate(1).after(ofSeconds(18), pool::heal);
        write(1, 1);

        pool.await(pool.cluster(1).leave(), MINUTE);

        assertEquals(1, map(0).size(), "the write is lost");
    }

    @Test
    void closeWithoutGoodbyeHandsWritesOverAndLooksLikeAFailure() {
        start(3, seed());
        write(1, 2000);

        assertEquals(0, closeWithoutGoodbye(1).toSeconds());

        pool.await(() -> map(0).size() == 2000 && statusOfN1() == Status.FAILED, MINUTE);
        assertFalse(report(1).lostData());
    }

    @Test
    void closeKeepsARestartThatIsBeingAnnounced() {
        start(3, seed());
        pool.cluster(1).announceRestart(MINUTE);

        close(1);

        assertTrue(pool.run(ofSeconds(5)).cluster(0).member("n1").orElseThrow().restarting());
    }

    @Test
    void closeWithNothingToHandOverTakesOnlyItsGoodbye() {
        start(3, seed());
        pool.run(ofSeconds(5));

        assertEquals(0, closeWithoutGoodbye(1).toMillis());
    }

    @Test
    void handoffOfConfirmedWritesTakesAFewRoundTrips() {
        start(3, seed());
        write(1, 10);
        pool.run(ofSeconds(5));

        assertTrue(closeWithoutGoodbye(1).toMillis() < 20);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 12})
    void closingAllMembersInTurnIsQuickAndNoError(int members) {
        start(members, seed());
        for (int node = 0; node < members; node++) {
            write(node, 1);
            assertTrue(close(node).toMillis() < 1000, "n" + node);
            assertFalse(report(node).lostData());
        }
        assertTrue(report(members - 1).lastMember());
    }

    @Seeded(20)
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stoppingAllMembersAtOnceIsNoError(boolean graceful, RandomSeeds seeds) {
        for (long seed : seeds) {
            start(4, seed);
            List<Cluster> all = pool.clusters();
            IntStream.range(0, 4).forEach(node -> map(node).put("k" + node, "v"));
            all.forEach(graceful ? Cluster::shutdown : Cluster::close);

            for (int node = 0; node < 4; node++) {
                pool.await(all.get(node).closed(), ofSeconds(3));
                assertFalse(report(node).lostData());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 120})
    void memberThatIsCutOffReportsItsWrites(int secondsAlone) {
        start(4, seed());
        pool.isolate(1).isolate(2).run(ofSeconds(secondsAlone));
        write(1, 100);
        write(2, 50);

        assertTrue(close(2).toSeconds() < 25);
        ShutdownReport left = pool.await(pool.cluster(1).shutdown(), ofSeconds(25));

        assertTrue(left.lostData() && report(2).lostData());
        assertEquals(
                List.of(100, 50), List.of(left.unconfirmedWrites(), report(2).unconfirmedWrites()));
    }

    @Test
    void othersCountAShutdownThatHasLostPartitionStates() {
        start(4, seed());
        pool.cluster(1).tag("role", "carts");
        pool.cluster(1)
                .partitions()
                .onConflictKeepOlder()
                .among("role", "carts")
                .count(8)
                .onRelease(partition -> new byte[1])
                .build();
        pool.run(ofSeconds(5));

        assertFalse(pool.await(pool.cluster(3).shutdown(), MINUTE).lostData());
        ShutdownReport report = pool.await(pool.cluster(1).shutdown(), MINUTE);
        pool.run(MINUTE);

        assertTrue(report.lostData());
        assertEquals(8, report.lostPartitionStates());
        assertEquals("1", pool.cluster(0).stats().get("hearsay.shutdowns_incomplete"));
        assertEquals("1", pool.cluster(2).stats().get("hearsay.shutdowns_incomplete"));
    }

    @Seeded(10)
    void leaverFindsTheSeedThatHasJustRestarted(long seed) {
        start(2, seed);
        write(0, 50);
        pool.await(pool.cluster(0).shutdown(), MINUTE);
        pool.run(ofMillis(100)).exit(0);
        pool.await(pool.restart(0).ready(), MINUTE);

        pool.await(pool.cluster(1).shutdown(), MINUTE);

        assertEquals(50, map(0).size());
    }

    @Seeded(5)
    void flappingMemberIsASuccessor(long seed) {
        start(4, seed);
        for (int i = 0; i < 3; i++) {
            pool.pause(1).run(ofSeconds(10)).resume(1).run(ofSeconds(3));
        }
        assertTrue(pool.cluster(0).member("n1").orElseThrow().damped());
        write(0, 500);

        IntStream.of(0, 2, 3)
                .mapToObj(node -> pool.cluster(node).shutdown())
                .toList()
                .forEach(each -> assertFalse(pool.await(each, MINUTE).lostData()));

        assertEquals(500, map(1).size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ownRequestsAreFinished(boolean graceful) {
        start(2, seed());
        serve(0, 2000);
        CompletableFuture<byte[]> reply = pool.cluster(1).request("n0", WORK, new byte[0]);

        if (graceful) {
            pool.await(pool.cluster(1).leave(), MINUTE);
        }
        close(1);

        assertEquals(0, pool.await(reply, MINUTE).length);
    }

    @Test
    void callersLearnOfALeaveWhileItsHandlersStillRun() {
        start(3, seed());
        serve(1, 5000);
        pool.cluster(0).request("n1", WORK, new byte[0]);
        pool.run(ofMillis(100)).cluster(1).leave();
        pool.await(() -> statusOfN1() == Status.LEAVING, ofMillis(300));

        pool.cluster(1).tag("role", "old");
        pool.run(ofSeconds(2));

        assertTrue(pool.cluster(0).member("n1").orElseThrow().draining());
    }

    @Test
    void gracefulCloseServesDuringTheDrainAndThenStopsServersInReverseOrder() {
        start(3, seed());
        Cluster leaver = pool.cluster(1);
        List<String> stopped = new ArrayList<>();
        serve(1, 10);
        leaver.services().register(Service.of("web", 80));
        leaver.onShutdown(() -> map(1).put("last", "v"));
        leaver.onShutdown(() -> stopped.add("database"));
        leaver.onShutdown(() -> stopped.add("web"));
        leaver.onShutdown(() -> stopped.add("cancelled")).close();
        pool.run(ofSeconds(2));

        leaver.close();
        pool.run(ofMillis(1500)).await(pool.cluster(0).request("n1", WORK, new byte[0]), MINUTE);
        assertEquals(List.of(), pool.cluster(0).services().instances("web"));
        assertEquals(List.of(), stopped);

        pool.await(() -> statusOfN1() == Status.LEFT && map(0).size() == 1, ofSeconds(2));
        assertEquals(List.of("web", "database"), stopped);
    }

    @Test
    void jobWithoutCallersSkipsTheDefaultDrain() {
        start(2, seed());

        assertEquals(0, close(1).toSeconds());
        assertEquals(Status.LEFT, statusOfN1());
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 10, 55})
    void timeoutCoversTheDrainAndAllStuckSteps(int seconds) {
        start(3, seed());
        Cluster leaver = pool.isolate(1).cluster(1);
        write(1, 1);
        leaver.gracefulLeave().admit(new CompletableFuture<>());
        leaver.gracefulLeave().drainPeriod(ofSeconds(5));
        leaver.gracefulLeave().timeout(ofSeconds(seconds));

        assertEquals(1, pool.await(leaver.shutdown(), ofSeconds(seconds)).abandonedTasks());
    }

    @ParameterizedTest
    @EnumSource
    void memberGoesOnAsFarAsALateFrameworkAllows(WhenLate whenLate) {
        start(2, seed());
        Cluster leaver = pool.cluster(1);
        leaver.gracefulLeave().drainPeriod(ofSeconds(2));

        leaver.gracefulLeave().begin(whenLate);
        pool.run(ofSeconds(21));
        write(1, 1);
        pool.run(ofSeconds(4));

        assertEquals(whenLate == WhenLate.WAIT, leaver.gracefulLeave().admit(CompletableFuture.completedFuture(null)));
        assertEquals(whenLate == WhenLate.LEAVE, statusOfN1() == Status.LEFT);
        assertFalse(pool.await(leaver.shutdown(), ofSeconds(1)).lostData());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # when late | next call   | seconds of the request | of that call
            WAIT        | drain       | 5                      | 5
            WAIT        | leave       | 5                      | 5
            WAIT        | close       | 5                      | 5
            WAIT        | drain       | 25                     | 21
            LEAVE       | drain       | 5                      | 5
            LEAVE       | leave       | 5                      | 5
            LEAVE       | close       | 5                      | 5
            LEAVE       | drain       | 25                     | 21
            """)
    void callAfterADrainWaitsForWorkThatHasBegunSince(WhenLate whenLate, String call, int reply, int seconds) {
        start(2, seed());
        serve(0, reply * 1000L);
        Cluster leaver = pool.cluster(1);
        leaver.gracefulLeave().begin(whenLate);
        pool.await(leaver.gracefulLeave().drainByDefaultDeadlines(Duration.ZERO), MINUTE);
        leaver.request("n0", WORK.withTimeout(MINUTE), new byte[0]);
        Duration began = pool.now();

        switch (call) {
            case "drain" -> pool.await(leaver.gracefulLeave().drainByDefaultDeadlines(Duration.ZERO), MINUTE);
            case "leave" -> pool.await(leaver.leave(), MINUTE);
            default -> close(1);
        }

        assertEquals(seconds, Math.round(pool.now().minus(began).toMillis() / 1000.0));
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 15})
    void secondSignalOfAnAgentEndsALeaveWithoutItsGoodbye(int secondsIntoTheLeave) {
        start(2, seed());
        pool.cluster(1).gracefulLeave().admit(new CompletableFuture<>());
        pool.cluster(1).leave();
        pool.run(ofSeconds(secondsIntoTheLeave));

        pool.cluster(1).gracefulLeave().timeout(Duration.ofNanos(1));
        assertEquals(0, closeWithoutGoodbye(1).toSeconds());

        pool.await(() -> statusOfN1() == Status.FAILED, MINUTE);
    }

    @Test
    void lateFrameworkKeepsItsLockAndTheMemberLeavesOnceItIsReleased() {
        start(3, seed());
        var claim = pool.await(pool.cluster(1).leases().claim(List.of("report")), MINUTE);

        pool.cluster(1).gracefulLeave().begin(WhenLate.LEAVE);
        pool.run(ofSeconds(27));
        assertEquals(Status.ALIVE, statusOfN1());

        claim.close();
        pool.await(() -> statusOfN1() == Status.LEFT, ofSeconds(1));
    }

    @Test
    void lastMemberOnOneSideOfASplitReportsWhatItHasInherited() {
        start(3, seed());
        pool.isolate(0).run(MINUTE);
        write(1, 200);

        assertFalse(pool.await(pool.cluster(1).shutdown(), MINUTE).lostData());
        assertTrue(pool.await(pool.cluster(2).shutdown(), MINUTE).lostData());
    }

    @Seeded(6)
    void closePassesInheritedWritesOn(long seed) {
        start(3, seed);
        write(1, 2000);

        close(1);
        close(2);

        assertEquals(2000, map(0).size());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 50, 500})
    void stoppingAllOwnersOfPartitionsIsNoError(int millisApart) {
        start(3, seed());
        List<Cluster> all = pool.clusters();
        all.forEach(each -> each.partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(64)
                .onRelease(partition -> new byte[1])
                .build());
        pool.run(ofSeconds(5));

        List<CompletableFuture<ShutdownReport>> reports = new ArrayList<>();
        for (Cluster each : all) {
            reports.add(each.shutdown());
            pool.run(ofMillis(millisApart));
        }

        reports.forEach(each -> assertFalse(pool.await(each, MINUTE).lostData()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void jobWhoseSeedsAreAllDownReportsItsWrites(boolean graceful) {
        startAlone("n0,n2", Bootstrap.AUTO);
        write(1, 5);

        if (graceful) {
            pool.await(pool.cluster(1).leave(), MINUTE);
        }
        close(1);

        assertTrue(report(1).lostData());
        assertFalse(report(1).lastMember());
        assertEquals(5, report(1).unconfirmedWrites());
    }

    @ParameterizedTest
    @CsvSource({"n1, AUTO, 5", "'n0,n1,n2', AUTO, 5", "no-such-name, AUTO, 5", "n0, ALWAYS, 5", "n0, AUTO, 0"})
    void stoppingALoneMemberIsNoError(String seeds, Bootstrap mode, int writes) {
        startAlone(seeds, mode);
        write(1, writes);

        assertFalse(pool.await(pool.cluster(1).shutdown(), MINUTE).lostData());
    }

    @Test
    void memberThatStartsBeforeItsSeedAndStopsAfterItIsTheLastMember() {
        startAlone("n0", Bootstrap.AUTO);
        write(1, 5);
        pool.restart(0);
        pool.run(MINUTE).await(pool.cluster(0).shutdown(), MINUTE);
        pool.run(MINUTE).exit(0).run(MINUTE);

        assertTrue(pool.await(pool.cluster(1).shutdown(), MINUTE).lastMember());
    }

    private void startAlone(String seeds, Bootstrap mode) {
        pool = SimulatedClusters.of(3).seed(seed()).start().crash(0).powerOff(2);
        pool.cluster(1).lifecycle().bootstrap(mode);
        pool.cluster(1).seeds(Seeds.of(seeds));
        pool.await(pool.cluster(1).ready(), MINUTE);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 25, 55})
    void stuckOnReleaseIsReportedWithinTheTimeout(int seconds) {
        try (SimulatedClusters clusters =
                SimulatedClusters.of(2).seed(seed()).seeds(0).callbackThreads().start()) {
            pool = clusters.run(ofSeconds(5));
            pool.cluster(0)
                    .partitions()
                    .amongAll()
                    .onConflictKeepOlder()
                    .count(8)
                    .onRelease(partition -> new byte[1])
                    .build();
            pool.cluster(1)
                    .partitions()
                    .amongAll()
                    .onConflictKeepOlder()
                    .count(8)
                    .onRelease(partition -> {
                        pool.sleep(Duration.ofHours(1));
                        return new byte[1];
                    })
                    .build();
            pool.run(ofSeconds(5)).cluster(1).gracefulLeave().timeout(ofSeconds(seconds));

            CompletableFuture<ShutdownReport> report = pool.cluster(1).shutdown();
            pool.await(pool.cluster(1).closed(), ofSeconds(seconds));

            assertTrue(pool.await(report, MINUTE).lostData());
        }
    }
}
