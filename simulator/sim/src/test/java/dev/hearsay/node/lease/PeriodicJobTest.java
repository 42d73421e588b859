package dev.hearsay.node.lease;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.Codec;
import dev.hearsay.api.lease.Cooldowns;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link Leases#every} in virtual time. */
class PeriodicJobTest implements OneSeed {
    private static final Duration PATIENCE = ofMinutes(1);

    private record Run(int node, Duration start) {}

    private final SimulatedClustersBuilder builder =
            SimulatedClusters.of(3).seed(seed()).seeds(0, 1, 2).voters(0, 1, 2);
    private final List<Run> runs = new ArrayList<>();
    private final List<String> endings = new ArrayList<>();
    private SimulatedClusters clusters;
    private Duration period = ofMinutes(1);
    private Duration work = Duration.ZERO;

    @AfterEach
    void close() {
        clusters.close();
    }

    private List<Subscription> startAndAwaitFirstRun() {
        clusters = (work.isZero() ? builder : builder.callbackThreads()).start();
        List<Subscription> all = IntStream.range(0, 3).mapToObj(this::schedule).toList();
        clusters.await(() -> !runs.isEmpty(), ofSeconds(8));
        return all;
    }

    private Subscription schedule(int node) {
        return clusters.cluster(node).leases().every("report", period, lease -> {
            runs.add(new Run(node, clusters.now()));
            if (!work.isZero()) {
                clusters.sleep(work);
            }
            endings.add(Thread.interrupted() ? "interrupted" : "finished");
        });
    }

    private void assertRunsApart(int count, Duration gap, Duration lateness) {
        assertEquals(count, runs.size(), runs::toString);
        for (int i = 1; i < count; i++) {
            long late =
                    runs.get(i).start.minus(runs.get(i - 1).start).minus(gap).toMillis();
            assertTrue(late > -5 && late < lateness.toMillis(), runs::toString);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 2_500, 60_000})
    void jobRunsOncePerPeriod(int millis) {
        period = ofMillis(millis);
        startAndAwaitFirstRun();
        clusters.run(period.multipliedBy(5).plusMillis(800));
        assertRunsApart(6, period, ofMillis(150));
    }

