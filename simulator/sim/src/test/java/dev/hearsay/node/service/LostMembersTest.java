package dev.hearsay.node.service;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Condition;
import dev.hearsay.api.PoolReport;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What n0 finds when it loses the members with the highest numbers. Each of those has a service of its own, named like
 * the member. They all share "web", and they share "mixed" with the last member that stays.
 */
class LostMembersTest implements OneSeed {
    enum Loss {
        /** A firewall drops the packets. */
        DROPPED,
        /** A firewall on each machine fails its sends. */
        REJECTED,
        /** The machines refuse connections, which shows that the members have ended. */
        KILLED,
        POWERED_OFF
    }

    /** Who keeps the last known instances. The agent's DNS, Consul's API and Prometheus' discovery call {@code discover}. */
    enum Keeps {
        NOBODY,
        AGENT,
        AGENT_AND_JAVA
    }

    private static final List<Loss> SILENCES = List.of(Loss.DROPPED, Loss.REJECTED, Loss.POWERED_OFF);

    private SimulatedClusters pool;
    private Cluster caller;
    private List<Integer> near;
    private List<Integer> far;

    static Stream<Arguments> table() {
        return SILENCES.stream()
                .flatMap(loss -> Stream.of(
                        Arguments.of(1, 1, loss, Keeps.AGENT, "cut_off"),
                        Arguments.of(2, 1, loss, Keeps.NOBODY, ""),
                        Arguments.of(3, 2, loss, Keeps.NOBODY, ""),
                        Arguments.of(2, 2, loss, Keeps.AGENT_AND_JAVA, "split_suspected"),
                        Arguments.of(2, 3, loss, Keeps.AGENT_AND_JAVA, "split_suspected"),
                        Arguments.of(5, 5, loss, Keeps.AGENT_AND_JAVA, "split_suspected"),
                        Arguments.of(12, 12, loss, Keeps.AGENT_AND_JAVA, "split_suspected"),
                        Arguments.of(2, 10, loss, Keeps.AGENT_AND_JAVA, "split_suspected"),
                        Arguments.of(1, 4, loss, Keeps.AGENT_AND_JAVA, "cut_off")));
    }

    @ParameterizedTest(name = "{0} stay, {1} are lost: {2}")
    @MethodSource("table")
    void onlyALookUpThatWouldBeEmptyGetsLastKnownInstances(
            int staying, int lost, Loss loss, Keeps keeps, String condition) {
        start(staying, lost);
        lose(loss);
        for (int tick = 0; tick < 300; tick++) {
            pool.run(ofMillis(200));
            if (keeps == Keeps.AGENT_AND_JAVA) {
                far.forEach(node -> assertEquals(names(List.of(node)), inJava("n" + node), "at " + pool.now()));
            }
        }
        assertEquals(keeps == Keeps.AGENT_AND_JAVA ? names(far) : List.of(), inJava("web"));
        assertEquals(keeps == Keeps.NOBODY ? List.of() : names(far), atAgent("web", any -> true));
        List<String> healthy = names(List.of(staying - 1));
        assertEquals(healthy, inJava("mixed"));
        assertEquals(healthy, atAgent("mixed", any -> true));
        assertEquals(condition, conditions());

        PoolReport report = pool.await(caller.conditions().examinePool(), ofMinutes(1));
        assertEquals(lost, report.unanswered().size());
        report.unanswered()
                .forEach(absent ->
                        assertEquals(keeps != Keeps.NOBODY, absent.toString().contains("half of the cluster")));

        if (loss == Loss.DROPPED || loss == Loss.REJECTED) {
            List<List<ServiceInstance>> heard = new ArrayList<>();
            caller.services().watch("web", heard::add);
            pool.heal().run(ofMinutes(2));
            assertEquals(keeps != Keeps.AGENT_AND_JAVA, heard.contains(List.of()));
            assertEquals(names(far), members(caller.services().allInstances("web")));
            assertEquals("", conditions());
        }
    }

    @ParameterizedTest(name = "{0} stay, {1} are killed")
    @CsvSource({"1, 1", "1, 2", "2, 1", "3, 2", "2, 2", "2, 3", "5, 5", "2, 10", "1, 4", "9, 9", "12, 12", "20, 20"})
    void killedInstancesAreNotListed(int staying, int lost) {
        start(staying, lost);
        lose(Loss.KILLED).run(ofMinutes(1));
        for (int node : near) {
            caller = pool.cluster(node);
            assertEquals(List.of(), inJava("web"));
            assertEquals(List.of(), atAgent("web", any -> true));
            assertEquals(staying == 1 ? "cut_off" : "", conditions());
        }
    }

