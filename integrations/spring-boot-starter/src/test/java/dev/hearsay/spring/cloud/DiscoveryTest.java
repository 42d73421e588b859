package dev.hearsay.spring.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.Services;
import dev.hearsay.net.Crash;
import dev.hearsay.net.HearsayRuntime;
import dev.hearsay.spring.Contexts;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.simple.reactive.SimpleReactiveDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.LoadBalancerUriTools;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.cloud.commons.util.UtilAutoConfiguration;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerCacheAutoConfiguration;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

@Tag("slow")
class DiscoveryTest {
    private static final String BALANCER = "spring.cloud.loadbalancer.";

    private final ApplicationContextRunner runner = Contexts.runner(
            HearsayDiscoveryAutoConfiguration.class,
            HearsayLoadBalancerAutoConfiguration.class,
            CompositeDiscoveryClientAutoConfiguration.class,
            ReactiveCompositeDiscoveryClientAutoConfiguration.class,
            SimpleDiscoveryClientAutoConfiguration.class,
            SimpleReactiveDiscoveryClientAutoConfiguration.class,
            UtilAutoConfiguration.class,
            LoadBalancerAutoConfiguration.class,
            LoadBalancerCacheAutoConfiguration.class);

    private static Services services(ApplicationContext context) {
        Cluster cluster = context.getBean(Cluster.class);
        // Without SpringApplication, nothing makes the context ready, and its services would stay critical.
        cluster.lifecycle().acceptTraffic(true);
        return cluster.services();
    }

    private static List<Integer> ports(ApplicationContext context) {
        return context
                .getBean(LoadBalancerClientFactory.class)
                .getInstance("stock", ServiceInstanceListSupplier.class)
                .get()
                .blockFirst()
                .stream()
                .map(ServiceInstance::getPort)
                .toList();
    }

    /** The member's executor runs the listener on its event loop, which then stands still. */
    private static void hang(Cluster member, CompletableFuture<Void> end) {
        String name = member.self().name();
        member.onUserEvent(event -> {
            if (event.name().equals(name)) {
                end.join();
            }
        });
        var _ = member.event(name, new byte[0], false);
    }

    /** The first member that is lost has the only instance. A killed member is confirmed dead, and a hung one is not. */
    @ParameterizedTest
    @CsvSource({
        "2, 1, hung, false",
        "3, 1, hung, false",
        "3, 2, hung, true",
        "4, 2, hung, true",
        "5, 4, hung, true",
        "3, 2, killed, false"
    })
    void the_loss_of_half_the_cluster_and_two_members_keeps_the_last_known_instances(
            int size, int lost, String how, boolean kept) {
        runner.run(context -> {
            Cluster caller = context.getBean(Cluster.class);
            List<Cluster> others = new ArrayList<>();
            CompletableFuture<Void> end = new CompletableFuture<>();
            try {
                for (int i = 1; i < size; i++) {
                    try (HearsayRuntime own = HearsayRuntime.create()) {
                        others.add(Hearsay.builder()
                                .name("other-" + i)
                                .bind("127.0.0.1", 0)
                                .runtime(own)
                                .executor(Runnable::run)
                                .start());
                    }
                    others.get(i - 1)
                            .join("127.0.0.1:" + caller.self().address().getPort())
                            .join();
                }
                others.get(0).services().register(Service.of("stock", 1)).join();
                await().until(() ->
                        caller.liveMembers().size() == size && ports(context).equals(List.of(1)));

                if (how.equals("killed")) {
                    Crash.now(others.subList(0, lost));
                } else {
                    others.subList(0, lost).forEach(member -> hang(member, end));
                }

                await().atMost(Duration.ofMinutes(1))
                        .until(() -> caller.liveMembers().size() == size - lost);
                DiscoveryClient discovery = context.getBean(DiscoveryClient.class);
                await().during(Duration.ofMillis(500)).untilAsserted(() -> {
                    assertEquals(kept ? List.of(1) : List.of(), ports(context));
                    assertEquals(kept ? 1 : 0, discovery.getInstances("stock").size());
                });
            } finally {
                end.complete(null);
                Crash.now(others);
            }
        });
    }

