package dev.hearsay.node.arrival;

import static dev.hearsay.node.arrival.Deployment.Outcome.READY;
import static dev.hearsay.node.arrival.Deployment.Outcome.WAITS;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.node.arrival.Deployment.Outcome;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.StoreCopy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds a bootstrap up, with and without a state file, and what keeps a stop from being the last. */
@Tag("slow")
class SignsOfAClusterTest implements OneSeed {
    private static final String PODS = "ready=ready/pods";
    private static final String THREE = "host0,host1,host2";

    private Deployment site(boolean hasFiles) {
        return new Deployment(SimulatedClusters.of(6).seed(seed()).durable(_ -> hasFiles), Bootstrap.AUTO);
    }

    private static String reason(Deployment site, int machine) {
        return site.clusters.cluster(machine).lifecycle().reason();
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 3"})
    void newPodsThatAreMostOfTheNameWaitForAReadyPodBehindAFirewall(int old, int added) {
        Deployment site = site(false).form(old, PODS).isolate(2, 3, 4);
        IntStream.range(2, 2 + added).forEach(machine -> site.start(machine, PODS));

        assertEquals(WAITS, site.after(300).outcome());
        assertTrue(reason(site, 2).contains(site.clusters.address(0) + ": listed as ready"), reason(site, 2));
        assertEquals(READY, site.heal().outcome());
    }

    @Test
    void memberWithoutTheReadyNameWaitsWithThePodsThatItKnows() {
        Deployment site = site(false).form(1, PODS).isolate(1, 2, 3);

        assertEquals(WAITS, site.start(1, PODS).start(2, PODS).start(3, "pods").outcome());
    }

    @Test
    void podsThatDnsStillListsAsReadyCountAsMetAfterTheirRestart() {
        Deployment site = site(true).form(3, PODS).kill(0).kill(1).kill(2);

        site.start(0, PODS).start(1, PODS).start(2, PODS);

        assertEquals(3, site.timeUntilReady().toSeconds());
    }

    /** It refuses connections, like a Job's pod that the Services select. */
    @Test
    void readyPodWithoutAMemberHoldsUpAFirstStartUntilItEnds() {
        Deployment site = site(false);
        site.ready.add(5);

        assertEquals(WAITS, site.start(0, PODS).outcome());
        String conditions = site.clusters.cluster(0).conditions().current().toString();
        assertTrue(conditions.contains("let the Services select only members"), conditions);
        assertEquals(READY, site.unready(5).outcome());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void cutOffChainOfSeedsWaitsAlthoughItsFirstLinkEnds(boolean isKilled) {
        for (int delay = 0; delay < 5; delay++) {
            Deployment site = site(false).form(2, "n0").isolate(2, 3, 4);
            site.start(2, "n1").after(15).start(3, "n2").after(15).start(4, "n3");
            site.after(90 + delay);

            assertEquals(WAITS, (isKilled ? site.kill(2) : site.stop(2)).outcome());
        }
    }

    /** Three seeds and two more members have run, and are all killed. Their machines refuse connections. */
    record Return(String name, Outcome withFiles, Outcome without, Consumer<Deployment> steps) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Return> returns() {
        return Stream.of(
                new Return("one seed", READY, WAITS, d -> d.start(0, THREE)),
                new Return(
                        "one seed, and a machine is off",
                        WAITS,
                        WAITS,
                        d -> off(d, 1).start(0, THREE)),
                new Return(
                        "one seed, which is cut off",
                        WAITS,
                        WAITS,
                        d -> d.isolate(0).start(0, THREE)),
                new Return("one seed, with other seeds", WAITS, WAITS, d -> d.start(0, "n0,n1,n2")),
                new Return(
                        "one seed with a stale key",
                        WAITS,
                        WAITS,
                        d -> stale(d, 0).start(1, THREE)),
                new Return("two seeds and a stale key", READY, WAITS, d -> twoSeeds(stale(d, 2))),
                new Return("the same, and a member without a file", READY, WAITS, d -> {
                    d.clusters.restoreStore(3, StoreCopy.EMPTY);
                    twoSeeds(stale(d, 2).start(3, THREE).after(20));
                }),
                new Return(
                        "three seeds and two old lists",
                        READY,
                        WAITS,
                        d -> twoSeeds(d.start(3, "host0,gone,retired")
                                        .start(4, "host0,gone,retired")
                                        .after(20))
                                .start(2, THREE)),
                new Return("two seeds and a hung one", WAITS, WAITS, d -> {
                    d.clusters.restart(2);
                    d.clusters.pause(2);
                    twoSeeds(d);
                }),
                new Return("two seeds whose look-ups fail", WAITS, WAITS, d -> {
                    String mixed = d.clusters.address(0) + "," + d.clusters.address(1) + ",host2";
                    d.clusters.failLookups(0, true).failLookups(1, true);
                    d.start(0, mixed).start(1, mixed);
                }),
                new Return("two seeds and a ready pod", WAITS, WAITS, d -> {
                    d.ready.add(5);
                    d.start(0, THREE + "," + PODS).start(1, THREE + "," + PODS);
                }));
    }

    private static Deployment twoSeeds(Deployment site) {
        return site.start(0, THREE).start(1, THREE);
    }

    private static Deployment off(Deployment site, int machine) {
        return site.start(machine, THREE).powerOff(machine);
    }

    /** The outcome leaves this member out. */
    private static Deployment stale(Deployment site, int machine) {
        site.clusters.wrongKey(machine, true);
        site.start(machine, THREE).running.remove(machine);
        return site;
    }

    @ParameterizedTest
    @MethodSource("returns")
    void memberWithItsClustersFileWaitsForLess(Return row) {
        for (boolean keepsFiles : List.of(true, false)) {
            Deployment site = site(true).form(5, THREE);
            for (int machine = 0; machine < 5; machine++) {
                site.kill(machine);
                if (!keepsFiles) {
                    site.clusters.restoreStore(machine, StoreCopy.EMPTY);
                }
            }
            row.steps.accept(site.after(30));

            assertEquals(
                    keepsFiles ? row.withFiles : row.without, site.after(90).outcome(), "files: " + keepsFiles);
        }
    }

    @Test
    void fileThatHasMetNobodyIsNotAClusters() {
        Deployment site = site(true).start(0, "host0").after(10).write().kill(0);

        assertEquals(WAITS, site.start(0, THREE).after(90).outcome());
    }

    @Test
    void lastMemberOfAScaleDownRestartsAfterAMinuteAndTheDoctorNamesTheOthersUntilTheyReturn() {
        Deployment site = site(true).form(3, THREE).stop(2).stop(1).stop(0).start(0, THREE);

        assertTrue(site.after(55).ready.isEmpty());
        assertTrue(reason(site, 0).contains("it has its cluster's state file"), reason(site, 0));
        site.after(10).assertOneClusterOf(Set.of(0), "scaled down");
        String first = "host1 (" + site.clusters.address(1) + ")";
        String second = "host2 (" + site.clusters.address(2) + ")";
        assertEquals(List.of("newer data: " + first + ", " + second), seedsNotBack(site));
        assertEquals(
                List.of("newer data: " + second),
                seedsNotBack(site.start(1, THREE).after(90)));
        assertEquals(List.of("newer data: " + second), seedsNotBack(site.stop(1).after(90)));
    }

    @Test
    void doctorMissesNoSeedAfterAFirstStart() {
        assertEquals(List.of(), seedsNotBack(site(true).form(2, THREE)));
    }

    private static List<String> seedsNotBack(Deployment site) {
        return site.clusters.await(site.clusters.cluster(0).conditions().examinePool(), ofSeconds(30)).notes().stream()
                .filter(note -> note.name().equals("seeds_not_back"))
                .map(note -> note.detail().substring(note.detail().indexOf("newer data")))
                .toList();
    }

    /** The new member is made ready by force, as by {@code always} or an earlier release. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # seeds           | new member | wrong key | cut off
            host0,host1       | 1          | true      | 5
            host0,host1,host2 | 1          | true      | 2
            ready=ready/pods  | 2          | true      | 5
            """)
    void lastOldMemberOfARolloutThatWentApartReportsALoss(String seeds, int fresh, boolean wrongKey, int cutOff) {
        Deployment site = site(false).form(2, seeds).stop(1).isolate(cutOff);
        site.clusters.wrongKey(fresh, wrongKey);
        site.start(fresh, seeds).clusters.cluster(fresh).lifecycle().bootstrap(Bootstrap.ALWAYS);

        ShutdownReport report = site.after(15).stop(0).report(0);

        assertFalse(report.lastMember());
        assertTrue(report.lostData());
    }

    @Test
    void lastOldPodBehindAFirewallReportsALoss() {
        lastOldMemberOfARolloutThatWentApartReportsALoss(PODS, 2, false, 2);
    }

    /** What happens beside the only old pod, which then stops. No other pod is ready. */
    record Beside(String name, boolean isLoss, Consumer<Deployment> steps) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Beside> unreadyPods() {
        return Stream.of(
                new Beside("nothing, or pods without an address", false, d -> d.after(150)),
                new Beside("a pod waits behind a firewall", true, SignsOfAClusterTest::waitingPod),
                new Beside(
                        "two pods wait there",
                        true,
                        d -> waitingPod(d.isolate(1, 2).start(2, PODS))),
                new Beside("a pod waits there beside a crashing one", true, d -> waitingPod(crashingPod(d))),
                new Beside(
                        "the waiting pod is rolled back",
                        false,
                        d -> waitingPod(d).kill(1)),
                new Beside("a pod keeps crashing", false, d -> crashingPod(d).after(150)),
                new Beside(
                        "a crashing pod is deleted, and DNS lags",
                        false,
                        d -> crashingPod(d).after(150).isolate(3).after(55)),
                new Beside(
                        "a pod is deleted while it starts, and DNS lags",
                        false,
                        d -> crashingPod(d).isolate(3).after(55)),
                new Beside("a member has left, and its machine is off", false, d -> {
                    d.start(1, PODS).after(10).stop(1).isolate(1).running.add(1);
                    d.after(150);
                }));
    }

    private static Deployment waitingPod(Deployment site) {
        return site.isolate(1, 2).start(1, PODS).after(150);
    }

    /** DNS lists the pod, and its machine refuses connections. */
    private static Deployment crashingPod(Deployment site) {
        site.running.add(3);
        return site;
    }

    @ParameterizedTest
    @MethodSource("unreadyPods")
    void lastOldPodReportsALossOnlyIfANewPodMayWaitForItsData(Beside row) {
        Deployment site = site(false).form(1, PODS);
        row.steps.accept(site);
        assertEquals(Set.of(0), site.ready);

        ShutdownReport report = site.stop(0).report(0);

        assertEquals(List.of(row.isLoss, !row.isLoss), List.of(report.lostData(), report.lastMember()));
    }

    /** Kubernetes keeps listing the pod of a machine that is off. */
    @Test
    void teardownIsNoLossBesideAnOlderPodThatWasForcedToLeave() {
        Deployment site = site(false).form(2, PODS).powerOff(1).after(60);
        site.running.add(1);
        site.clusters.await(site.clusters.cluster(0).forceLeave("n1", false), ofSeconds(10));

        site.start(2, PODS).after(10).stop(0).after(150).stop(2);

        assertTrue(site.report(2).lastMember());
    }

    @Test
    void teardownIsNoLossWhileDnsStillListsThePodsThatHaveLeft() {
        Deployment site = site(false).form(3, PODS).stop(2).stop(1).stop(0);

        assertTrue(site.report(0).lastMember());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lastStopWaitsForALostMachineOnlyIfThatLacksSomething(boolean lacksAWrite) {
        Deployment site = site(true).form(3, THREE).powerOff(2).after(15);
        if (lacksAWrite) {
            site.write(0, "newer");
        }
        Duration began = site.stop(1).clusters.now();

        long seconds = site.stop(0).clusters.now().minus(began).toSeconds();

        assertEquals(lacksAWrite, site.report(0).lostData());
        assertTrue(lacksAWrite ? seconds >= 20 : seconds <= 6, seconds + " s");
    }
}
