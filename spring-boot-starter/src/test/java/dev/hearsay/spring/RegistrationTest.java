package dev.hearsay.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.Services;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.web.context.WebServerGracefulShutdownLifecycle;
import org.springframework.context.support.GenericApplicationContext;

class RegistrationTest {
    private final ApplicationContextRunner web = Contexts.runner().withPropertyValues("local.server.port=8080");

    @Test
    void the_service_follows_readiness() {
        web.withPropertyValues("server.address=127.0.0.3", "server.ssl.bundle=web")
                .run(context -> {
                    Services services = context.getBean(Cluster.class).services();
                    assertEquals(List.of(), services.names());

                    AvailabilityChangeEvent.publish(context, this, ReadinessState.ACCEPTING_TRAFFIC);
                    assertEquals(
                            Service.of("orders", 8080).withAddress("127.0.0.3").withMeta(Map.of("secure", "true")),
                            services.instances("orders").get(0).service());

                    AvailabilityChangeEvent.publish(
                            context, new GenericApplicationContext(), ReadinessState.REFUSING_TRAFFIC);
                    assertEquals(List.of("orders"), services.names(), "after the event of a child context");

                    AvailabilityChangeEvent.publish(context, this, ReadinessState.REFUSING_TRAFFIC);
                    assertEquals(List.of(), services.names());
                });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hearsay.registration",
                "spring.cloud.discovery",
                "spring.cloud.service-registry",
                "spring.cloud.service-registry.auto-registration"
            })
    void a_switch_turns_it_off(String prefix) {
        web.withPropertyValues(prefix + ".enabled=false").run(context -> {
            AvailabilityChangeEvent.publish(context, this, ReadinessState.ACCEPTING_TRAFFIC);
            assertEquals(List.of(), context.getBean(Cluster.class).services().names());
        });
    }

    @Test
    void the_web_server_stops_after_the_withdrawal_and_before_the_node() {
        List<Object> seen = new ArrayList<>();
        web.run(context -> {
            Cluster cluster = context.getBean(Cluster.class);
            LifecycleStep server = new LifecycleStep(WebServerGracefulShutdownLifecycle.SMART_LIFECYCLE_PHASE) {
                @Override
                void onStart() {
                    seen.add(cluster.services().names());
                }

                @Override
                void onStop() {
                    seen.add(cluster.services().names());
                    seen.add(cluster.closed().isDone());
                }
            };
            context.getBeanFactory().registerSingleton("server", server);
            AvailabilityChangeEvent.publish(context, this, ReadinessState.ACCEPTING_TRAFFIC);
            server.start();
        });
        assertEquals(List.of(List.of("orders"), List.of(), false), seen);
    }
}