    @Test
    void both_clients_read_the_catalog() {
        runner.withPropertyValues("hearsay.tags.zone=a").run(context -> {
            Flux<ServiceInstance> reactive =
                    context.getBean(ReactiveDiscoveryClient.class).getInstances("stock");
            services(context)
                    .register(Service.of("stock", 1)
                            .withAddress("::1")
                            .withWeights(3, 1)
                            .withMeta(Map.of("secure", "true")))
                    .join();

            ServiceInstance found =
                    context.getBean(DiscoveryClient.class).getInstances("STOCK").get(0);
            assertEquals(found, reactive.blockFirst());
            assertEquals(URI.create("https://[::1]:1"), found.getUri());
            assertEquals(
                    URI.create("https://[::1]:1/a"),
                    LoadBalancerUriTools.reconstructURI(found, URI.create("http://stock/a")));
            assertEquals(Map.of("zone", "a", "weight", "3", "secure", "true"), found.getMetadata());
            assertEquals(
                    List.of("stock"), context.getBean(DiscoveryClient.class).getServices());
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                BALANCER + "configurations=default",
                BALANCER + "configurations=zone-preference",
                BALANCER + "configurations=weighted",
                BALANCER + "cache.enabled=true",
                "spring.cloud.discovery.reactive.enabled=false",
                "spring.cloud.discovery.blocking.enabled=false"
            })
    void the_load_balancer_sees_each_change_at_once(String property) {
        runner.withPropertyValues(property).run(context -> {
            assertEquals(List.of(), ports(context));
            services(context).register(Service.of("stock", 1)).join();
            assertEquals(List.of(1), ports(context));
            services(context).beginMaintenance("stock", "").join();
            assertEquals(List.of(), ports(context));
        });
    }

    @Test
    void the_health_checking_load_balancer_follows_a_move() {
        runner.withBean(
                        WebClient.Builder.class,
                        () -> WebClient.builder()
                                .exchangeFunction(request -> Mono.just(
                                        ClientResponse.create(HttpStatus.OK).build())))
                .withPropertyValues(
                        BALANCER + "configurations=health-check",
                        BALANCER + "health-check.refetch-instances-interval=50ms")
                .run(context -> {
                    for (int port : List.of(1, 2)) {
                        services(context).register(Service.of("stock", port)).join();
                        await().atMost(Duration.ofMinutes(1))
                                .until(() -> ports(context).equals(List.of(port)));
                    }
                });
    }

    @Test
    void a_look_up_in_a_constructor_waits_for_the_catalog() {
        try (Cluster seed = Hearsay.builder().name("seed").bind("127.0.0.1", 0).start()) {
            seed.services().register(Service.of("stock", 1)).join();
            runner.withPropertyValues(
                            "hearsay.join-timeout=10m",
                            "hearsay.seeds=127.0.0.1:" + seed.self().address().getPort())
                    .withBean(EarlyCaller.class)
                    .run(context ->
                            assertThat(context.getBean(EarlyCaller.class).found).hasSize(1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"hearsay.prefer=zone", BALANCER + "configurations=zone-preference"})
    void the_load_balancer_prefers_the_zone_of_the_tag(String property) {
        try (Cluster far = Hearsay.builder()
                .name("far")
                .tag("zone", "b")
                .bind("127.0.0.1", 0)
                .start()) {
            far.services().register(Service.of("stock", 2)).join();
            runner.withPropertyValues(
                            property,
                            "hearsay.tags.zone=a",
                            "hearsay.join-timeout=10m",
                            "hearsay.seeds=127.0.0.1:" + far.self().address().getPort())
                    .run(context -> {
                        assertEquals(List.of(2), ports(context));
                        services(context).register(Service.of("stock", 1)).join();
                        assertEquals(List.of(1), ports(context));
                        List<ServiceInstance> all =
                                context.getBean(DiscoveryClient.class).getInstances("stock");
                        assertThat(all).hasSize(2);
                        var retry = new DefaultRequest<>(new RetryableRequestContext(all.get(1)));
                        assertThat(context.getBean(LoadBalancerClientFactory.class)
                                        .getInstance("stock", ServiceInstanceListSupplier.class)
                                        .get(retry)
                                        .blockFirst())
                                .hasSize(property.startsWith(BALANCER) ? 1 : 2);
                    });
        }
    }

    @Test
    void a_look_up_fails_while_the_seed_source_has_never_answered() {
        runner.withPropertyValues("hearsay.join-timeout=0", "hearsay.encrypt=none")
                .withBean(SeedSource.class, () -> self -> {
                    throw new IOException("down");
                })
                // The thread that has started the context would wait instead.
                .run(context -> assertThatThrownBy(CompletableFuture.supplyAsync(() -> ports(context))::join)
                        .hasMessageContaining("still looking"));
    }

    static class EarlyCaller {
        final List<ServiceInstance> found;

        EarlyCaller(DiscoveryClient client) {
            found = client.getInstances("stock");
        }
    }

    @Test
    void other_clients_answer_for_services_outside_the_catalog() {
        runner.withPropertyValues("spring.cloud.discovery.client.simple.instances.stock[0].uri=http://localhost:7")
                .run(context -> assertEquals(List.of(7), ports(context)));
    }

    static class OwnSupplier {
        @Bean
        ServiceInstanceListSupplier own(ConfigurableApplicationContext context) {
            return ServiceInstanceListSupplier.builder()
                    .withDiscoveryClient()
                    .withWeighted()
                    .build(context);
        }
    }

    @LoadBalancerClients(defaultConfiguration = OwnSupplier.class)
    static class OwnDefaults {}

    @Test
    void a_supplier_of_the_application_wins() {
        runner.withUserConfiguration(OwnDefaults.class).run(context -> {
            services(context).register(Service.of("stock", 1)).join();
            services(context)
                    .register(Service.of("stock", 2).withId("big").withWeights(2, 1))
                    .join();
            assertThat(ports(context)).containsExactlyInAnyOrder(1, 2, 2);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"hearsay.enabled=off", "spring.cloud.discovery.enabled=false"})
    void a_switch_leaves_spring_cloud_as_it_is(String property) {
        runner.withPropertyValues(property).run(context -> {
            assertThat(context)
                    .doesNotHaveBean("hearsayDiscoveryClient")
                    .doesNotHaveBean("hearsayReactiveDiscoveryClient");
            assertNull(context.getEnvironment().getProperty(BALANCER + "cache.enabled"));
        });
    }

    @Test
    void gateways_hear_of_a_new_service() {
        runner.run(context -> {
            List<Object> events = new CopyOnWriteArrayList<>();
            context.addApplicationListener(events::add);
            context.publishEvent(new ApplicationReadyEvent(
                    new SpringApplication(), new String[0], context.getSourceApplicationContext(), Duration.ZERO));
            services(context).register(Service.of("stock", 1)).join();

            await("a heartbeat")
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> events.stream().anyMatch(HeartbeatEvent.class::isInstance));
        });
    }
}
