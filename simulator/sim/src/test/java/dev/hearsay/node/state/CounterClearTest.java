package dev.hearsay.node.state;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A clear removes exactly the counts that it has seen, and a window's count is exact. */
class CounterClearTest implements OneSeed {
    @Test
    void aConcurrentAdditionDoesNotBringBackTheClearedCountsOfEndedProcesses() {
        var clusters =
                SimulatedClusters.of(3).seed(seed()).seeds(0, 1).together().start();
        clusters.cluster(2).state().counter("visits").add(100).join();
        clusters.terminate(2).join();
        clusters.restart(2).ready().join();
        var visits = clusters.isolate(2).cluster(0).state().counter("visits");

        visits.clear().join();
        clusters.cluster(2).state().confirmedBy(0).counter("visits").add(3).join();
        clusters.heal().run(ofMinutes(1));

        assertEquals(3, visits.value());
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100, 1000})
    void clearsUnderLoadRemoveWhatTheyHaveSeen(int additionsPerSecond) {
        var clusters =
                SimulatedClusters.of(3).seed(seed()).seeds(0, 1).together().start();
        Random random = new Random(additionsPerSecond);
        long rest = 0;
        for (int i = 1; i <= 600; i++) {
            var quota = clusters.cluster(random.nextInt(3)).state().counter("quota");
            if (i % 100 == 50) {
                quota = clusters.cluster(0).state().counter("quota");
                rest -= quota.value();
                quota.clear().join();
            }
            long amount = random.nextInt(1000) - 300L;
            quota.add(amount).join();
            rest += amount;
            clusters.run(ofSeconds(1).dividedBy(additionsPerSecond));
        }
        clusters.run(ofSeconds(10));

        for (var cluster : clusters.clusters()) {
            assertEquals(rest, cluster.state().counter("quota").value());
        }
    }

    @Test
    void twoClearsThatHaveSeenTheSameCountsRemoveThemOnce() {
        var clusters =
                SimulatedClusters.of(3).seed(seed()).seeds(0, 1).together().start();
        var visits = clusters.cluster(2).state().confirmedBy(0).counter("visits");
        visits.add(100).join();
        clusters.run(ofSeconds(1)).isolate(0);
        visits.add(20).join();
        clusters.run(ofSeconds(1)).isolate(1);
        visits.add(3).join();
        clusters.cluster(0).state().confirmedBy(0).counter("visits").clear().join();
        clusters.cluster(1).state().confirmedBy(0).counter("visits").clear().join();
        clusters.heal().run(ofMinutes(1));

        assertEquals(3, visits.value());
    }

    /** The recipe of docs/build/state.md. */
    @Test
    void aWindowIsExactThroughDeploysAndThenDisappears() {
        var clusters =
                SimulatedClusters.of(3).seed(seed()).seeds(0, 1).together().start();
        Instant expiry = clusters.clock(0).instant().plus(ofMinutes(10));
        for (int amount : new int[] {30, -30, 7}) {
            Duration rest = Duration.between(clusters.clock(2).instant(), expiry);
            clusters.cluster(2).state().counter("open/0").add(amount, rest).join();
            clusters.terminate(2).join();
            clusters.restart(2).ready().join();
            clusters.run(ofMinutes(2));
        }
        var open = clusters.cluster(0).state().counter("open/0");
        clusters.run(Duration.between(clusters.clock(0).instant(), expiry).minusSeconds(1));
        assertEquals(7, open.value());
        clusters.run(ofSeconds(2));
        assertEquals(0, open.value());
    }
}
