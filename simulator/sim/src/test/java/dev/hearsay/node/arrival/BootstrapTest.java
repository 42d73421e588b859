package dev.hearsay.node.arrival;

import static dev.hearsay.node.arrival.Deployment.Outcome.EMPTY;
import static dev.hearsay.node.arrival.Deployment.Outcome.READY;
import static dev.hearsay.node.arrival.Deployment.Outcome.WAITS;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.node.arrival.Deployment.Outcome;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Whether a member can become ready without its cluster's data, and how long a first start takes. */
@Tag("slow")
class BootstrapTest implements OneSeed {
    private static final String TWO = "n0,n1";
    private static final String THREE = "n0,n1,n2";
    private static final String PODS = "pods";

    record Case(String name, Outcome outcome, Consumer<Deployment> steps) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Case safe(String name, Consumer<Deployment> steps) {
        return new Case(name, READY, steps);
    }

    static Stream<Case> restarts() {
        return Stream.of(
                safe(
                        "two seeds restart in turn",
                        d -> roll(d.form(4, TWO), i -> d.stop(i).after(2).start(i, TWO))),
                safe(
                        "both seeds restart",
                        d -> d.form(5, TWO)
                                .stop(0)
                                .stop(1)
                                .after(3)
                                .start(0, TWO)
                                .start(1, TWO)),
                safe(
                        "both seeds are killed and back at once",
                        d -> d.form(5, TWO).kill(0).kill(1).start(0, TWO).start(1, TWO)),
                safe(
                        "one seed is down, the other restarts",
                        d -> d.form(5, TWO).kill(1).after(200).stop(0).after(3).start(0, TWO)),
                safe(
                        "the seed that left first returns",
                        d -> d.form(3, TWO).stop(1).after(400).stop(0).start(1, TWO)),
                safe(
                        "sole seed, back after 3 s",
                        d -> d.form(4, "n0").stop(0).after(3).start(0, "n0")),
                safe(
                        "sole seed, back after 3 min",
                        d -> d.form(4, "n0").stop(0).after(180).start(0, "n0")),
                safe(
                        "sole seed, killed and back at once",
                        d -> d.form(4, "n0").kill(0).start(0, "n0")),
                safe(
                        "sole seed, awaited by a newcomer",
                        d -> d.form(4, "n0").stop(0).start(4, "n0").after(4).start(0, "n0")),
                safe(
                        "sole seed, without a name while it moves",
                        d -> roll(
                                d.form(4, "s0"),
                                i -> d.after(5).stop(0).after(5).startElsewhere(0, "s0"))),
                safe("Deployment", d -> replacePods(d.form(3, PODS))),
                safe(
                        "StatefulSet",
                        d -> roll(d.form(3, PODS), i -> d.stop(i).after(3).startElsewhere(i, PODS))),
                new Case(
                        "network is 20 s late",
                        READY,
                        d -> d.form(3, PODS).isolate(3).start(3, PODS).after(20).heal()),
                new Case(
                        "Deployment behind a firewall",
                        WAITS,
                        d -> replacePods(d.form(3, PODS).isolate(3, 4, 5))),
                new Case(
                        "StatefulSet behind a firewall",
                        WAITS,
                        d -> d.form(3, PODS).stop(2).isolate(2).start(2, PODS)),
                new Case(
                        "job is cut off for 30 s",
                        READY,
                        d -> d.form(3, THREE)
                                .isolate(4)
                                .start(4, THREE)
                                .after(30)
                                .heal()),
                new Case("misspelled seed", WAITS, d -> d.form(3, THREE).start(4, "nowhere")),
                new Case(
                        "2 scaled to 5 behind a firewall",
                        EMPTY,
                        d -> d.form(2, PODS).isolate(2, 3, 4).startWithin(1, PODS, List.of(2, 3, 4))));
    }

    static Stream<Case> powerCuts() {
        return Stream.of(
                safe("starts within 5 s", d -> d.kill(0).after(120).startWithin(5, THREE, List.of(0, 1, 2))),
                new Case(
                        "starts within 60 s",
                        READY,
                        d -> d.kill(0).after(120).startWithin(60, THREE, List.of(0, 1, 2))),
                safe("one machine stays off", d -> d.powerOff(0).after(120).startWithin(5, THREE, List.of(1, 2))));
    }

