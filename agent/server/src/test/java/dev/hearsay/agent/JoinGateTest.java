package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Codec;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.Seeds;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When an agent begins to answer for the cluster, in virtual time. Node 0 has the data. */
class JoinGateTest {
    private static final Duration WAIT = Duration.ofSeconds(15);
    private static final Duration BOUND = Duration.ofMinutes(5);
    private static final Network SLOW = Network.lan().withBandwidth(200_000);

    private final SimulatedClusters nodes = SimulatedClusters.of(3).start();
    private boolean expired;

    @Test
    void anAgentThatExpectsNobodyDoesNotWait() {
        assertTrue(gate(1, false, WAIT).isOpen());
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void anAgentWithoutSeedsRestartsOnlyIntoItsCluster(boolean wrongKey, boolean announced) {
        write(20, 10);
        seeds(1, 0);
        nodes.run(WAIT);
        if (announced) {
            nodes.await(nodes.cluster(0).announceRestart(WAIT), BOUND);
        }
        nodes.crash(0).run(Duration.ofSeconds(5)).wrongKey(0, wrongKey).restart(0);
        JoinGate gate = seedless(0);
        if (wrongKey) {
            nodes.run(BOUND);
            assertTrue(gate.isShutOut());
            assertFalse(gate.isOpen() || gate.completesStart(true));
        } else {
            nodes.await(() -> opensWith(20, 0, gate), BOUND);
        }
    }

    @Test
    void aFirstAgentWithoutSeedsListensForThreeSeconds() {
        assertEquals(3, nodes.await(seedless(1)::isOpen, BOUND).toSeconds());
    }

    private JoinGate seedless(int node) {
        nodes.cluster(node).feature(NodeArrival.class).listenForCluster(WAIT);
        JoinGate gate = JoinGate.of(nodes.cluster(node), Bootstrap.AUTO, false, WAIT, () -> false);
        gate.onSeeded();
        return gate;
    }

    @Test
    void aWaitOfZeroIsNoneOnlyWithBootstrapAlways() {
        assertTrue(new JoinGate(nodes.cluster(1), Bootstrap.ALWAYS, true, Duration.ZERO, () -> false).isOpen());
        assertFalse(gate(2, true, Duration.ZERO).isOpen());
    }

    @Test
    void aJoinOpensItWithTheDataAndWithoutWaitingForADeadSeed() {
        write(20, 10);
        nodes.crash(2);
        JoinGate gate = gate(1, true, WAIT);
        seeds(1, 0, 2);
        assertTrue(nodes.await(gate::isOpen, BOUND).toMillis() < 1000);
        assertEquals(20, keys(1));
    }

    @Test
    void theFirstMemberOfAClusterWaitsAsLongAsStated() {
        JoinGate gate = gate(1, true, WAIT);
        seeds(1, 1);
        assertEquals(WAIT.toSeconds(), nodes.await(gate::isOpen, BOUND).toSeconds());
    }

    @Test
    void newcomersThatFindOnlyEachOtherOpenAfterTheWait() {
        JoinGate one = gate(1, true, WAIT);
        JoinGate other = gate(2, true, WAIT.multipliedBy(10));
        seeds(2, 1);
        assertEquals(WAIT.toSeconds(), nodes.await(one::isOpen, BOUND).toSeconds());
        assertTrue(nodes.await(other::isOpen, BOUND).toMillis() < 1000);
    }

    @Test
    void twoNewcomersDoNotTakeEachOtherForTheCluster() {
        write(20, 10);
        nodes.isolate(0);
        JoinGate one = gate(1, true, WAIT);
        JoinGate other = gate(2, true, WAIT);
        seeds(1, 0, 2);
        seeds(2, 0, 1);
        nodes.run(Duration.ofSeconds(3));
        assertEquals(2, nodes.cluster(1).members().size());
        assertFalse(one.isOpen() || other.isOpen());

        nodes.heal();
        nodes.cluster(1).seeds(Seeds.of(nodes.address(0)));
        nodes.await(
                () -> List.of(opensWith(20, 1, one), opensWith(20, 2, other)).equals(List.of(true, true)), BOUND);
    }

    @Test
    void aNewcomerThatHasComparedWithAnotherStillFetchesFromTheCluster() {
        write(50, 10);
        JoinGate one = gate(1, true, WAIT);
        gate(2, true, WAIT);
        seeds(1, 2);
        nodes.await(nodes.cluster(1).feature(NodeSharedState.class).caughtUp(), BOUND);
        nodes.network(Network.fixed(Duration.ofMillis(100)));
        seeds(1, 0);
        nodes.await(() -> opensWith(50, 1, one), BOUND);
    }

    @Test
    void aFetchThatMakesProgressOutlastsTheWait() {
        write(1500, 2000);
        nodes.network(SLOW);
        JoinGate gate = gate(1, true, Duration.ofSeconds(2));
        seeds(1, 0);
        assertTrue(nodes.await(() -> opensWith(1500, 1, gate), BOUND).toSeconds() > 10);
    }

    @ParameterizedTest
    @CsvSource({"10, 60000", "300, 2000", "5000, 100"})
    void aFirstChunkThatTakesLongerThanTheWaitKeepsItClosed(int keys, int bytes) {
        write(keys, bytes);
        nodes.network(Network.lan().withBandwidth(30_000));
        JoinGate gate = gate(1, true, Duration.ofSeconds(2));
        seeds(1, 0);
        nodes.await(() -> opensWith(keys, 1, gate), BOUND);
    }

    @Test
    void aFetchWhoseOnlySourceFailsKeepsItClosed() {
        write(1500, 2000);
        nodes.network(SLOW);
        JoinGate gate = gate(1, true, WAIT);
        seeds(1, 0);
        nodes.await(() -> gate.reason().contains("fetching"), BOUND);
        nodes.crash(0);
        nodes.run(BOUND);
        assertFalse(gate.isOpen());
        assertTrue(gate.completesStart(true));
    }

    @Test
    void anAgentThatStartedAloneClosesForItsFirstFetch() {
        write(1500, 2000);
        nodes.network(SLOW);
        JoinGate gate = gate(1, false, WAIT);
        seeds(1, 0);
        nodes.await(() -> !gate.isOpen(), BOUND);
        nodes.await(() -> opensWith(1500, 1, gate), BOUND);
    }

    @Test
    void refusedKeyKeepsItClosedBeyondTheWait() {
        nodes.wrongKey(2, true);
        JoinGate gate = gate(1, true, WAIT);
        seeds(1, 2);
        nodes.run(WAIT.multipliedBy(4));
        assertFalse(gate.isOpen());
        seeds(1, 0);
        nodes.await(gate::isOpen, WAIT);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void anAgentThatStopsBeforeItIsReadyNeverCompletesItsStart(boolean refused, boolean leaves) {
        nodes.wrongKey(2, true).crash(0);
        JoinGate gate = gate(1, true, BOUND);
        seeds(1, refused ? 2 : 0);
        nodes.run(WAIT);
        assertEquals(!refused, gate.completesStart(true));

        CompletableFuture<?> stop =
                leaves ? nodes.cluster(1).shutdown() : nodes.cluster(1).announceRestart(WAIT);
        nodes.await(stop, BOUND);
        assertFalse(gate.completesStart(true));
    }

    @Test
    void aStartingProgramIsNotTakenForTheCluster() {
        write(20, 10);
        nodes.pause(0);
        seeds(1, 0);
        JoinGate gate = gate(2, true, BOUND);
        seeds(2, 0, 1);
        nodes.run(WAIT.multipliedBy(4));
        assertFalse(gate.isOpen());
        nodes.resume(0).await(() -> opensWith(20, 2, gate), BOUND);
    }

    @Test
    void anExpiredCertificateClosesItUnlessTheWaitIsZero() {
        JoinGate gate = gate(1, false, WAIT);
        expired = true;
        assertEquals("this agent's certificate has expired", gate.reason());
        assertTrue(gate(2, false, Duration.ZERO).isOpen());
        expired = false;
        assertTrue(gate.isOpen());
    }

    @Test
    void aSeedSourceWithoutAnAnswerKeepsItClosedBeyondTheWait() {
        write(20, 10);
        nodes.delaySeedSources(1, WAIT.multipliedBy(4));
        JoinGate gate = gate(1, true, WAIT);
        nodes.cluster(1).pool().seeds(Seeds.of(), List.<SeedSource>of(self -> List.of("n0")));
        nodes.await(() -> opensWith(20, 1, gate), BOUND);
    }

    @Test
    void agentThatNeverReachedItsSeedsReportsItsWrites() {
        nodes.crash(1);
        JoinGate gate = gate(0, true, WAIT);
        seeds(0, 1);
        nodes.run(WAIT.multipliedBy(4));
        assertFalse(gate.isOpen());
        write(1, 10);

        assertTrue(nodes.await(nodes.cluster(0).shutdown(), BOUND).lostData());
    }

    @Test
    void refusedJoinLeavesALoneAgentReady() {
        nodes.wrongKey(2, true);
        JoinGate gate = gate(0, true, WAIT);
        seeds(0, 0);
        nodes.await(gate::isOpen, BOUND);
        nodes.run(WAIT);

        seeds(0, 2);

        nodes.await(nodes.cluster(0).ready(), WAIT);
    }

    @ParameterizedTest
    @CsvSource({"0", "15"})
    void majorityKeepsItClosedUntilMostSeedsAnswer(int seconds) {
        nodes.crash(0).crash(2);
        JoinGate gate =
                new JoinGate(nodes.cluster(1), Bootstrap.MAJORITY, true, Duration.ofSeconds(seconds), () -> false);
        seeds(1, 0, 1, 2);
        gate.onSeeded();
        nodes.run(WAIT.multipliedBy(4));
        assertFalse(gate.isOpen());

        nodes.restart(2).lifecycle().bootstrap(Bootstrap.NEVER);
        nodes.await(gate::isOpen, WAIT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | more than half of its seeds answer: 1 of 3 have | remove it from the seeds
            true  | the cluster refuses this agent's                | the side that differs from most members
            """)
    void waitingAgentSaysWhatEndsTheWaitAndNamesHostsOnlyIfAsked(boolean refused, String reason, String remedy) {
        nodes.crash(0);
        var _ = refused ? nodes.wrongKey(2, true) : nodes.crash(2);
        JoinGate gate = gate(1, true, WAIT);
        seeds(1, 0, 1, 2);
        nodes.run(WAIT.multipliedBy(2));

        for (boolean withHosts : List.of(false, true)) {
            String text = gate.notReady(withHosts);
            assertTrue(text.contains(reason) && text.contains(remedy), text);
            assertEquals(withHosts, text.contains(nodes.address(2)), text);
        }
    }

    /** Returns whether the gate is open, and fails if it is with fewer keys. */
    private boolean opensWith(int keys, int node, JoinGate gate) {
        if (gate.isOpen()) {
            assertEquals(keys, keys(node));
        }
        return gate.isOpen();
    }

    private JoinGate gate(int node, boolean expectsOthers, Duration wait) {
        JoinGate gate = new JoinGate(nodes.cluster(node), Bootstrap.AUTO, expectsOthers, wait, () -> expired);
        gate.onSeeded();
        return gate;
    }

    private void seeds(int node, int... seeds) {
        nodes.cluster(node)
                .seeds(Seeds.of(Arrays.stream(seeds).mapToObj(nodes::address).toList()));
    }

    private void write(int keys, int bytes) {
        for (int i = 0; i < keys; i++) {
            nodes.await(
                    nodes.cluster(0)
                            .state()
                            .confirmedBy(0)
                            .map("m", Codec.BYTES)
                            .put("k" + i, new byte[bytes]),
                    BOUND);
        }
        nodes.run(Duration.ofSeconds(30));
    }

    private int keys(int node) {
        return nodes.cluster(node).state().map("m", Codec.BYTES).size();
    }
}
