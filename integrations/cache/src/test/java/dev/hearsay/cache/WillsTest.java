package dev.hearsay.cache;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A job on n2 is replaced by a namesake before the reader n0 hears of it. n1 has no caches. */
@Tag("slow")
class WillsTest implements OneSeed {
    private static final int UNCHANGED = -1;

    private final SimulatedClusters sim = SimulatedClusters.of(3).seed(seed()).start();
    private final ClusterCache<Integer, String> reader = open(0).cache("rows");

    WillsTest() {
        sim.await(sim.cluster(1).join("n0"), ofSeconds(5));
        // The failure of a member that is still new would clear the caches.
        sim.run(ofSeconds(65));
        reader.get(0, key -> "old");
        reader.get(UNCHANGED, key -> "kept");
    }

    private ClusterCaches open(int node) {
        return ClusterCaches.builder(sim.cluster(node))
                .spec("maximumSize=10000")
                .scheduler(sim.scheduler(node), () -> sim.now().toNanos())
                .start();
    }

    private void restartJob() {
        sim.await(sim.crash(2).restart(2).join("n1"), ofSeconds(5));
        sim.run(ofMillis(100));
    }

    private void evict(int keys, boolean closes) {
        ClusterCaches job = open(2);
        IntStream.range(0, keys).forEach(job.cache("rows")::invalidate);
        if (closes) {
            job.close();
        }
        sim.run(ofMillis(100));
    }

    @ParameterizedTest(name = "{0} s more of outage, {1} keys, the job closes: {2}, the successor has caches: {3}")
    @CsvSource({
        "0,3,true,true",
        "0,3,false,true",
        "0,3,true,false",
        "20,3,true,false",
        "20,3,false,false",
        "20,100,true,false"
    })
    void successorDoesNotHideAMissedRun(int seconds, int keys, boolean closes, boolean successorHasCaches) {
        sim.isolate(0).run(ofSeconds(seconds));
        restartJob();
        evict(keys, closes);
        restartJob();
        if (successorHasCaches) {
            open(2);
        }
        sim.run(ofMillis(300)).heal().run(ofSeconds(15));
        assertNull(reader.getIfPresent(0));
        reader.get(0, key -> "new");
        sim.run(ofSeconds(15));
        assertEquals("new", reader.getIfPresent(0), "a will applies only once");
    }

    @Test
    void willOutlivesManySuccessorsAndEvictsOnlyItsKeys() {
        sim.isolate(0).run(ofSeconds(20));
        restartJob();
        evict(1, true);
        IntStream.range(0, 6).forEach(run -> restartJob());
        sim.run(ofSeconds(2)).heal().run(ofSeconds(60));
        assertNull(reader.getIfPresent(0));
        assertNotNull(reader.getIfPresent(UNCHANGED));
    }

    @Test
    void willFromAClockThatWasAheadIsApplied() {
        sim.isolate(0).run(ofSeconds(20)).crash(2).setClock(2, ofMinutes(10)).restart(2);
        evict(1, true);
        sim.await(sim.cluster(2).join("n1"), ofSeconds(5));
        sim.run(ofMillis(500)).setClock(2, ofMinutes(0));
        restartJob();
        sim.run(ofSeconds(2)).heal().run(ofSeconds(60));
        assertNull(reader.getIfPresent(0));
    }

    @Test
    void willsFromBeforeItsStartCostASlowJoinerNoClear() {
        restartJob();
        evict(100, true);
        restartJob();
        sim.run(ofSeconds(1)).crash(0).isolate(0).restart(0);
        ClusterCache<Integer, String> joiner = open(0).cache("rows");
        joiner.get(UNCHANGED, key -> "kept");
        sim.run(ofMillis(7300)).await(sim.heal().cluster(0).join("n1"), ofSeconds(5));
        sim.run(ofSeconds(10));
        assertNotNull(joiner.getIfPresent(UNCHANGED));
    }

    @Test
    void willsOfHeardRunsClearNothingAndExpire() {
        for (int run = 0; run < 8; run++) {
            restartJob();
            evict(100, true);
            sim.await(sim.cluster(2).leave(), ofSeconds(30));
        }
        restartJob();
        assertEquals(
                8,
                sim.run(ofSeconds(5)).cluster(0).state().snapshot().facts("n2").size());
        assertEquals(
                0,
                sim.run(ofMinutes(61)).cluster(0).state().snapshot().facts("n2").size());
        assertNotNull(reader.getIfPresent(UNCHANGED));
    }
}
