package dev.hearsay.spring;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Service;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.net.Ports;
import dev.hearsay.wire.WireConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The join timeout is longer than the timeout of a test, so a start that waits for it fails. */
class SeedJoinTest {
    private static ApplicationContextRunner joining(int port) {
        return Contexts.runner().withPropertyValues("hearsay.join-timeout=10m", "hearsay.seeds=127.0.0.1:" + port);
    }

    @Test
    void the_first_look_up_has_the_whole_catalog() {
        try (Cluster seed = Hearsay.builder().name("seed").bind("127.0.0.1", 0).start()) {
            for (int i = 1; i <= 200; i++) {
                seed.services()
                        .register(Service.of("stock", i).withId("stock-" + i))
                        .join();
            }
            joining(seed.self().address().getPort())
                    .run(context -> assertEquals(
                            200,
                            context.getBean(Cluster.class)
                                    .services()
                                    .instances("stock")
                                    .size()));
        }
    }

    @Test
    void a_seed_that_hangs_up_once_does_not_end_the_wait() throws IOException {
        ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        CompletableFuture<Cluster> seed = CompletableFuture.supplyAsync(() -> {
            try (port) {
                port.accept().close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            Cluster late = Hearsay.builder()
                    .name("seed")
                    .bind("127.0.0.1", port.getLocalPort())
                    .start();
            late.services().register(Service.of("stock", 1)).join();
            return late;
        });
        try {
            joining(port.getLocalPort())
                    .run(context -> assertEquals(
                            List.of("stock"),
                            context.getBean(Cluster.class).services().names()));
        } finally {
            seed.join().close();
        }
    }

    @Test
    void a_seed_without_shared_state_does_not_hold_the_start() {
        try (Cluster seed = Hearsay.builder()
                .name("seed")
                .bind("127.0.0.1", 0)
                .state(StateConfig.OFF)
                .start()) {
            joining(seed.self().address().getPort())
                    .run(context -> assertEquals(
                            2, context.getBean(Cluster.class).members().size()));
        }
    }

    @ParameterizedTest
    @CsvSource({"50ms, auto, REFUSING_TRAFFIC", "0, auto, REFUSING_TRAFFIC", "0, always, ACCEPTING_TRAFFIC"})
    void a_refused_application_is_not_ready_unless_bootstrap_is_always(
            String timeout, String mode, ReadinessState expected) {
        Cluster seed = Hearsay.builder()
                .name("seed")
                .bind("127.0.0.1", 0)
                .encrypt(SeedTableTest.KEY)
                .start();
        try (seed) {
            joining(seed.self().address().getPort())
                    .withConfiguration(AutoConfigurations.of(ApplicationAvailabilityAutoConfiguration.class))
                    .withPropertyValues("hearsay.join-timeout=" + timeout, "hearsay.bootstrap=" + mode)
                    .run(context -> {
                        ApplicationAvailability boot = context.getBean(ApplicationAvailability.class);
                        await().until(() ->
                                context.getBean(Cluster.class).stats().containsKey("hearsay.condition_key_refused"));
                        AvailabilityChangeEvent.publish(
                                context.getSourceApplicationContext(), ReadinessState.ACCEPTING_TRAFFIC);
                        assertEquals(expected, boot.getReadinessState());
                        seed.wire(wire -> WireConfig.PLAIN);
                        await().atMost(Duration.ofMinutes(1))
                                .until(() -> boot.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC);
                    });
        }
    }

    @ParameterizedTest
    @CsvSource({"50ms", "0"})
    void bootstrapNeverRefusesTrafficUntilAClusterIsFound(String timeout) {
        Contexts.runner()
                .withConfiguration(AutoConfigurations.of(ApplicationAvailabilityAutoConfiguration.class))
                .withPropertyValues("hearsay.bootstrap=Never", "hearsay.join-timeout=" + timeout)
                .run(context -> {
                    ApplicationAvailability boot = context.getBean(ApplicationAvailability.class);
                    AvailabilityChangeEvent.publish(
                            context.getSourceApplicationContext(), ReadinessState.ACCEPTING_TRAFFIC);
                    assertEquals(ReadinessState.REFUSING_TRAFFIC, boot.getReadinessState());
                    try (Cluster seed =
                            Hearsay.builder().name("seed").bind("127.0.0.1", 0).start()) {
                        context.getBean(Cluster.class)
                                .join("127.0.0.1:" + seed.self().address().getPort())
                                .join();
                        await().until(() -> boot.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC);
                    }
                });
    }

    @ParameterizedTest
    @CsvSource({"50ms", "0"})
    void majorityRefusesTrafficWhileItsSeedIsAbsent(String timeout) throws IOException {
        joining(Ports.free())
                .withConfiguration(AutoConfigurations.of(ApplicationAvailabilityAutoConfiguration.class))
                .withPropertyValues("hearsay.bootstrap=majority", "hearsay.join-timeout=" + timeout)
                .run(context -> {
                    await().until(() ->
                            context.getBean(Cluster.class).lifecycle().reason().contains("0 of 1 have"));
                    AvailabilityChangeEvent.publish(
                            context.getSourceApplicationContext(), ReadinessState.ACCEPTING_TRAFFIC);
                    assertEquals(
                            ReadinessState.REFUSING_TRAFFIC,
                            context.getBean(ApplicationAvailability.class).getReadinessState());
                });
    }

    @Test
    void the_application_starts_although_its_seed_is_silent() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            joining(silent.getLocalPort())
                    .withPropertyValues("hearsay.join-timeout=50ms")
                    .run(context -> assertFalse(
                            context.getBean(Cluster.class).state().caughtUp().isDone()));
        }
    }
}
