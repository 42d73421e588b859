package dev.hearsay.clients;

import static dev.hearsay.clients.Shop.FRONT;

import dev.hearsay.net.Await;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Spring Boot Admin looks for instances only when the index of {@code catalog/services} moves. Its start is slow, so run it with
 * {@code mvn -pl clients -am verify -Dwith.admin -Dtest=SpringBootAdminTest -Dsurefire.failIfNoSpecifiedTests=false}.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
@EnabledIfSystemProperty(named = "with.admin", matches = ".*", disabledReason = "needs -Dwith.admin")
class SpringBootAdminTest {
    private static final int ADMIN_PORT = 18081;

    @Test
    void it_follows_instances_that_come_move_and_go() throws IOException {
        try (Shop shop = new Shop()) {
            shop.startFront();
            String first = shop.deploy(FRONT, "first", "1");
            try (Program admin = Application.java(
                            "spring-boot-3",
                            // What @EnableAdminServer imports.
                            "-Dspring.main.sources=de.codecentric.boot.admin.server.config.AdminServerMarkerConfiguration",
                            "-Dserver.address=" + FRONT,
                            "-Dserver.port=" + ADMIN_PORT,
                            // Its own registration would move the index.
                            "-Dspring.cloud.consul.discovery.register=false")
                    .program()) {
                awaitListed(admin, first);
                awaitListed(admin, first, shop.deploy(FRONT, "second", "1"));
                String moved = shop.deploy(FRONT, "second", "2");
                awaitListed(admin, first, moved);
                Http.put(FRONT + ":" + Shop.CONSUL_PORT + "/v1/agent/service/deregister/first", Map.of());
                awaitListed(admin, moved);
            }
        }
    }

    private static void awaitListed(Program admin, String... instances) {
        Set<String> addresses = Set.of(instances).stream()
                .map(instance -> URI.create("http://" + instance))
                .map(uri -> "http://" + uri.getHost() + ":" + uri.getPort())
                .collect(Collectors.toSet());
        Await.until(
                "it lists " + addresses + " (see " + admin.log() + ")",
                Duration.ofSeconds(90),
                () -> addresses.equals(Set.copyOf(
                        Http.get(FRONT + ":" + ADMIN_PORT + "/instances").findValuesAsString("serviceUrl"))));
    }
}
