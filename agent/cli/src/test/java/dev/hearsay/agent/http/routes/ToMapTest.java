package dev.hearsay.agent.http.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.agent.InsideAgent;
import dev.hearsay.agent.http.json.InstanceBody;
import dev.hearsay.agent.http.json.Json;
import dev.hearsay.api.KeyResult;
import dev.hearsay.api.QuarantinedEntry;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.core.Bytes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A mapper without modules can write what {@code toMap()} returns. */
@Tag("slow")
class ToMapTest {
    private final ObjectMapper mapper = new ObjectMapper();

    @Test
    void aServiceInstanceHasTheFormOfTheHttpInterface() throws Exception {
        CheckState check = new CheckState("beat", "Heartbeat", "web", "ttl", HealthStatus.WARNING, "notes", "late");
        ServiceInstance instance =
                new ServiceInstance(Service.of("web", 80).withTags("v1"), "n1", "10.0.0.1", Map.of(), List.of(check));
        assertEquals(mapper.readTree(Json.bytes(InstanceBody.of(instance))), mapper.valueToTree(instance.toMap()));
    }

    @Test
    void aPartitionMapHasItsOwners() throws Exception {
        try (InsideAgent agent = InsideAgent.start("one", Map.of());
                Partitions partitions = agent.cluster().partitions().count(2).build()) {
            PartitionMap map =
                    PartitionMap.of(agent.cluster().members(), partitions.map().settings());
            JsonNode json = mapper.valueToTree(map.toMap());
            assertEquals("[[\"one\"],[\"one\"]]", json.get("owners").toString());
        }
    }

    @Test
    void bytesAndTimesAreTextAndKeysStaySecret() throws Exception {
        assertEquals(
                "{\"type\":\"map\",\"collection\":\"m\",\"key\":\"k\",\"key_base64\":\"aw==\",\"written\":\"1970-01-01T00:00:00Z\",\"reason\":\"why\"}",
                mapper.writeValueAsString(
                        new QuarantinedEntry("map", "m", Bytes.of("k"), Instant.EPOCH, "why").toMap()));
        KeyResult keys = new KeyResult(1, 1, 0, Map.of(), Map.of("c2VjcmV0", 1), Map.of("c2VjcmV0", 1));
        assertFalse(mapper.writeValueAsString(keys.toMap()).contains("c2VjcmV0"));
    }
}