    @ParameterizedTest
    @CsvSource({"false,1", "false,60", "true,1", "true,60"})
    void unreadyMembersRunTheJobOnlyIfNoneIsReady(boolean onClaims, int seconds) {
        period = ofSeconds(seconds);
        clusters = builder.start();
        for (int node : List.of(0, 1, 2)) {
            Leases leases = clusters.cluster(node).leases();
            if (onClaims) {
                leases.withClaims().every("report", period, claim -> runs.add(new Run(node, clusters.now())));
            } else {
                schedule(node);
            }
        }
        clusters.await(() -> runs.size() == 2, PATIENCE.plus(period));
        Duration scheduleStart = runs.get(1).start;

        int nobody = -1;
        for (int ready : List.of(0, 1, nobody, 2)) {
            for (int node = 0; node < 3; node++) {
                clusters.cluster(node).lifecycle().acceptTraffic(node == ready);
            }
            int before = runs.size();
            clusters.await(() -> runs.size() == before + 10, period.multipliedBy(11));
            // The news of a change takes a moment to spread.
            assertTrue(
                    ready == nobody || runs.stream().skip(before + 1).allMatch(run -> run.node == ready),
                    runs::toString);
        }

        Duration due = scheduleStart.plus(period.multipliedBy(40));
        assertTrue(clusters.now().minus(due).abs().toMillis() < 150, runs::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void roundTripsDoNotAddUp(boolean onClaims) {
        period = ofSeconds(5);
        clusters = builder.network(Network.fixed(ofMillis(100))).start();
        for (int node = 0; node < 3; node++) {
            int member = node;
            if (onClaims) {
                Leases.WithClaims claims = clusters.cluster(node).leases().withClaims();
                claims.every("report", period, claim -> runs.add(new Run(member, clusters.now())));
            } else {
                schedule(node);
            }
        }
        clusters.await(() -> !runs.isEmpty(), PATIENCE);
        clusters.run(period.multipliedBy(100).plusSeconds(3));
        assertEquals(101, runs.size());
        for (int i = 1; i < runs.size(); i++) {
            assertEquals(i, runs.get(i).start.minus(runs.get(0).start).dividedBy(period), runs::toString);
        }
    }

    /** The bounds are half of the first period, and 5 s of the second. */
    @ParameterizedTest
    @CsvSource({"4, 1, true", "4, 3, false", "3600, 4, true", "3600, 6, false"})
    void onlyASlightlyLateRunKeepsTheSchedule(int periodSeconds, int lateSeconds, boolean keepsSchedule) {
        period = ofSeconds(periodSeconds);
        startAndAwaitFirstRun().forEach(Subscription::close);
        clusters.run(period.plusSeconds(lateSeconds));
        schedule(0);
        clusters.await(() -> runs.size() == 3, period.plusSeconds(1));
        Duration expected = period.multipliedBy(2).plusSeconds(keepsSchedule ? 0 : lateSeconds);
        Duration third = runs.get(2).start.minus(runs.get(0).start);
        assertEquals((double) expected.toMillis(), (double) third.toMillis(), 150);
    }

    @Test
    void twentyRestartsNeitherRepeatNorPostponeTheJob() {
        period = ofMinutes(10);
        startAndAwaitFirstRun();
        for (int restart = 0; restart < 20; restart++) {
            int node = restart % 3;
            clusters.await(clusters.terminate(node), PATIENCE);
            clusters.restart(node);
            schedule(node);
            clusters.await(clusters.cluster(node).leases().ready(), PATIENCE);
        }
        clusters.run(period);
        assertRunsApart(2, period, ofMillis(150));
    }

    @Test
    void crashedRunIsNotRepeatedWithinItsPeriod() {
        work = ofSeconds(10);
        builder.state(StateConfig.DEFAULTS.with(config -> config.mode = StateConfig.Mode.PULL));
        startAndAwaitFirstRun();
        clusters.powerOff(runs.get(0).node).run(ofSeconds(90));
        assertRunsApart(2, period, ofSeconds(2));
    }

    @Test
    void gracefulShutdownLetsTheRunFinish() {
        work = ofSeconds(8);
        startAndAwaitFirstRun();
        assertTrue(clusters.await(clusters.terminate(runs.get(0).node), PATIENCE));
        assertEquals(List.of("finished"), endings);
    }

    @Test
    void closedSubscriptionFinishesItsRunAndStartsNoOther() {
        work = ofSeconds(8);
        startAndAwaitFirstRun().forEach(Subscription::close);
        clusters.run(ofMinutes(2));
        assertEquals(List.of("finished"), endings);
    }

    @Test
    void lostLeaseInterruptsTheRun() {
        work = ofSeconds(30);
        startAndAwaitFirstRun();
        clusters.isolate(runs.get(0).node).run(ofSeconds(6));
        assertEquals(List.of("interrupted"), endings);
        assertOneRun("interrupted", clusters.cluster(runs.get(0).node));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shutdownCountsAnInterruptedRunOnce(boolean ignoresInterrupt) {
        Cluster member = startJob(lease -> {
            clusters.sleep(ofMinutes(2));
            if (Thread.interrupted() && ignoresInterrupt) {
                clusters.sleep(ofMinutes(2));
            }
        });
        assertEquals(1, clusters.await(member.shutdown(), PATIENCE).abandonedTasks());
        assertOneRun("interrupted", member);
    }

    @Test
    void shutdownCountsNeitherAFinishedRunNorALeaderAsAbandoned() {
        Cluster member = startJob(lease -> clusters.sleep(ofSeconds(15)));
        member.leases().lead("billing", lease -> clusters.sleep(ofHours(1)));
        clusters.run(ofSeconds(1));
        assertEquals(0, clusters.await(member.shutdown(), PATIENCE).abandonedTasks());
        assertOneRun("finished", member);
    }

    @Test
    void runThatClosesItsLeaseCountsAsFinished() {
        assertOneRun("finished", startJob(lease -> lease.close()));
    }

    private Cluster startJob(Leases.Job job) {
        clusters = builder.callbackThreads().start();
        clusters.cluster(0).leases().every("report", ofHours(1), job);
        return clusters.run(ofSeconds(8)).cluster(0);
    }

    private static void assertOneRun(String outcome, Cluster member) {
        Stream.of("finished", "failed", "interrupted")
                .forEach(each -> assertEquals(
                        each.equals(outcome) ? "1" : "0", member.stats().get("hearsay.jobs_" + each), each));
    }

    @Test
    void runThatOutlastsItsPeriodDelaysTheNext() {
        period = ofSeconds(2);
        work = ofSeconds(10);
        startAndAwaitFirstRun();
        clusters.run(ofSeconds(25));
        assertRunsApart(3, work, ofSeconds(1));
    }

    @Test
    void periodsWithoutAMajorityAreNotMadeUp() {
        startAndAwaitFirstRun();
        clusters.isolate(0).isolate(1).run(ofMinutes(3));
        assertEquals(1, runs.size());
        clusters.heal().run(ofSeconds(50));
        assertEquals(2, runs.size());
    }

    @Test
    void deletingTheCooldownRunsTheJobAgain() {
        startAndAwaitFirstRun();
        clusters.run(ofSeconds(1));
        clusters.await(
                clusters.cluster(0).state().map(Cooldowns.MAP, Codec.TEXT).remove("report"), PATIENCE);
        clusters.run(ofSeconds(3));
        assertEquals(2, runs.size());
    }

    @Test
    void unusableArgumentsAreRefusedAtTheCall() {
        clusters = builder.start();
        Leases leases = clusters.cluster(0).leases();
        for (Duration wrong : List.of(ofMillis(999), ofHours(-1), ofSeconds(Long.MAX_VALUE))) {
            assertThrows(IllegalArgumentException.class, () -> leases.every("report", wrong, lease -> {}));
        }
        assertThrows(IllegalArgumentException.class, () -> leases.every("x".repeat(513), period, lease -> {}));
        Leases withoutVoters =
                SimulatedClusters.of(1).seed(seed()).start().cluster(0).leases();
        assertThrows(IllegalStateException.class, () -> withoutVoters.every("report", period, lease -> {}));
    }
}
