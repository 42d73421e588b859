package dev.hearsay.agent.consul.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.node.runtime.Locality;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NearnessTest {
    @Test
    void zoneAndRegionOrderMembersWithoutCoordinates() {
        Nearness near =
                new Nearness("eu-a-1", Map.of(), name -> new Locality(name.substring(0, 2), name.substring(3, 4)));
        assertEquals(
                List.of("eu-a-1", "eu-a-2", "eu-b-1", "us-a-1"),
                near.sort(List.of("us-a-1", "eu-b-1", "eu-a-2", "eu-a-1"), name -> name));
    }
}
