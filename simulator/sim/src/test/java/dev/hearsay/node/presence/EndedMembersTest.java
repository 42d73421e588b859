package dev.hearsay.node.presence;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.internal.UnlistedMembers;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** n0 to n2 are a cluster, n3 to n5 join later, and n6 and n7 only lend their names. */
class EndedMembersTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private SimulatedClusters pool;

    private void start(long seed, boolean durable) {
        pool = SimulatedClusters.of(8).seed(seed).durable(node -> durable).start();
        pool.powerOff(6).powerOff(7);
        List.of(1, 2).forEach(node -> pool.cluster(node).seeds(Seeds.of("n0")));
        pool.run(ofSeconds(10));
        write(0);
    }

    @ParameterizedTest
    @CsvSource({
        "crash, 0, false",
        "crash, 0, true",
        "crash, 5000, false",
        "crash, 5000, true",
        "power, 0, false",
        "power, 30000, false",
        "power, 30000, true"
    })
    void memberWhoseAddressIsTakenStaysEndedThroughDeploys(String end, int millisDown, boolean durable) {
        start(seed(), durable);
        for (int node = 1; node <= 2; node++) {
            (end.equals("crash") ? pool.crash(node) : pool.powerOff(node)).run(ofMillis(millisDown));
            pool.restartAs(node, node + 5).seeds(Seeds.of("n0"));
            pool.run(MINUTE);
        }
        stop(0);
        stop(1);
        deployThrice(2);

        assertNobodyIsSilentAt(5);
        assertFalse(presence(5).missesAnyone());
        assertEquals(PossibleSplit.NONE, presence(5).possibleSplit());
        stop(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refusalOutlastsTheAddressAndItsWitnesses(boolean durable) {
        start(seed(), durable);
        pool.crash(1).run(MINUTE).crash(2).run(MINUTE);
        // The addresses vanish.
        pool.isolate(1, 2);
        deployThrice(0);

        assertNobodyIsSilentAt(5);
    }

    @Test
    void newcomerAsksAgainAtItsShutdownBecauseTheNameMayRunBeyondASplit() {
        start(seed(), false);
        pool.crash(1).run(MINUTE).isolate(1).restart(1);
        stop(2);
        deployThrice(0);

        assertTrue(pool.await(pool.cluster(5).shutdown(), MINUTE).lostData());
    }

    @Test
    void nameThatReturnsAndFallsSilentIsSilentAtNewcomers() {
        start(seed(), false);
        pool.crash(1).run(MINUTE).cluster(3).seeds(Seeds.of("n0"));
        pool.run(MINUTE).restart(1).seeds(Seeds.of("n0"));
        pool.run(MINUTE).isolate(1).run(MINUTE).cluster(4).seeds(Seeds.of("n3"));
        pool.run(MINUTE);

        List.of(0, 3, 4)
                .forEach(node -> assertEquals(List.of("n1"), presence(node).absentees()));
    }

    @Test
    void oldRefusalDoesNotEndALaterSilence() {
        start(seed(), false);
        pool.crash(1).run(MINUTE).cluster(3).seeds(Seeds.of("n0"));
        pool.run(MINUTE).isolate(3).restart(1).seeds(Seeds.of("n0"));
        pool.run(MINUTE).powerOff(1).run(MINUTE).heal().run(MINUTE);
        pool.cluster(4).seeds(Seeds.of("n3"));
        pool.run(MINUTE);

        assertEquals(List.of("n1"), presence(4).absentees());
    }

    /** Both processes are listed at one address, and either may be declared failed first. */
    @Seeded(6)
    void formerOwnerOfAnAddressDoesNotEndTheLaterOne(long seed) {
        start(seed, false);
        pool.powerOff(1).restartAs(1, 6).seeds(Seeds.of("n0"));
        pool.await(() -> pool.cluster(0).member("n6").isPresent(), MINUTE);
        pool.isolate(1).run(MINUTE);

        assertTrue(presence(0).absentees().contains("n6"));
    }

    @Seeded(5)
    void killedMemberIsNotExpectedToConfirmASuspicion(long seed) {
        start(seed, false);
        pool.powerOff(2).crash(1);

        pool.await(() -> pool.cluster(0).member("n2").orElseThrow().status() == Status.FAILED, ofSeconds(10));
        write(0);
    }

    private void deployThrice(int first) {
        int old = first;
        for (int next = 3; next <= 5; old = next++) {
            pool.cluster(next).seeds(Seeds.of(pool.address(old)));
            pool.run(ofSeconds(10));
            stop(old);
        }
    }

    private void assertNobodyIsSilentAt(int node) {
        assertEquals(List.of(), presence(node).absentees());
        assertEquals(
                List.of(), pool.cluster(node).feature(UnlistedMembers.class).names());
        assertTrue(pool.await(pool.cluster(node).pool().isGone("n1"), MINUTE));
        write(node);
    }

    private void stop(int node) {
        assertFalse(pool.await(pool.cluster(node).shutdown(), MINUTE).lostData());
        pool.crash(node).isolate(node).run(ofSeconds(3));
    }

    private void write(int node) {
        pool.await(pool.cluster(node).state().map("flags", Codec.TEXT).put("k", "v" + node), MINUTE);
    }

    private NodePresence presence(int node) {
        return pool.cluster(node).feature(NodePresence.class);
    }
}
