package dev.hearsay.node.condition;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults under which every member stays alive and every call succeeds. */
class SilentFaultsTest implements OneSeed {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String LARGE = "x".repeat(3000);

    private final SimulatedClusters pool =
            SimulatedClusters.of(3).seed(seed()).together().start();
    private final List<SimNode> others = pool.simulation().nodes().subList(0, 2);
    private final List<SimNode> faulty = pool.simulation().nodes().subList(2, 3);

    private boolean has(int member, String condition) {
        return pool.cluster(member).conditions().current().stream()
                .anyMatch(each -> each.name().equals(condition));
    }

    private void put(String key, String value) {
        pool.await(pool.cluster(2).state().confirmedBy(0).map("m", Codec.TEXT).put(key, value), MINUTE);
    }

    private List<String> notes() {
        return pool.await(pool.cluster(0).conditions().examinePool(), MINUTE).notes().stream()
                .map(note -> note.member() + " " + note.name())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 10, 1000})
    void largeWriteBehindAFirewallIsReportedAlthoughSmallOnesGetThrough(int secondsBetweenUpdates) {
        pool.simulation().cuts().connections(others, faulty);
        for (int second = 0; second < 35; second++) {
            assertFalse(second < 30 && has(2, "writes_unreplicated"));
            if (second % secondsBetweenUpdates == 0) {
                put("large", LARGE + second);
            }
            put("small" + second, "v");
            pool.run(Duration.ofSeconds(1));
        }
        assertNull(pool.cluster(0).state().map("m", Codec.TEXT).get("large"));
        assertTrue(has(2, "writes_unreplicated"));
        assertFalse(has(0, "writes_unreplicated"));
        pool.heal().await(() -> !has(2, "writes_unreplicated"), MINUTE);
    }

    @Test
    void steadyWritesUnderPacketLossAndAPauseAreNotReported() {
        pool.loss(0.1);
        for (int i = 0; i < 1000; i++) {
            put("hot", "v" + i);
            put("k" + i, "v");
            pool.run(Duration.ofMillis(50));
        }
        put("last", "v");
        pool.pause(2).run(MINUTE).resume(2).run(MINUTE);
        assertFalse(pool.cluster(2).stats().containsKey("hearsay.condition_writes_unreplicated"));
    }

    @Test
    void keyThatChangesFasterThanItTravelsIsNotReported() {
        pool.network(Network.fixed(Duration.ofMillis(80)));

        for (int i = 0; i < 900; i++) {
            put("hot", "v" + i);
            pool.run(Duration.ofMillis(50));
        }

        assertFalse(pool.cluster(2).stats().containsKey("hearsay.condition_writes_unreplicated"));
    }

    @Test
    void writesOfTheOnlyMemberAreNotReported() {
        pool.await(pool.cluster(0).leave(), MINUTE);
        pool.await(pool.cluster(1).leave(), MINUTE);
        put("k", "v");
        pool.run(MINUTE);
        assertFalse(has(2, "writes_unreplicated"));
    }

    @Test
    void blockedOutgoingUdpIsReportedByThatMemberOnly() {
        pool.simulation().cuts().packets(faulty, others);
        pool.await(() -> has(2, "udp_unanswered"), MINUTE);
        assertFalse(has(0, "udp_unanswered"));
        pool.heal().await(() -> !has(2, "udp_unanswered"), MINUTE);
        pool.simulation().cuts().packets(others, faulty);
        pool.run(MINUTE);
        assertTrue(has(2, "no_udp"));
        assertFalse(has(2, "udp_unanswered"));
    }

    @Test
    void retiredSeedIsNoted() {
        pool.cluster(2).seeds(Seeds.of(pool.address(1)));
        pool.run(MINUTE);
        assertFalse(notes().contains("n2 seeds_gone"));
        pool.await(pool.cluster(1).leave(), MINUTE);
        pool.crash(1).run(MINUTE.multipliedBy(2));
        assertTrue(notes().contains("n2 seeds_gone"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "LocalHost", "::1"})
    void serviceOnLoopbackIsNoted(String address) {
        pool.await(pool.cluster(1).services().register(Service.of("web", 80)), MINUTE);
        pool.await(pool.cluster(2).services().register(Service.of("web", 80).withAddress(address)), MINUTE);
        assertEquals(List.of("n2 service_on_loopback", " no_store"), notes());
    }
}
