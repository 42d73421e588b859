package dev.hearsay.spring;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.Services;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.application.AvailabilityHealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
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

    @Test
    void the_service_follows_the_readiness_group() {
        AtomicBoolean up = new AtomicBoolean(true);
        ApplicationContextRunner grouped = web.withConfiguration(AutoConfigurations.of(
                        ApplicationAvailabilityAutoConfiguration.class,
                        AvailabilityHealthContributorAutoConfiguration.class,
                        HealthContributorRegistryAutoConfiguration.class,
                        HealthEndpointAutoConfiguration.class))
                .withBean(
                        "database", HealthIndicator.class, () -> () -> (up.get() ? Health.up() : Health.down()).build())
                .withPropertyValues(
                        "management.health.readinessstate.enabled=true",
                        "management.endpoint.health.group.readiness.include=readinessState,database");
        grouped.withPropertyValues("hearsay.registration.readiness-interval=10m")
                .run(context -> {
                    AvailabilityChangeEvent.publish(context, this, ReadinessState.ACCEPTING_TRAFFIC);
                    assertEquals(
                            List.of("orders"),
                            context.getBean(Cluster.class).services().names(),
                            "without a wait");
                });
        up.set(false);
        grouped.withPropertyValues("hearsay.registration.readiness-interval=20ms")
                .run(context -> {
                    Services services = context.getBean(Cluster.class).services();
                    AvailabilityChangeEvent.publish(context, this, ReadinessState.ACCEPTING_TRAFFIC);
                    assertEquals(List.of(), services.names());
                    for (boolean ready : List.of(true, false)) {
                        up.set(ready);
                        await().atMost(Duration.ofMinutes(1))
                                .until(() -> services.names().isEmpty() != ready);
                    }
                });
    }

    private ApplicationContextRunner withReadinessGroup(HealthIndicator indicator, String interval) {
        return web.withConfiguration(AutoConfigurations.of(
                        ApplicationAvailabilityAutoConfiguration.class,
                        HealthContributorRegistryAutoConfiguration.class,
                        HealthEndpointAutoConfiguration.class))
                .withBean("database", HealthIndicator.class, () -> indicator)
                .withPropertyValues(
                        "management.endpoint.health.group.readiness.include=database",
                        "hearsay.registration.readiness-interval=" + interval);
    }

    @Test
    @Tag("slow")
    void an_instance_whose_indicator_hangs_is_unready_until_that_answers() {
        Semaphore database = new Semaphore(1);
        HealthIndicator indicator = () -> {
            database.acquireUninterruptibly();
            database.release();
            return Health.up().build();
        };
        withReadinessGroup(indicator, "20ms").run(context -> {
            Cluster cluster = context.getBean(Cluster.class);
            var _ = cluster.entities("lot", key -> key)
                    .onRequest(RequestType.of("read"), (lot, row) -> row)
                    .build();
            Callable<String> holds = () -> cluster.self().tags().getOrDefault(Partitions.HOLDS_TAG, "!");
            AvailabilityChangeEvent.publish(context, this, ReadinessState.ACCEPTING_TRAFFIC);
            await().until(holds, tag -> !tag.startsWith("!"));
            database.acquire();
            await().atMost(Duration.ofMinutes(1)).until(holds, tag -> tag.startsWith("!unready"));
            database.release();
            await().until(holds, tag -> !tag.startsWith("!"));
        });
    }

    @Test
    void a_failed_load_has_the_readiness_group_checked_at_once() {
        AtomicBoolean up = new AtomicBoolean(true);
        HealthIndicator indicator = () -> (up.get() ? Health.up() : Health.down()).build();
        withReadinessGroup(indicator, "10m").run(context -> {
            Cluster cluster = context.getBean(Cluster.class);
            var lots = cluster.entities("lot", key -> {
                        up.set(false);
                        throw new IllegalStateException("no connection");
                    })
                    .onRequest(RequestType.of("read"), (lot, row) -> row)
                    .build();
            AvailabilityChangeEvent.publish(context, this, ReadinessState.ACCEPTING_TRAFFIC);

            assertThat(lots.request("lot-7", RequestType.of("read"), new byte[0]))
                    .failsWithin(Duration.ofMinutes(1))
                    .withThrowableThat()
                    .withMessageContaining("no connection");
            await().until(() -> cluster.services().names().isEmpty());
        });
    }

    @Test
    void entities_do_not_wait_for_a_group_that_is_always_slow() {
        CompletableFuture<Health> first = new CompletableFuture<>();
        CompletableFuture<Health> later = new CompletableFuture<>();
        HealthIndicator indicator = () -> first.isDone()
                ? later.join()
                : first.completeOnTimeout(Health.up().build(), 600, MILLISECONDS)
                        .join();
        // It ends before the 5 s after which a check counts as failed.
        RequestType<byte[], byte[]> read = RequestType.of("read").withTimeout(Duration.ofMillis(4500));
        withReadinessGroup(indicator, "10m").run(context -> {
            var lots = context.getBean(Cluster.class)
                    .entities("lot", key -> key)
                    .onRequest(read, (lot, row) -> new byte[] {row[0]})
                    .build();
            AvailabilityChangeEvent.publish(context, this, ReadinessState.ACCEPTING_TRAFFIC);

            assertThat(lots.request("lot-7", read, new byte[0])).failsWithin(Duration.ofMinutes(1));
            assertThat(lots.request("lot-8", read, new byte[1])).succeedsWithin(Duration.ofMinutes(1));
        });
    }

    @Test
    void the_applications_own_health_groups_keep_their_class() {
        HealthEndpointGroups groups = new OwnGroups();
        web.withBean(ReadinessGroup.GROUPS, HealthEndpointGroups.class, () -> groups)
                .run(context ->
                        assertThat(context.getBean(ReadinessGroup.GROUPS)).isInstanceOf(OwnGroups.class));
    }

    private static final class OwnGroups implements HealthEndpointGroups {
        @Override
        public HealthEndpointGroup getPrimary() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Set<String> getNames() {
            return Set.of();
        }

        @Override
        public HealthEndpointGroup get(String name) {
            throw new UnsupportedOperationException();
        }
    }

    /** Spring's tests register a mock as a finished singleton. */
    @Test
    void a_mock_of_the_cluster_starts() {
        Object mock = Proxy.newProxyInstance(
                Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, (proxy, method, arguments) -> {
                    return switch (method.getName()) {
                        case "hashCode" -> 0;
                        case "equals" -> false;
                        default -> method.getReturnType() == List.class ? List.of() : null;
                    };
                });
        Contexts.runner()
                .withInitializer(context -> context.getBeanFactory().registerSingleton("cluster", mock))
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void the_metadata_has_a_separate_management_port() {
        web.withPropertyValues("local.management.port=9001").run(context -> {
            AvailabilityChangeEvent.publish(context, this, ReadinessState.ACCEPTING_TRAFFIC);
            assertEquals(
                    Map.of("management.port", "9001"),
                    context.getBean(Cluster.class)
                            .services()
                            .instances("orders")
                            .get(0)
                            .service()
                            .meta());
        });
    }

    @Test
    void the_log_names_the_member_and_what_a_war_lacks() {
        Logger logger = (Logger) LoggerFactory.getLogger("dev.hearsay");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
        try {
            Contexts.runner()
                    .withPropertyValues("hearsay.name=one")
                    .withBean("servletContext", Object.class)
                    .run(context -> assertThat(lines.list)
                            .map(ILoggingEvent::getFormattedMessage)
                            .anyMatch(line -> line.contains("'one' has started at 127.0.0.1:"))
                            .anyMatch(line -> line.contains("Set hearsay.registration.port")));
        } finally {
            logger.detachAppender(lines);
            logger.setLevel(null);
        }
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
            LifecycleStep server = new LifecycleStep(WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE) {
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
