package dev.hearsay.boot;

import static dev.hearsay.api.partition.Partitions.HOLDS_TAG;
import static dev.hearsay.boot.Fixtures.eventually;
import static dev.hearsay.boot.Fixtures.node;
import static dev.hearsay.boot.Fixtures.port;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;

/** The manual's readiness path, over HTTP and outside Kubernetes. */
@HearsayTest(
        value = BootProbesTest.App.class,
        instances = 0,
        properties = {
            "spring.cloud.bus.enabled=false",
            "spring.main.cloud-platform=none",
            // This indicator is down while look-ups fail, whatever the probes say.
            "spring.cloud.discovery.client.health-indicator.enabled=false"
        })
class BootProbesTest {
    private final HttpClient client = HttpClient.newHttpClient();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class App {}

    @Test
    void readiness_answers_503_until_the_member_is_ready(Applications applications) throws Exception {
        try (var context = applications.start("hearsay.bootstrap=never", "hearsay.join-timeout=50ms")) {
            assertThat(status(context, "/actuator/health/readiness")).isEqualTo(503);
            assertThat(status(context, "/actuator/health")).isEqualTo(503);
            assertThat(status(context, "/actuator/health/liveness")).isEqualTo(200);

            node(context).lifecycle().bootstrap(Bootstrap.ALWAYS);
            eventually(() ->
                    assertThat(status(context, "/actuator/health/readiness")).isEqualTo(200));
            assertThat(status(context, "/actuator/health")).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/actuator/health/readiness", "/readyz"})
    void a_probe_that_fails_makes_the_member_unready_before_the_next_check(
            String path, Applications applications, @TempDir Path folder) throws Exception {
        Path disk = Files.createDirectory(folder.resolve("disk"));
        try (var context = applications.start(
                "management.health.diskspace.path=" + disk,
                "management.endpoint.health.group.readiness.include=diskSpace",
                "management.endpoint.health.group.readiness.additional-path=server:/readyz",
                "hearsay.registration.readiness-interval=10m")) {
            var _ = node(context)
                    .entities("lot", key -> key)
                    .onRequest(Fixtures.text("read"), (lot, nothing) -> lot)
                    .build();
            assertThat(status(context, path)).isEqualTo(200);
            eventually(() -> assertThat(node(context).self().tags()).containsEntry(HOLDS_TAG, "entity.lot"));

            Files.delete(disk);

            assertThat(status(context, path)).isEqualTo(503);
            eventually(
                    () -> assertThat(node(context).self().tags().get(HOLDS_TAG)).startsWith("!unready"));
        }
    }

    @ParameterizedTest
    @CsvSource({"down, 200", "up, 503"})
    void entities_follow_the_code_of_the_probe_and_the_service_follows_its_status(
            String status, int code, Applications applications, @TempDir Path folder) throws Exception {
        try (var context = applications.start(
                "spring.application.name=orders",
                "management.health.diskspace.path=" + (status.equals("up") ? folder : folder.resolve("missing")),
                "management.endpoint.health.group.readiness.include=diskSpace",
                "management.endpoint.health.status.http-mapping." + status + "=" + code,
                "hearsay.registration.readiness-interval=10m")) {
            var _ = node(context)
                    .entities("lot", key -> key)
                    .onRequest(Fixtures.text("read"), (lot, nothing) -> lot)
                    .build();

            assertThat(status(context, "/actuator/health/readiness")).isEqualTo(code);
            eventually(() -> assertThat(node(context).self().tags().get(HOLDS_TAG))
                    .startsWith(code == 200 ? "entity.lot" : "!unready"));
            assertThat(node(context).services().names()).hasSize(status.equals("up") ? 1 : 0);
        }
    }

    @Test
    void an_application_can_turn_the_probes_off(Applications applications) throws Exception {
        try (var context = applications.start("management.endpoint.health.probes.enabled=false")) {
            assertThat(status(context, "/actuator/health/readiness")).isEqualTo(404);
        }
    }

    private int status(ApplicationContext context, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(context) + path))
                .timeout(Fixtures.PATIENCE)
                .build();
        return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
}
