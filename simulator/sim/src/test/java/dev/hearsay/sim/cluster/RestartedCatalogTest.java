package dev.hearsay.sim.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import dev.hearsay.node.service.CatalogUnknown;
import dev.hearsay.node.service.NodeServices;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member that has restarted while cut off, and then finds its cluster. */
class RestartedCatalogTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void its_first_answer_has_the_services_of_the_others() {
        SimulatedClusters clusters = SimulatedClusters.of(2).seed(1).start();
        Cluster restarted = clusters.cluster(0);
        Cluster other = clusters.cluster(1);
        NodeServices services = restarted.feature(NodeServices.class);
        services.expectFormerMembers(() -> List.of(clusters.name(1)));
        clusters.await(other.services().register(new Registration(Service.of("web", 80), List.of())), MINUTE);
        clusters.run(MINUTE);
        assertThrows(CatalogUnknown.class, services::namesWithFailed);

        var unused = restarted.join(List.of(clusters.address(1)), false);
        clusters.await(() -> answers(services), MINUTE);
        assertEquals(List.of("web"), services.namesWithFailed());
    }

    private static boolean answers(NodeServices services) {
        try {
            services.requireCatalog();
            return true;
        } catch (CatalogUnknown e) {
            return false;
        }
    }
}
