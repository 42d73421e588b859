package dev.hearsay.boot;

import static dev.hearsay.boot.Fixtures.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.partition.Partitions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext;

/** The manual's sharding bean and test properties, in a default test context, which has no web server. */
@SpringBootTest(
        properties = {
            "spring.application.name=orders",
            "spring.cloud.bus.enabled=false",
            "hearsay.seeds=",
            "hearsay.bind=127.0.0.1:0"
        })
@DirtiesContext
class ShardingInTestsTest {
    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class App {
        @Bean
        Partitions shards(Cluster cluster) {
            Set<Integer> loaded = ConcurrentHashMap.newKeySet();
            return cluster.partitions()
                    .onConflictKeepOlder()
                    .amongService("orders")
                    .concurrency(16)
                    .onAcquire((partition, state) -> loaded.add(partition))
                    .onRelease(partition -> new byte[0])
                    .onRequest(text("status"), request -> loaded.contains(request.partition()) ? "open" : "not loaded")
                    .build();
        }
    }

    @Test
    void a_request_reaches_the_owner_of_its_key(@Autowired Partitions shards) throws Exception {
        assertThat(shards.request("order-7", text("status"), "").get(30, TimeUnit.SECONDS))
                .isEqualTo("open");
    }
}
