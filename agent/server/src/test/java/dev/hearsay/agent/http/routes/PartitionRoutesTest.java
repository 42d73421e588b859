package dev.hearsay.agent.http.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.agent.http.Site;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.PartitionSettings;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class PartitionRoutesTest {
    @Test
    void theAnswerIsTheMapOfTheLibrary() throws Exception {
        try (Site site = new Site()) {
            assertFalse(site.get("/v1/partitions").json().has("partitions"));
            PartitionMap map = PartitionMap.of(
                    site.cluster.members(),
                    PartitionSettings.DEFAULT.withCount(16).withReplicas(2).withLoad(PartitionSettings.NO_LOAD_LIMIT));
            JsonNode body = site.get("/v1/partitions?count=16&replicas=2&load=none&key=a%2Fb&detailed=true")
                    .json();
            assertEquals(map.members(), body.get("members").findValuesAsString("name"));
            assertEquals(map.partition("a/b"), body.at("/keys/0/partition").asInt());
            assertEquals(map.owner("a/b"), body.at("/keys/0/owners/0").asString());
            for (int partition = 0; partition < 16; partition++) {
                JsonNode replicas = body.get("partitions").get(partition);
                assertEquals(
                        map.ownersOf(partition),
                        replicas.valueStream()
                                .map(index -> map.members().get(index.asInt()))
                                .toList());
            }
        }
    }

    @Test
    void aWrongParameterIsNamed() throws Exception {
        try (Site site = new Site()) {
            for (String query :
                    List.of("count=65537", "replicas=0", "load=NaN", "among=role", "key_hash=x", "detailed=2")) {
                Site.Answer answer = site.get("/v1/partitions?" + query);
                assertEquals(400, answer.status(), query);
                assertEquals(
                        query.substring(0, query.indexOf('=')),
                        answer.json().at("/error/field").asString());
            }
            assertEquals(
                    "load",
                    site.get("/v1/partitions?replicas=2")
                            .json()
                            .at("/error/field")
                            .asString());
        }
    }
}
