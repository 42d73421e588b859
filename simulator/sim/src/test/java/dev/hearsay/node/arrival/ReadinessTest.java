package dev.hearsay.node.arrival;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.State;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rolling update that waits for {@code ready()} keeps all data or stops, and ordinary starts do not wait. */
class ReadinessTest implements OneSeed {
    private static final Duration AT_ONCE = ofMillis(200);
    private static final Duration LONG = ofMinutes(5);
    private static final int KEYS = 50;

    private SimulatedClusters clusters = SimulatedClusters.of(4).seed(seed()).start();

    @Test
    void firstMemberIsReadyAtOnce() {
        assertTrue(life(0).ready().isDone());
        clusters.crash(2);
        clusters.await(start(1, "n1", "n2", "no-such-name"), AT_ONCE);
    }

    @Test
    void coldStartBesideASwitchedOffMachineTakesOneTimeout() {
        clusters.powerOff(2);
        clusters.await(CompletableFuture.allOf(start(0, "n0", "n1", "n2"), start(1, "n0", "n1", "n2")), ofSeconds(11));
    }

    @Test
    void joiningMemberDoesNotWaitForASwitchedOffSeed() {
        fill(0, "k");
        clusters.powerOff(2);
        assertReadyWithData(1, start(1, "n2", "n0"), AT_ONCE);
    }

    @ParameterizedTest(name = "through join(): {0}")
    @ValueSource(booleans = {false, true})
    void lateStatusOfARunningSeedCausesNoBootstrap(boolean singleJoin) {
        fill(0, "k");
        var _ = singleJoin ? clusters.cluster(1).join("n0") : start(1, "n0");
        for (int step = 0; step < 1000 && clusters.cluster(1).members().size() < 2; step++) {
            clusters.run(Duration.ofNanos(100_000));
        }
        clusters.pause(0).run(ofMillis(2001)).resume(0);
        assertReadyWithData(1, life(1).ready(), ofSeconds(1));
        assertFalse(life(1).founded());
    }

    @Test
    void votersStartOneAfterTheOther() {
        clusters = SimulatedClusters.of(3).seed(seed()).voters(0, 1, 2).start();
        IntStream.range(0, 3).forEach(clusters::crash);
        for (int node = 0; node < 3; node++) {
            clusters.restart(node);
            var ready = start(node, "n0", "n1", "n2");
            clusters.run(ofSeconds(4));
            assertFalse(ready.isDone());
            assertTrue(life(node).reason().contains("does not vote yet"));
            clusters.await(ready, ofSeconds(2));
        }
        clusters.crash(0).await(clusters.cluster(2).leases().hold("job"), ofSeconds(1));
    }

    @Test
    void failingDnsStopsTheUpdateUntilItAnswers() {
        fill(0, "k");
        clusters.failLookups(1, true);
        var ready = start(1, "n0");
        assertWaits(1, ready, "DNS lookup");
        clusters.failLookups(1, false);
        assertReadyWithData(1, ready, ofSeconds(7));
    }

    @Test
    void bootstrapAlwaysOverridesFailingDns() {
        clusters.failLookups(1, true);
        life(1).bootstrap(Bootstrap.ALWAYS);
        clusters.await(start(1, "n0"), AT_ONCE);
    }

    @Test
    void waitingMembersSeeLaggingDnsCatchUp() {
        fill(0, "k");
        clusters.dns(name -> List.of(1, 2));
        IntStream.of(1, 2).forEach(node -> life(node).bootstrap(Bootstrap.NEVER));
        var ready = CompletableFuture.allOf(start(1, "shop"), start(2, "shop"));
        clusters.run(ofSeconds(10)).dns(name -> List.of(0, 1, 2));
        assertReadyWithData(1, ready, ofSeconds(2));
    }

    @Test
    void membersThatBootstrapDuringALagSoonFindTheCluster() {
        fill(0, "k");
        clusters.dns(name -> List.of(1, 2));
        clusters.await(CompletableFuture.allOf(start(1, "shop"), start(2, "shop")), AT_ONCE);
        clusters.run(ofSeconds(2)).dns(name -> List.of(0, 1, 2));
        clusters.await(() -> map(1).size() == KEYS, ofSeconds(2));
    }