    @Seeded(3)
    @ParameterizedTest
    @MethodSource("restarts")
    void memberStartsBesideARunningCluster(Case row, RandomSeeds seeds) {
        check(row, seeds, SimulatedClusters.of(6), d -> {});
    }

    @Seeded(3)
    @ParameterizedTest
    @MethodSource("powerCuts")
    void threeMembersWithTwoStateFilesReturnFromAPowerCut(Case row, RandomSeeds seeds) {
        check(
                row,
                seeds,
                SimulatedClusters.of(3).durable(machine -> machine < 2),
                d -> d.form(3, THREE).kill(1).kill(2));
    }

    private static void check(
            Case row, RandomSeeds seeds, SimulatedClustersBuilder builder, Consumer<Deployment> before) {
        for (long seed : seeds) {
            for (Bootstrap mode : List.of(Bootstrap.AUTO, Bootstrap.MAJORITY)) {
                Deployment deployment = new Deployment(builder.seed(seed), mode);
                before.andThen(row.steps).accept(deployment);
                Outcome outcome = deployment.outcome();
                assertEquals(row.outcome, outcome, mode.name());
            }
        }
    }

    private static void roll(Deployment deployment, IntConsumer step) {
        for (int i = 0; i < 3 && deployment.outcome() == READY; i++) {
            step.accept(i);
        }
    }

    private static void replacePods(Deployment deployment) {
        roll(deployment, i -> {
            if (deployment.start(3 + i, PODS).outcome() == READY) {
                deployment.after(2).stop(i).isolate(i);
            }
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AUTO     | 3 | pods      | 3
            MAJORITY | 3 | pods      | 3
            MAJORITY | 1 | pods      | 3
            MAJORITY | 2 | n0,n1,n2  | 3
            AUTO     | 1 | n0        | 3
            ALWAYS   | 1 | n0,n1     | 0
            """)
    void firstInstallationTakesTheStatedTime(Bootstrap mode, int members, String seeds, int seconds) {
        Deployment deployment = new Deployment(SimulatedClusters.of(3).seed(seed()), mode);
        for (int i = 0; i < members; i++) {
            deployment.start(i, seeds);
        }
        assertEquals(seconds, deployment.timeUntilReady().toSeconds());
    }

    @Test
    void orderedStartWaitsOnlyForTheFirstPod() {
        Deployment deployment = new Deployment(SimulatedClusters.of(3).seed(seed()), Bootstrap.MAJORITY);
        assertEquals(3, deployment.start(0, PODS).timeUntilReady().toSeconds());
        assertTrue(deployment.start(1, PODS).timeUntilReady().toMillis() <= 200);
        assertTrue(deployment.start(2, PODS).timeUntilReady().toMillis() <= 200);
    }

    @Test
    void waitingMemberAsksEachSecondWithoutUsingUpItsAttempts() {
        SimulatedClusters clusters =
                SimulatedClusters.of(2).seed(seed()).bootstrapWaits().start().crash(0);
        AtomicInteger attempts = new AtomicInteger();
        Cluster member = clusters.cluster(1);
        member.seeds(new Seeds(List.of("n0"), ofSeconds(30), false, result -> attempts.incrementAndGet()));
        clusters.run(ofSeconds(5)).restart(0);
        assertEquals(1, attempts.get());
        clusters.await(member.ready(), ofSeconds(2));
        assertFalse(member.lifecycle().founded());
    }

    @ParameterizedTest
    @CsvSource({"AUTO", "MAJORITY"})
    void deadRowsOfASourceHoldMajorityUntilTheyAreDeleted(Bootstrap mode) {
        SimulatedClusters clusters = SimulatedClusters.of(3)
                .seed(seed())
                .bootstrapWaits()
                .start()
                .crash(1)
                .powerOff(2);
        List<String> rows = new ArrayList<>(List.of("n0", "n1", "n2"));
        Cluster member = clusters.cluster(0);
        member.lifecycle().bootstrap(mode);
        member.pool().seeds(Seeds.of(), List.<SeedSource>of(self -> List.copyOf(rows)));
        clusters.run(ofMinutes(5));
        assertFalse(member.ready().isDone());
        rows.retainAll(List.of("n0"));
        clusters.await(member.ready(), ofSeconds(25));
    }
}
