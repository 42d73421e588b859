package dev.hearsay.node.lease;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.InvariantViolation;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.Operator;
import dev.hearsay.sim.cluster.Operator.Stop;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code every} and {@code lead} without voters. */
class ClaimJobsTest implements OneSeed {
    private static final Duration PERIOD = ofSeconds(5);

    private final List<Duration> runs = new ArrayList<>();
    private final List<Integer> leaders = new ArrayList<>();
    private SimulatedClusters clusters;

    @AfterEach
    void close() {
        clusters.close();
    }

    private void schedule(int node) {
        clusters.cluster(node).leases().withClaims().every("report", PERIOD, claim -> runs.add(clusters.now()));
    }

    private void assertOneRunInEachPeriod() {
        for (int i = 1; i < runs.size(); i++) {
            long late =
                    runs.get(i).minus(runs.get(0)).minus(PERIOD.multipliedBy(i)).toMillis();
            assertTrue(late > -50 && late < 2_000, "the run at " + runs.get(i) + " is " + late + " ms late");
        }
        assertTrue(clusters.now().minus(runs.get(runs.size() - 1)).toMillis() < PERIOD.toMillis() + 50);
    }

    @ParameterizedTest
    @EnumSource(names = {"TERM", "KILL"})
    void aJobRunsOncePerPeriodThroughDeploysAndAScaleDownToOne(Stop stop) {
        clusters = SimulatedClusters.of(6).seed(seed()).together().start();
        Operator operator = new Operator(clusters, this::schedule).scaleTo(3, Stop.TERM);
        IntStream.range(0, 3).forEach(this::schedule);
        for (int deploy = 0; deploy < 20; deploy++) {
            operator.deploy(ofSeconds(2), ofSeconds(3), stop);
        }
        operator.scaleTo(1, stop);
        clusters.run(ofMinutes(1));
        assertOneRunInEachPeriod();
    }

    @Test
    void aJobNeedsNoMajorityEvenIfThereAreVoters() {
        clusters =
                SimulatedClusters.of(3).seed(seed()).voters(0, 1, 2).together().start();
        IntStream.range(0, 3).forEach(this::schedule);
        new Operator(clusters, this::schedule).scaleTo(1, Stop.TERM);
        clusters.run(ofMinutes(1));
        assertOneRunInEachPeriod();
    }

    @Test
    void eachSideOfASplitHasALeaderAndOneRemains() {
        clusters = SimulatedClusters.of(3)
                .seed(seed())
                .together()
                .callbackThreads()
                .start();
        for (Integer node : List.of(0, 1, 2)) {
            clusters.cluster(node).leases().withClaims().lead("billing", claim -> {
                leaders.add(node);
                clusters.sleep(ofHours(1));
                leaders.remove(/* element */ node);
            });
        }
        clusters.run(ofSeconds(1));
        assertEquals(1, leaders.size());
        clusters.isolate(leaders.get(0)).run(ofMinutes(1));
        assertEquals(2, leaders.size());
        clusters.heal().run(ofMinutes(1));
        for (int stopped = 0; stopped < 3; stopped++) {
            assertEquals(1, leaders.size());
            assertTrue(clusters.terminate(leaders.get(0)).join());
            clusters.run(ofSeconds(1));
        }
        assertEquals(List.of(), leaders);
    }

    @Test
    void aJobThatWaitsForAnUnreachableMemberNamesThatMember() {
        clusters = LinkAccess.withoutTunnels(SimulatedClusters.of(3).seed(seed()), node -> node == 1)
                .together()
                .start()
                .cutLink(0, 2);
        schedule(0);
        var conditions = clusters.run(ofMinutes(10)).cluster(0).conditions().current();
        assertTrue(
                conditions.stream()
                        .anyMatch(each -> each.name().equals("claim_stalled")
                                && each.detail().contains("'n2'")),
                conditions::toString);
        clusters.heal().await(() -> !runs.isEmpty(), ofMinutes(1));
    }

    @Test
    void theErrorForMissingVotersNamesBothWaysOut() {
        clusters = SimulatedClusters.of(1).seed(seed()).together().start();
        var leases = clusters.cluster(0).leases();
        String message = assertThrows(IllegalStateException.class, () -> leases.every("report", PERIOD, lease -> {}))
                .getMessage();
        assertTrue(message.contains("voters(...)") && message.contains("withClaims()"), message);
    }

    @Test
    void onlyARunThatReturnsMovesTheTimeOfTheLastSuccess() {
        clusters = SimulatedClusters.of(1).seed(seed()).together().start();
        var cluster = clusters.cluster(0);
        String figure = "hearsay.job_last_success_ms.report";
        List<Long> starts = new ArrayList<>();
        Subscription job = cluster.leases().withClaims().every("report", PERIOD, claim -> {
            starts.add(clusters.clock(0).millis());
            assertTrue(starts.size() < 3);
        });
        assertThrows(InvariantViolation.class, () -> clusters.run(ofMinutes(1)));
        assertEquals(starts.get(1).toString(), cluster.stats().get(figure));
        job.close();
        clusters.run(ofSeconds(1));
        assertFalse(cluster.stats().containsKey(figure));
    }
}