    @Test
    void updateKeepsAllDataWhileDnsListsOnlyTheNewMembers() {
        clusters.dns(name -> List.of(0)).await(start(0, "shop"), AT_ONCE);
        fill(0, "k");
        clusters.run(LONG).dns(name -> List.of(1, 2));
        clusters.await(CompletableFuture.allOf(start(1, "shop"), start(2, "shop")), AT_ONCE);
        clusters.await(clusters.cluster(0).leave(), LONG);
        clusters.crash(0).await(() -> map(1).size() == KEYS && map(2).size() == KEYS, ofSeconds(5));
    }

    @Test
    void loadBalancerThatPicksTheNewMemberIsAskedAgain() {
        fill(0, "k");
        AtomicInteger connections = new AtomicInteger();
        String balancer = clusters.loadBalancer(() -> connections.incrementAndGet() <= 5 ? 1 : 0);
        assertReadyWithData(1, start(1, balancer), AT_ONCE);
    }

    @Test
    void takenNameStopsTheUpdateOfASoleMember() {
        fill(0, "k");
        clusters.crash(1).restartAs(1, 0);
        assertWaits(1, start(1, "n0"), "name is taken");
    }

    @Test
    void memberThatHearsOfADuplicateFirstListsTheHolderOfTheName() {
        fill(0, "k");
        clusters.run(ofSeconds(5)).crash(1).restartAs(1, 0);
        assertWaits(1, start(1, "n0"), "name is taken");
        clusters.crash(2).restart(2);
        clusters.await(clusters.cluster(2).join("n1"), AT_ONCE);
        assertReadyWithData(2, start(2, "n0"), ofSeconds(3));
        assertEquals(
                clusters.cluster(0).self().address(),
                clusters.cluster(2).member("n0").orElseThrow().address());
    }

    @Test
    void duplicateThatANewcomerFindsFirstWaits() {
        fill(0, "k");
        clusters.await(start(3, "n0"), AT_ONCE);
        clusters.run(ofSeconds(5)).crash(1).restartAs(1, 0);
        var duplicateHold = life(1).hold();

        clusters.await(clusters.cluster(2).join("n0", "n1"), AT_ONCE);

        assertWaits(1, life(1).ready(), "name is taken");
        duplicateHold.close();
    }

    @Test
    void duplicateThatShutsDownLeavesTheHolderOfTheNameListed() {
        fill(0, "k");
        clusters.await(start(2, "n0"), AT_ONCE);
        clusters.run(ofSeconds(5)).crash(1).restartAs(1, 0);
        assertWaits(1, start(1, "n2"), "name is taken");
        var holder = clusters.cluster(2).member("n0").orElseThrow();
        assertTrue(clusters.await(clusters.terminate(1), LONG));
        clusters.run(ofSeconds(10));
        assertEquals(holder, clusters.cluster(2).member("n0").orElseThrow());
    }

