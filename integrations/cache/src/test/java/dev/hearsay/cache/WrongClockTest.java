package dev.hearsay.cache;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Seeds;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WrongClockTest implements OneSeed {
    private final SimulatedClusters sim = SimulatedClusters.of(3).seed(seed()).start();

    @ParameterizedTest(name = "n2 is {0} minutes ahead")
    @ValueSource(ints = {-2, 2})
    void the_instance_with_the_earlier_clock_caches_and_hears_invalidations(int minutes) {
        shiftClock(minutes);
        sim.crash(2).restart(2);
        sim.joinAll(ofMinutes(1));
        try (LogLines log = new LogLines()) {
            List<ClusterCaches> caches = IntStream.range(0, 3)
                    .mapToObj(node -> ClusterCaches.builder(sim.cluster(node))
                            .scheduler(sim.scheduler(node), () -> sim.now().toNanos())
                            .start())
                    .toList();
            ClusterCaches behind = caches.get(minutes < 0 ? 2 : 0);
            ClusterCache<Integer, String> rows = behind.cache("rows");
            sim.run(ofSeconds(10));
            for (int seconds = 0; seconds < 300; seconds++) {
                rows.get(1, key -> "old");
                assertEquals("old", rows.getIfPresent(1));
                caches.get(minutes < 0 ? 0 : 2).cache("rows").invalidate(1);
                sim.run(ofSeconds(1));
                assertNull(rows.getIfPresent(1), "after " + seconds + " s");
            }
            assertEquals(List.of(), behind.silentMembers());
            assertFalse(log.contains("bypassed"), log::toString);

            shiftClock(-minutes);
            sim.run(ofMinutes(2));
            rows.get(1, key -> "new");
            sim.run(ofSeconds(20));
            assertEquals("new", rows.getIfPresent(1));
        }
    }

    @ParameterizedTest(name = "{0} members, {1} s back")
    @CsvSource({"2, 5", "2, 100", "2, 7200", "3, 5", "3, 100", "3, 7200"})
    void restartWithAClockThatIsSetBackClearsNothing(int members, int seconds) {
        for (int lifeMillis : List.of(0, 50, 3000)) {
            Instances app = new Instances(members, 1);
            app.change(1, 1);
            app.sim.run(ofSeconds(70));
            app.read(0, 2);
            app.read(0, 7);
            app.sim.await(app.sim.cluster(1).leave(), ofSeconds(30));

            app.sim.crash(1).setClock(1, ofSeconds(-seconds)).restart(1);
            app.caches.set(1, app.builder(1).start());
            app.sim.await(app.sim.cluster(1).join("n0"), ofSeconds(5));
            app.change(1, 2);
            app.sim.await(app.sim.run(ofMillis(lifeMillis)).cluster(1).leave(), ofSeconds(30));
            app.sim.crash(1).run(ofSeconds(20));

            assertNull(app.rows(0).getIfPresent(2), "after a life of " + lifeMillis + " ms");
            assertEquals(0, app.rows(0).getIfPresent(7), "after a life of " + lifeMillis + " ms");
        }
    }

    /** The instance may not learn of its predecessor's heartbeat, or of the cluster's time. */
    @Tag("slow")
    @Seeded(
            value = 2,
            always = {40, 41, 42, 43, 44, 45, 46, 47, 48, 49})
    @ParameterizedTest(name = "{0} s back")
    @ValueSource(ints = {100, 7200})
    void shortLifeWithAClockThatIsSetBackLosesNothingUnderPacketLoss(int seconds, RandomSeeds seeds) {
        for (long seed : seeds) {
            Instances app = new Instances(2 + (int) (seed % 2), seed);
            app.change(1, 1);
            app.sim.run(ofSeconds(70)).await(app.sim.cluster(1).leave(), ofSeconds(30));
            app.read(0, 2);

            app.sim
                    .crash(1)
                    .setClock(1, ofSeconds(-seconds))
                    .loss(0.3)
                    .restart(1)
                    .seeds(Seeds.of("n0"));
            app.caches.set(1, app.builder(1).start());
            app.change(1, 2);
            ClusterMember job = app.sim.cluster(1).self();
            app.sim
                    .run(ofMillis(seed % 5 * seed % 7 * 5))
                    .await(app.sim.cluster(1).shutdown(), ofSeconds(60));
            app.sim.crash(1).loss(0).run(ofSeconds(20));

            // A process that has reached nobody is lost with any clock.
            if (app.sim.cluster(0).member("n1").orElseThrow().isSameProcess(job)) {
                assertNull(app.rows(0).getIfPresent(2));
            }
        }
    }

    private void shiftClock(int minutes) {
        sim.simulation().drift(2, 500_000 * Integer.signum(minutes));
        sim.run(ofMinutes(2L * Math.abs(minutes))).simulation().drift(2, 0);
    }
}