    @Test
    void silentInstanceStaysListedBesideAKilledOne() {
        start(2, 2);
        pool.crash(2).powerOff(3).run(ofMinutes(1));
        assertEquals(List.of("n3"), inJava("web"));
    }

    @Test
    void aSelectionThatNoHealthyInstanceMatchesGetsLastKnownOnes() {
        start(2, 2);
        lose(Loss.DROPPED).run(ofMinutes(1));
        assertEquals(List.of("n3"), atAgent("mixed", each -> each.member().equals("n3")));
    }

    @Test
    void aRestartOrAGoodbyeOnThisSideKeepsTheDoubt() {
        start(3, 3);
        lose(Loss.DROPPED).run(ofMinutes(1));
        pool.await(pool.terminate(1), ofMinutes(1));
        pool.run(ofSeconds(20));
        pool.await(pool.restart(1).join(List.of(pool.address(0)), false), ofMinutes(1));
        pool.await(pool.terminate(2), ofMinutes(1));
        pool.run(ofMinutes(1));
        assertEquals(names(far), inJava("web"));
    }

    static Stream<Arguments> restarts() {
        return SILENCES.stream()
                .flatMap(loss -> IntStream.of(2, 3, 10)
                        .boxed()
                        .flatMap(lost -> Stream.of(Arguments.of(lost, loss, true), Arguments.of(lost, loss, false))));
    }

