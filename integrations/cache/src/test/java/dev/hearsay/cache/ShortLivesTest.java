package dev.hearsay.cache;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs that join, invalidate and end. n0 stays and reads. n1 stays and has no caches. */
@Tag("slow")
class ShortLivesTest implements OneSeed {
    private static final int JOBS = 40;
    private static final int KEYS = 20;

    private final SimulatedClusters sim =
            SimulatedClusters.of(2 + JOBS).seed(seed()).start();
    private final ClusterCache<Integer, String> reader = caches(0).cache("rows");

    ShortLivesTest() {
        sim.await(sim.cluster(1).join("n0"), ofSeconds(5));
        sim.run(ofSeconds(3));
    }

    private ClusterCaches caches(int node) {
        return ClusterCaches.builder(sim.cluster(node))
                .scheduler(sim.scheduler(node), () -> sim.now().toNanos())
                .start();
    }

    @ParameterizedTest(name = "the caches close first: {0}")
    @ValueSource(booleans = {true, false})
    void jobs_that_leave_evict_their_keys_and_no_others(boolean cachesFirst) {
        List<Integer> lost = new ArrayList<>();
        List<Integer> cleared = new ArrayList<>();
        for (int job = 2; job < 2 + JOBS; job++) {
            IntStream.rangeClosed(0, KEYS).forEach(key -> reader.get(key, same -> "old"));
            ClusterCaches caches = caches(job);
            sim.await(sim.cluster(job).join("n1"), ofSeconds(5));
            IntStream.range(0, KEYS).forEach(caches.cache("rows")::invalidate);
            if (cachesFirst) {
                caches.close();
            }
            sim.await(sim.cluster(job).leave(), ofSeconds(30));
            sim.crash(job).run(Instances.BOUND);
            if (IntStream.range(0, KEYS).anyMatch(key -> reader.getIfPresent(key) != null)) {
                lost.add(job);
            }
            if (reader.getIfPresent(KEYS) == null) {
                cleared.add(job);
            }
        }
        assertEquals(List.of(), lost, "jobs whose invalidations were lost");
        assertEquals(List.of(), cleared, "jobs that made the reader clear its cache");
    }

    @ParameterizedTest(name = "its address is taken: {0}")
    @ValueSource(booleans = {true, false})
    void a_killed_instance_does_not_make_a_newcomer_clear_its_cache(boolean taken) {
        caches(2).cache("rows").invalidate(1);
        sim.await(sim.cluster(2).join("n0"), ofSeconds(5));
        sim.run(ofSeconds(10)).crash(2).run(ofSeconds(5));
        if (taken) {
            sim.await(sim.powerOff(4).restartAs(2, 4).join("n0"), ofSeconds(5));
        } else {
            sim.isolate(2);
        }
        ClusterCache<Integer, String> newcomer = caches(3).cache("rows");
        sim.await(sim.cluster(3).join("n0"), ofSeconds(5));
        sim.run(ofSeconds(15));

        newcomer.get(1, key -> "loaded");
        sim.run(ofSeconds(15));
        assertEquals("loaded", newcomer.getIfPresent(1));
    }

    @ParameterizedTest(name = "restarted: {0}")
    @ValueSource(booleans = {true, false})
    void a_job_that_is_killed_before_its_first_heartbeat_leaves_no_old_value(boolean restarted) {
        sim.await(sim.cluster(2).join("n0"), ofSeconds(5));
        sim.run(ofSeconds(1)).isolate(2);
        reader.get(1, key -> "old");
        caches(2).cache("rows").invalidate(1);
        sim.run(ofMillis(100)).crash(2).heal();
        if (restarted) {
            sim.await(sim.restart(2).join("n0"), ofSeconds(5));
        }
        sim.run(ofSeconds(30));
        assertNull(reader.getIfPresent(1));
    }

    @Test
    void aJobThatIsKilledAndRestartedBetweenTwoTicksLeavesNoOldValue() {
        sim.run(ofMillis(100)).await(sim.cluster(2).join("n0"), ofSeconds(5));
        sim.run(ofMillis(100)).isolate(2);
        reader.get(1, key -> "old");
        caches(2).cache("rows").invalidate(1);
        sim.run(ofMillis(10)).crash(2).heal();
        sim.await(sim.restart(2).join("n0"), ofSeconds(5));
        caches(2);
        sim.run(Instances.BOUND);
        assertNull(reader.getIfPresent(1));
    }

    @Test
    void a_job_that_the_reader_never_listed_leaves_no_old_value() {
        reader.get(1, key -> "old");
        sim.isolate(0);
        ClusterCaches caches = caches(2);
        sim.await(sim.cluster(2).join("n1"), ofSeconds(5));
        sim.run(ofSeconds(5)).isolate(2);
        caches.cache("rows").invalidate(1);
        sim.run(ofMillis(100)).crash(2).run(ofSeconds(60)).heal().run(ofSeconds(120));
        assertNull(reader.getIfPresent(1));
    }

    @Test
    void the_crash_of_an_established_member_without_caches_clears_nothing() {
        sim.run(ofSeconds(65));
        reader.get(1, key -> "kept");
        sim.crash(1).run(ofSeconds(30));
        assertEquals("kept", reader.getIfPresent(1));
    }

    @Test
    void aNewcomerThatChangesItsTagsClearsNoCache() {
        sim.await(sim.cluster(2).join("n0"), ofSeconds(5));
        reader.get(0, same -> "kept");
        for (int load = 0; load < 12; load++) {
            sim.run(ofSeconds(5)).await(sim.cluster(2).tag("load", "" + load), ofSeconds(5));
        }
        assertEquals("kept", reader.getIfPresent(0));
    }
}
