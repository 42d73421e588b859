package dev.hearsay.node.state;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Service;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.util.concurrent.CompletableFuture;

/** The application's facts never take the room of Hearsay's. */
class FactLimitsTest {
    private SimulatedClusters clusters;
    private Cluster member;

    @Seeded
    void memberWithTheMostFactsStillRegistersServices(long seed) {
        start(SimulatedClusters.of(1).seed(seed));
        assertTrue(succeeds(member.services().register(Service.of("auctions", 8080))));
        assertEquals(32_768, fillWithFacts());
        assertTrue(succeeds(member.services().register(Service.of("rooms", 8080))));
    }

    @Seeded
    void factsThatFillTheStateLeaveRoomForServices(long seed) {
        start(SimulatedClusters.of(1).seed(seed).state(StateConfig.DEFAULTS.with(config -> config.maxEntries = 200)));
        assertEquals(239, fillWithFacts(), "a fifth more, less the entry that names the process");
        assertTrue(succeeds(member.services().register(Service.of("auctions", 8080))));
    }

    private void start(SimulatedClustersBuilder builder) {
        clusters = builder.start();
        member = clusters.cluster(0);
    }

    /** Returns how many facts the member has accepted. */
    private int fillWithFacts() {
        int users = 0;
        while (succeeds(member.state().fact("user/" + users, new byte[0]))) {
            users++;
        }
        return users;
    }

    private boolean succeeds(CompletableFuture<?> call) {
        clusters.await(call::isDone, ofSeconds(1));
        return !call.isCompletedExceptionally();
    }
}
