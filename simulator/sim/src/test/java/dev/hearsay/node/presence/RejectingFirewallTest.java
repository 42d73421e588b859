package dev.hearsay.node.presence;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.UnconfirmedWriteException;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A firewall refuses connections as a machine does whose process has ended. */
class RejectingFirewallTest implements OneSeed {
    private static final Duration MINUTE = ofMinutes(1);

    private SimulatedClusters pool;

    private void start(int members, long seed) {
        pool = SimulatedClusters.of(members).seed(seed).together().start().run(ofSeconds(20));
    }

    /** Separates the members below {@code some} from those up to {@code end}. */
    private void reject(int some, int end) {
        var network = pool.simulation();
        network.cuts().rejecting(network.nodes(0, some), network.nodes(some, end));
    }

    @ParameterizedTest
    @CsvSource({"2, 1, 2", "3, 1, 3", "5, 2, 5", "20, 1, 20", "20, 10, 20", "3, 1, 2", "5, 2, 4"})
    void runningMemberNeverEnds(int members, int some, int end) {
        start(members, seed());
        List<String> ended = new ArrayList<>();
        NodePresence presence = pool.cluster(0).feature(NodePresence.class);
        presence.onEnded(ended::add);
        reject(some, end);
        for (int step = 0; step < 100; step++, pool.run(ofMillis(200))) {
            for (int other = some; other < end; other++) {
                var _ = pool.cluster(0).pool().isGone(pool.name(other));
            }
        }
        assertEquals(List.of(), ended);
    }

    @Seeded(3)
    void memberThatOthersReachIsNotEvenSuspected(long seed) {
        start(5, seed);
        reject(2, 4);
        for (int step = 0; step < 600; step++, pool.run(ofMillis(50))) {
            for (ClusterMember member : pool.cluster(0).members()) {
                assertEquals(ClusterMember.Status.ALIVE, member.status(), member.name());
            }
        }
    }

    @Test
    void memberThatIsCutOffCompletesNoWriteAndReportsItsLoss() {
        start(3, seed());
        reject(1, 3);
        pool.run(ofMinutes(5));
        CompletableFuture<?> write =
                pool.cluster(0).state().set("s", Codec.TEXT).add("v");
        pool.await(write::isDone, MINUTE);
        assertInstanceOf(
                UnconfirmedWriteException.class,
                assertThrows(RuntimeException.class, write::join).getCause());
        assertTrue(pool.await(pool.cluster(0).shutdown(), MINUTE).lostData());
    }

    @Test
    void crashBeyondASplitIsAnEndAfterIt() {
        start(3, seed());
        pool.isolate(0).run(MINUTE).crash(1).crash(2).heal();
        assertTrue(isGone(1));
    }

    @Test
    void killOfAHungProcessIsAnEnd() {
        start(3, seed());
        pool.pause(1).run(MINUTE).crash(1);
        assertTrue(isGone(1));
    }

    @Test
    void laterCrashOnThisSideIsStillAnEnd() {
        start(3, seed());
        reject(2, 3);
        pool.run(MINUTE).crash(1).run(ofSeconds(5));
        assertTrue(isGone(1));
        assertFalse(isGone(2));
    }

    @Test
    void crashAfterTheRuleIsLiftedIsAnEnd() {
        start(3, seed());
        reject(1, 3);
        pool.run(MINUTE).heal().run(MINUTE).crash(1).run(ofSeconds(5));
        assertTrue(isGone(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 6, 7, 8, 9, 10, 12})
    void crashAfterASplitOfAnyLengthIsAnEnd(int seconds) {
        start(3, seconds);
        pool.isolate(1)
                .run(ofSeconds(seconds))
                .heal()
                .run(ofMinutes(2))
                .crash(1)
                .run(ofSeconds(5));
        assertTrue(isGone(1));
    }

    @Seeded(5)
    void crashUnderPacketLossIsAnEnd(long seed) {
        start(3, seed);
        pool.loss(0.1).crash(1).run(ofSeconds(20)).loss(0);
        assertTrue(isGone(1));
    }

    private boolean isGone(int member) {
        return pool.await(pool.cluster(0).pool().isGone(pool.name(member)), MINUTE);
    }
}