    @Test
    void memberJoinsWhenItsNameBecomesFree() {
        fill(0, "k");
        clusters.await(start(2, "n0"), AT_ONCE);
        clusters.crash(1).restartAs(1, 0);
        var ready = start(1, "n2");
        assertWaits(1, ready, "name is taken");
        clusters.await(clusters.cluster(0).leave(), LONG);
        clusters.crash(0);
        assertReadyWithData(1, ready, ofSeconds(15));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void smallerHeapStopsTheUpdateUnlessOverridden(boolean byBytes) {
        StateConfig small = byBytes
                ? StateConfig.DEFAULTS.with(limits -> limits.maxBytes = 1 << 20)
                : StateConfig.DEFAULTS.with(limits -> limits.maxEntries = 30);
        clusters = SimulatedClusters.of(2)
                .seed(seed())
                .stateOf(node -> node == 0 ? StateConfig.DEFAULTS : small)
                .start();
        for (int key = 0; key < KEYS; key++) {
            clusters.await(map(0).put("k" + key, "v".repeat(byBytes ? 25_000 : 1)), LONG);
        }
        var ready = start(1, "n0");
        assertWaits(1, ready, "no room");
        life(1).bootstrap(Bootstrap.ALWAYS);
        clusters.await(ready, AT_ONCE);
    }

    @Test
    void smallerHeapStopsTheUpdateAlthoughTheStoreHasAllData() {
        StateConfig[] limits = {StateConfig.DEFAULTS};
        clusters = SimulatedClusters.of(2)
                .seed(seed())
                .stateOf(node -> limits[0])
                .durable()
                .start();
        fill(0, "k");
        assertReadyWithData(1, start(1, "n0"), AT_ONCE);
        limits[0] = StateConfig.DEFAULTS.with(small -> small.maxEntries = 30);
        clusters.run(ofSeconds(1)).crash(1).restart(1);
        assertWaits(1, start(1, "n0"), "no room");

        // With equal limits, waiting would not help.
        clusters.crash(0).crash(1).restart(0);
        clusters.restart(1);
        clusters.await(CompletableFuture.allOf(start(0, "n1"), start(1, "n0")), ofSeconds(30));
    }

    @Test
    void fullClusterCanBeRestarted() {
        StateConfig tight = StateConfig.DEFAULTS.with(limits -> limits.maxEntries = KEYS);
        clusters = SimulatedClusters.of(3).seed(seed()).state(tight).durable().start();
        fill(0, "a");
        fill(1, "b");
        clusters.await(start(1, "n0"), ofSeconds(30));
        assertEquals("1", clusters.cluster(1).stats().get("hearsay.condition_state_full"));
        int keys = clusters.await(start(2, "n0").thenApply(none -> map(2).size()), ofSeconds(30));
        assertEquals(KEYS + KEYS / 10, keys);
        clusters.crash(0).crash(1).crash(2).restart(0);
        clusters.restart(1);
        clusters.await(CompletableFuture.allOf(start(0, "n1"), start(1, "n0")), ofSeconds(30));
    }

    @Test
    void bootstrapNeverWaitsForAClusterAndDelaysNobody() {
        life(1).bootstrap(Bootstrap.NEVER);
        life(1).ignoreRefusals();
        var ready = life(1).ready();
        assertWaits(1, ready, "bootstrap is never");
        clusters.await(start(0, "n1"), AT_ONCE);
        clusters.await(ready, ofSeconds(6));
        assertFalse(life(1).founded());
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 40})
    void membersWithoutRoomDoNotBootstrapWhileTheOldMemberFlaps(int pauseSeconds) {
        StateConfig small = StateConfig.DEFAULTS.with(limits -> limits.maxEntries = 30);
        clusters = SimulatedClusters.of(4)
                .seed(seed())
                .stateOf(node -> node == 0 ? StateConfig.DEFAULTS : small)
                .start();
        fill(0, "k");
        var anyReady = CompletableFuture.anyOf(start(1, "n0"), start(2, "n0"), start(3, "n0"));
        for (int pause = 0; pause < 5; pause++) {
            clusters.run(ofSeconds(5)).pause(0).run(ofSeconds(pauseSeconds)).resume(0);
        }
        clusters.run(LONG);
        assertFalse(anyReady.isDone());
    }

    @Test
    void memberJoinsOneThatIsInItsDrainPeriod() {
        fill(0, "k");
        clusters.cluster(0).gracefulLeave().drainPeriod(ofSeconds(5));
        var _ = clusters.cluster(0).shutdown();
        clusters.await(() -> life(0).phase().departing(), AT_ONCE);
        life(1).bootstrap(Bootstrap.NEVER);
        assertReadyWithData(1, start(1, "n0"), AT_ONCE);
    }

    @Test
    void readyFailsWhenTheMemberLeavesFirst() {
        life(1).bootstrap(Bootstrap.NEVER);
        var ready = life(1).ready();
        clusters.await(clusters.cluster(1).leave(), LONG);
        assertTrue(ready.isCompletedExceptionally());
    }

    @Test
    void groupsThatStartDuringASplitMeetSoonAfterIt() {
        clusters.isolate(2, 3);
        var all = IntStream.range(0, 4).mapToObj(node -> start(node, "n0", "n2"));
        clusters.await(CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)), ofSeconds(11));
        clusters.heal().await(() -> clusters.cluster(0).liveMembers().size() == 4, ofSeconds(5));
    }

    private CompletableFuture<Void> start(int node, String... seeds) {
        clusters.cluster(node).seeds(Seeds.of(seeds));
        return life(node).ready();
    }

    private void assertWaits(int node, CompletableFuture<Void> ready, String reason) {
        clusters.run(LONG);
        assertFalse(ready.isDone());
        assertTrue(life(node).reason().contains(reason), life(node)::reason);
    }

    private void assertReadyWithData(int node, CompletableFuture<Void> ready, Duration within) {
        int keys = clusters.await(ready.thenApply(none -> map(node).size()), within);
        assertEquals(KEYS, keys);
    }

    private void fill(int node, String prefix) {
        IntStream.range(0, KEYS).forEach(key -> clusters.await(map(node).put(prefix + key, "v"), LONG));
    }

    private Lifecycle life(int node) {
        return clusters.cluster(node).lifecycle();
    }

    private State.SharedMap<String> map(int node) {
        return clusters.cluster(node).state().map("m", Codec.TEXT);
    }
}