    @ParameterizedTest(name = "2 stay, {0} are lost: {1}, with a goodbye: {2}")
    @MethodSource("restarts")
    void membersThatRestartOneAfterTheOtherKeepTheLastKnownInstances(int lost, Loss loss, boolean goodbye) {
        start(2, lost);
        pool.await(pool.cluster(2).tag("zone", "far"), ofSeconds(1));
        List<ServiceInstance> before =
                pool.run(ofSeconds(5)).cluster(0).services().instances("web");
        lose(loss).run(ofMinutes(1));
        for (int node : near) {
            if (goodbye) {
                pool.await(pool.terminate(node), ofMinutes(1));
            } else {
                pool.crash(node);
            }
            pool.run(ofSeconds(20));
            restartBeside(node, 1 - node);
            assertEquals(before, caller.services().instances("web"));
            assertEquals(names(far), atAgent("web", any -> true));
            assertEquals("split_suspected", conditions());
        }
        offer(1, "mixed");
        pool.run(ofMinutes(10));
        assertEquals(names(far), inJava("web"));
        assertEquals(List.of("n1"), inJava("mixed"));

        if (loss == Loss.DROPPED || loss == Loss.REJECTED) {
            List<List<ServiceInstance>> heard = new ArrayList<>();
            caller.services().watch("web", heard::add);
            pool.heal().run(ofMinutes(3));
            assertEquals(List.of(before), heard);
        } else {
            far.forEach(node -> pool.await(pool.cluster(0).forceLeave(pool.name(node), false), ofSeconds(30)));
            pool.run(ofSeconds(30));
            assertEquals(List.of(), inJava("web"));
        }
        assertEquals("", conditions());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5, 7, 9, 12, 15, 20})
    void aMemberThatJoinsWhileTheVerdictsComeSharesTheDoubt(int seconds) {
        start(5, 5);
        pool.await(pool.terminate(1), ofMinutes(1));
        pool.run(ofSeconds(20));
        lose(Loss.DROPPED).run(ofSeconds(seconds));
        restartBeside(1, 0);
        pool.run(ofMinutes(1));
        assertEquals(names(far), inJava("web"));
    }

    @Test
    void aNewcomerOnTheSmallerSideGetsTheLastKnownInstances() {
        start(2, 2);
        lose(Loss.DROPPED).run(ofMinutes(1)).crash(0);
        restartBeside(0, 1);
        assertEquals(names(far), inJava("web"));
        pool.run(ofHours(2));
        assertEquals(names(far), inJava("web"));
        assertEquals(List.of(), atAgent("nothing", any -> true));
    }

    @Test
    void aSideThatIsReplacedAfterTheFactsHaveExpiredPassesTheLastKnownInstancesOn() {
        start(2, 2);
        List<ServiceInstance> before = caller.services().instances("web");
        lose(Loss.DROPPED).run(ofHours(2));
        for (int node : near) {
            pool.await(pool.terminate(node), ofMinutes(1));
            restartBeside(node, 1 - node);
            // A newcomer is ready before an older member has told it the instances.
            pool.run(ofSeconds(1));
            assertEquals(before, caller.services().instances("web"));
            assertEquals(names(far), atAgent("web", any -> true));
            assertEquals(List.of(), inJava("nothing"));
        }
        List<List<ServiceInstance>> heard = new ArrayList<>();
        caller.services().watch("web", heard::add);
        pool.cluster(0).seeds(Seeds.of(pool.address(2)));
        pool.heal().run(ofMinutes(3));
        assertEquals(before, caller.services().allInstances("web"));
        assertEquals(List.of(before), heard);
    }

    @Test
    void aNewcomerThatNobodyCanTellDeniesNothing() {
        start(2, 2);
        lose(Loss.DROPPED).run(ofHours(2)).crash(0);
        // As at a member that has never doubted a failure.
        pool.cluster(1).feature(NodeServices.class).lastKnown.answers.close();
        restartBeside(0, 1);
        List<List<String>> heard = new ArrayList<>();
        caller.services().watch("web", instances -> heard.add(members(instances)));
        assertThrows(CatalogUnknown.class, () -> inJava("web"));
        assertThrows(CatalogUnknown.class, () -> caller.services().roundRobin("web"));
        assertEquals(List.of("n1"), atAgent("mixed", any -> true));
        assertThrows(CatalogUnknown.class, () -> atAgent("web", any -> true));
        assertEquals("split_suspected catalog_unknown", conditions());
        pool.run(ofMinutes(1));
        assertEquals(List.of(), heard);
        pool.heal().run(ofMinutes(3));
        assertEquals(names(far), heard.get(heard.size() - 1));
        assertEquals(names(far), atAgent("web", any -> true));
        assertEquals("", conditions());
    }

    @Test
    void anAgentThatRestartsLongAfterHalfHaveLostPowerListsWhatTheOthersDo() {
        start(2, 2);
        lose(Loss.POWERED_OFF).run(ofHours(2)).crash(0);
        restartBeside(0, 1);
        // Readiness does not wait for the last known services, which take one more round trip.
        pool.run(ofMillis(10));
        assertEquals(
                pool.cluster(1).feature(NodeServices.class).namesWithFailed(),
                caller.feature(NodeServices.class).namesWithFailed());
        assertEquals("split_suspected", conditions());
    }

    @Test
    void aMemberThatJoinsBeforeTheLossReachesHalfIsToldAgain() {
        start(5, 5);
        pool.await(pool.terminate(1), ofMinutes(1));
        pool.run(ofSeconds(20)).powerOff(5).powerOff(6).powerOff(7);
        pool.await(() -> caller.liveMembers().size() == 6, ofMinutes(1));
        restartBeside(1, 0);
        pool.powerOff(8).powerOff(9).run(ofMinutes(1));
        assertEquals(names(far), inJava("web"));
    }

    /** n0 has lost its partner n1. Then n2 joins, and so do the two that are cut off from them. */
    @ParameterizedTest(name = "joins {0} s after the first loss, cut {1} s later")
    @CsvSource({"2,1", "2,6", "8,1", "150,1", "150,30"})
    void theEarlierLossOfOneOfAPairDoesNotMakeASplitLookLikeACrash(int joinAfter, int cutAfter) {
        growAfterALoss(joinAfter);
        pool.run(ofSeconds(cutAfter)).partition(List.of(0, 2), List.of(3, 4));
        for (int tick = 0; tick < 300; tick++) {
            pool.run(ofMillis(200));
            assertEquals(List.of("n0"), inJava("n0"), "at " + pool.now());
        }
    }

    @Test
    void aCrashSoonAfterAJoinIsNoPartOfAnOldLoss() {
        growAfterALoss(150);
        pool.run(ofSeconds(1)).crash(0).run(ofMinutes(1));
        assertEquals(List.of(), atAgent("n0", any -> true));
    }

    private void growAfterALoss(int seconds) {
        pool = SimulatedClusters.of(5).seed(seed()).start();
        join(1);
        offer(0, "n0");
        pool.run(ofSeconds(5)).powerOff(1).run(ofSeconds(seconds));
        IntStream.range(2, 5).forEach(node -> pool.cluster(node).seeds(Seeds.of(pool.address(0))));
        caller = pool.cluster(4);
        pool.await(caller.ready(), ofMinutes(1));
    }

    @Test
    void aNewcomerOnTheLargerSideDropsTheOtherSide() {
        start(3, 2);
        lose(Loss.DROPPED).run(ofMinutes(1)).crash(0);
        restartBeside(0, 1);
        assertEquals(List.of(), atAgent("web", any -> true));
        assertEquals("", conditions());
    }

    @ParameterizedTest
    @CsvSource({"2,2", "2,3", "3,3"})
    void announcedStopsAreNoSplit(int staying, int stopping) {
        start(staying, stopping);
        far.forEach(node -> pool.await(pool.cluster(node).announceRestart(ofSeconds(20)), ofSeconds(30)));
        lose(Loss.KILLED);
        for (int second = 0; second < 90; second++) {
            pool.run(ofSeconds(1));
            assertEquals("", conditions());
        }
        assertEquals(staying, caller.liveMembers().size());
    }

    private void restartBeside(int node, int seed) {
        caller = pool.restart(node);
        caller.seeds(Seeds.of(pool.address(seed)));
        pool.await(caller.ready(), ofMinutes(1));
    }

    @Test
    void forcedLeavesEndTheCondition() {
        start(2, 3);
        lose(Loss.POWERED_OFF).run(ofMinutes(1));
        pool.await(caller.forceLeave("n4", false), ofSeconds(30));
        pool.run(ofSeconds(15));
        assertEquals(List.of("n2", "n3"), inJava("web"));
        pool.await(caller.forceLeave("n3", true), ofSeconds(30));
        pool.run(ofSeconds(15));
        assertEquals("", conditions());
        assertEquals(List.of(), inJava("web"));
    }

    @Test
    void failuresFarApartAreNotOneLoss() {
        start(2, 3);
        far.forEach(node -> pool.crash(node).run(ofSeconds(30)));
        assertEquals(List.of(), atAgent("web", any -> true));
        assertEquals("", conditions());
    }

    @Test
    void aRolloutThatKillsEachMemberIsNoSplit() {
        pool = SimulatedClusters.of(8).seed(seed()).start();
        caller = pool.cluster(0);
        IntStream.range(1, 4).forEach(this::join);
        for (int old = 1; old < 5; old++) {
            pool.crash(old).run(ofSeconds(4));
            assertEquals("", conditions());
            join(old + 3);
        }
        assertTrue(caller.member("n4").isPresent());
    }

    private void join(int node) {
        pool.await(pool.cluster(node).join(List.of(pool.address(0)), false), ofMinutes(1));
        pool.run(ofSeconds(2));
    }

    private void start(int staying, int lost) {
        pool = SimulatedClusters.of(staying + lost).seed(seed()).together().start();
        caller = pool.cluster(0);
        near = IntStream.range(0, staying).boxed().toList();
        far = IntStream.range(staying, staying + lost).boxed().toList();
        offer(staying - 1, "mixed");
        far.forEach(node -> offer(node, "web", "mixed", "n" + node));
        pool.run(ofSeconds(5));
    }

    private void offer(int node, String... services) {
        for (String name : services) {
            pool.await(pool.cluster(node).services().register(Service.of(name, 80)), ofSeconds(1));
        }
    }

    private SimulatedClusters lose(Loss loss) {
        switch (loss) {
            case DROPPED -> pool.partition(near, far);
            case REJECTED -> {
                pool.simulation().cuts().routes(machines(near), machines(far));
                pool.simulation().cuts().routes(machines(far), machines(near));
            }
            case KILLED -> far.forEach(pool::crash);
            case POWERED_OFF -> far.forEach(pool::powerOff);
        }
        return pool;
    }

    @AfterEach
    void stop() {
        pool.close();
    }

    private List<SimNode> machines(List<Integer> nodes) {
        return nodes.stream().map(pool.simulation()::node).toList();
    }

    private List<String> names(List<Integer> nodes) {
        return nodes.stream().map(pool::name).sorted().toList();
    }

    private static List<String> members(List<ServiceInstance> instances) {
        return instances.stream().map(ServiceInstance::member).toList();
    }

    private List<String> inJava(String service) {
        return members(caller.services().instances(service));
    }

    private List<String> atAgent(String service, Predicate<ServiceInstance> selected) {
        Predicate<ServiceInstance> wanted = selected.and(each -> each.status() == HealthStatus.PASSING);
        return members(caller.feature(NodeServices.class).discover(service, wanted).stream()
                .filter(wanted)
                .toList());
    }

    private String conditions() {
        return String.join(
                " ", caller.conditions().current().stream().map(Condition::name).toList());
    }
}
