package dev.hearsay.cache;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Seeds;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Invalidations from a process that is not in the reader's member list. The reader is n0. */
class UnlistedSendersTest implements OneSeed {
    private static void stop(SimulatedClusters sim, int node) {
        sim.await(sim.cluster(node).leave(), ofSeconds(30));
        sim.crash(node);
    }

    private static void open(Instances app, int node) {
        app.caches.set(node, app.builder(node).start());
    }

    private static void assertBoundHolds(Instances app, int writer) {
        for (int key = 0; key < 3; key++) {
            app.read(0, key);
            app.change(writer, key);
            app.sim.run(Instances.BOUND);
            assertEquals(1, app.read(0, key), "key " + key);
        }
    }

    @Test
    void boundHoldsWhileTheReaderIsNotReady() {
        Instances app = new Instances(3, seed());
        stop(app.sim, 0);
        app.sim.run(ofSeconds(2)).pause(1).restartElsewhere(0).seeds(Seeds.of("n1"));
        open(app, 0);
        assertBoundHolds(app, 2);
        assertNotNull(app.rows(0).getIfPresent(2));
        app.sim.resume(1).await(app.sim.cluster(0).ready(), ofSeconds(60));
        app.sim.run(ofSeconds(10));
        assertTrue(app.keepsValues(0));
    }

    @Test
    void valuesLoadedBeforeASlowJoinStayCached() {
        Instances app = new Instances(2, seed());
        stop(app.sim, 0);
        app.sim.pause(1).restart(0).seeds(Seeds.of("n1"));
        open(app, 0);
        app.read(0, 1);
        app.sim.run(ofSeconds(7)).resume(1).await(app.sim.cluster(0).ready(), ofSeconds(60));
        assertNotNull(app.rows(0).getIfPresent(1));
    }

    @Test
    void boundHoldsForInstancesThatOnlyTheStateFileNames() {
        Instances app = new Instances(SimulatedClusters.of(3).seed(seed()).durable());
        stop(app.sim, 0);
        app.sim.isolate(0).restart(0);
        open(app, 0);
        assertBoundHolds(app, 2);
        app.sim.run(ofSeconds(50));
        assertTrue(app.keepsValues(0));
    }

    @ParameterizedTest(name = "the split heals: {0}")
    @ValueSource(booleans = {true, false})
    void readerThatJoinsDuringASplitWaitsAsLongAsTheOthers(boolean heals) {
        Instances app = new Instances(4, seed());
        stop(app.sim, 0);
        app.sim.isolate(3).run(ofSeconds(20)).await(app.sim.restart(0).join("n1"), ofSeconds(5));
        open(app, 0);
        assertBoundHolds(app, 3);
        assertEquals(List.of("n3"), app.caches.get(0).silentMembers());
        if (heals) {
            app.sim.heal().awaitAgreement(ofSeconds(60));
        }
        app.sim.run(ofSeconds(heals ? 5 : 30));
        assertEquals(heals, app.keepsValues(0));
    }

    @Test
    void readerKeepsWaitingAfterTheOlderInstancesHaveLeft() {
        Instances app = readerJoinsDuringASplit();
        stop(app.sim, 1);
        stop(app.sim, 2);
        app.sim.run(ofSeconds(60));
        assertBoundHolds(app, 3);
    }

    @Test
    void forcedLeaveEndsTheWaitForAnUnlistedInstance() {
        Instances app = readerJoinsDuringASplit();
        var _ = app.sim.cluster(1).forceLeave("n3", false);
        app.sim.run(ofSeconds(3));
        assertTrue(app.keepsValues(0));
    }

    private Instances readerJoinsDuringASplit() {
        Instances app = new Instances(4, seed());
        stop(app.sim, 0);
        app.sim.isolate(3).run(ofSeconds(20)).await(app.sim.restart(0).join("n1"), ofSeconds(5));
        open(app, 0);
        app.sim.run(ofSeconds(3));
        assertEquals(List.of("n3"), app.caches.get(0).silentMembers());
        return app;
    }

    @ParameterizedTest(name = "{0} s into the split")
    @ValueSource(ints = {2, 4, 7, 10, 15, 30})
    void boundHoldsWhetherTheOtherSideIsAliveSuspectOrFailed(int seconds) {
        Instances app = new Instances(4, seed());
        stop(app.sim, 0);
        app.sim.partition(List.of(0, 1), List.of(2, 3)).run(ofSeconds(seconds));
        app.sim.restart(0).seeds(Seeds.of("n1", "n2", "n3"));
        open(app, 0);
        for (int step = 0; step < 100; step++) {
            app.assertNoOlderThan(Instances.BOUND, 0, 1);
            app.change(3, 1);
            app.sim.run(ofMillis(250));
        }
    }

    @ParameterizedTest(name = "the reader is paused: {0}")
    @ValueSource(booleans = {true, false})
    void nextRunOfAJobDoesNotHideTheRunThatTheReaderMissed(boolean paused) {
        SimulatedClusters sim = SimulatedClusters.of(3).seed(seed()).start();
        sim.await(sim.crash(2).cluster(1).join("n0"), ofSeconds(5));
        ClusterCache<Integer, String> reader = rows(sim, 0);
        runJob(sim, 0);
        sim.run(ofSeconds(65));
        reader.get(1, key -> "old");
        (paused ? sim.pause(0) : sim.isolate(0)).run(ofSeconds(20));
        runJob(sim, 1);
        runJob(sim, 2);
        (paused ? sim.resume(0) : sim.heal()).run(ofSeconds(15));
        assertNull(reader.getIfPresent(1));
    }

    private static ClusterCache<Integer, String> rows(SimulatedClusters sim, int node) {
        return ClusterCaches.builder(sim.cluster(node))
                .scheduler(sim.scheduler(node), () -> sim.now().toNanos())
                .start()
                .cache("rows");
    }

    private static void runJob(SimulatedClusters sim, int evicted) {
        sim.await(sim.restart(2).join("n1"), ofSeconds(5));
        rows(sim, 2).invalidate(evicted);
        stop(sim.run(ofMillis(500)), 2);
    }

    @Test
    void returnOfAMemberWithoutCachesClearsNothing() {
        Instances app = new Instances(3, seed());
        app.caches.get(2).close();
        app.sim.run(ofSeconds(2)).isolate(2).run(ofSeconds(20));
        app.read(0, 1);
        app.sim.heal().awaitAgreement(ofSeconds(60));
        app.sim.run(Instances.BOUND);
        assertNotNull(app.rows(0).getIfPresent(1));
    }

    @Test
    void endOfTheBoundIsLoggedEvenIfNothingIsCached() {
        Instances app = new Instances(3, seed());
        app.caches.get(0).close();
        app.builder(0).giveUpAfter(ofSeconds(20)).start();
        try (LogLines log = new LogLines()) {
            app.sim.run(ofSeconds(3)).powerOff(2).run(ofSeconds(25));
            assertTrue(log.contains("stops waiting for member 'n2'"), log::toString);
        }
    }
}
