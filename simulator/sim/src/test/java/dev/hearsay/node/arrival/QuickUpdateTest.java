package dev.hearsay.node.arrival;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.LinkAccess;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rolling updates that make more changes than gossip could repeat in full. */
@Tag("slow")
class QuickUpdateTest implements OneSeed {
    private static final int MEMBERS = 64;
    private static final int SERF_AGENTS = 8;

    /** A member hears of each replacement in two records of 500 bytes and two short messages, and a newcomer gets one list. */
    private static final int FLOOR_BYTES = 1600;

    /** A third record says that the newcomer serves. It may be sent only once. */
    private static final int SERVING_BYTES = 500;

    enum Others {
        NONE,
        SERF
    }

    @Test
    @Tag("landing")
    void a_replacement_costs_each_member_no_more_in_a_cluster_of_twice_the_size() {
        long small = bytes(48);
        long large = bytes(96);

        String costs = small + " bytes among 48 members, and " + large + " among 96";
        assertTrue(large <= small * 11 / 10, costs);
        assertTrue(large <= 2 * FLOOR_BYTES + SERVING_BYTES, costs);
    }

    private long bytes(int members) {
        try (SimulatedClusters sim = QuickUpdate.machines(members, seed()).start()) {
            return new QuickUpdate(sim, 0).run().bytes;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "false, NONE,       0",
        "false, NONE,       0.02",
        "true,  NONE,       0",
        "true,  NONE,       0.02",
        "false, SERF,       0",
        "false, SERF,       0.02"
    })
    void newcomers_are_soon_known_and_leavers_go_quickly_without_failing(boolean tcp, Others others, double loss) {
        SimulatedClustersBuilder machines =
                QuickUpdate.machines(MEMBERS, seed()).loss(loss);
        if (others == Others.SERF) {
            LinkAccess.playSerf(machines, machine -> machine < SERF_AGENTS);
        }
        try (SimulatedClusters sim = machines.start()) {
            if (tcp) {
                sim.simulation().tcp().enable(false);
            }

            QuickUpdate update = new QuickUpdate(sim, others == Others.SERF ? SERF_AGENTS : 0).run();

            assertEquals(List.of(), update.failed);
            assertTrue(update.latestArrival.compareTo(ofSeconds(loss == 0 ? 2 : 3)) <= 0, update::toString);
            assertTrue(update.longestShutdown.compareTo(ofSeconds(loss == 0 ? 3 : 5)) <= 0, update::toString);
        }
    }
}
