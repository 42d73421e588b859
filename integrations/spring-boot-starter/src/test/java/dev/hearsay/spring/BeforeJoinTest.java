package dev.hearsay.spring;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.SeedSource;
import dev.hearsay.api.State;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.service.Service;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Beans use the member while Spring creates them, before the starter's own turn to join. A cluster is running. */
@Tag("slow")
@Timeout(120)
class BeforeJoinTest {
    private static final Duration BOUND = Duration.ofSeconds(60);

    private final Cluster running =
            Hearsay.builder().name("running").bind("127.0.0.1", 0).start();
    private final String seed = "127.0.0.1:" + running.self().address().getPort();
    private final ApplicationContextRunner unseeded =
            Contexts.runner().withPropertyValues("hearsay.name=starting", "hearsay.join-timeout=10m");
    private final ApplicationContextRunner seeded = unseeded.withPropertyValues("hearsay.seeds=" + seed);

    record Action(Function<Cluster, ?> body) {}

    /** A bean whose constructor runs the action. */
    static final class Early {
        final Object result;

        Early(Cluster cluster, Action action) {
            result = action.body().apply(cluster);
        }
    }

    @AfterEach
    void stop() {
        running.close();
    }

    private static ApplicationContextRunner inConstructor(ApplicationContextRunner runner, Function<Cluster, ?> body) {
        return runner.withBean(Action.class, () -> new Action(body)).withBean(Early.class);
    }

    private static <T> T get(CompletableFuture<T> future) {
        return future.orTimeout(BOUND.toSeconds(), SECONDS).join();
    }

    private static State.SharedMap<String> flags(Cluster cluster) {
        return cluster.state().map("flags", Codec.TEXT);
    }

    @Test
    @Tag("slow")
    void aConstructorsReadWithoutSeedsWaitsForTheCallsOfACluster() {
        ApplicationContextRunner open =
                unseeded.withPropertyValues("hearsay.bind=0.0.0.0:0", "hearsay.encrypt=" + "A".repeat(43) + "=");
        Function<Cluster, ?> read = cluster -> List.of(
                cluster.lifecycle().phase().arriving(),
                flags(cluster).size(),
                cluster.lifecycle().phase());

        inConstructor(open, read).run(context -> {
            assumeFalse(
                    context.getBean(Cluster.class).self().address().getAddress().isLoopbackAddress());
            assertEquals(List.of(true, 0, Lifecycle.Phase.READY), context.getBean(Early.class).result);
        });
    }

    private ApplicationContextRunner findingSeedsBy(String way) {
        return switch (way) {
            case "source" ->
                unseeded.withPropertyValues("hearsay.encrypt=none")
                        .withBean(SeedSource.class, () -> self -> List.of(seed));
            case "own cluster bean" ->
                seeded.withBean(
                        Cluster.class,
                        () -> Hearsay.builder()
                                .name("starting")
                                .bind("127.0.0.1", 0)
                                .start());
            default -> seeded;
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"property", "source", "own cluster bean"})
    void aStartingInstanceNeitherRepeatsTheJobNorLeadsBesideTheLeader(String way) {
        List<String> calls = new CopyOnWriteArrayList<>();
        Cluster.Subscription leader = startJobs(running, calls);
        await().atMost(BOUND).until(() -> calls.size() == 2);

        inConstructor(findingSeedsBy(way), cluster -> {
                    var _ = startJobs(cluster, calls);
                    await().during(Duration.ofMillis(500)).until(() -> calls.size() == 2);
                    return cluster.members().size();
                })
                .run(context -> {
                    assertThat(context.getBean(Early.class).result).isEqualTo(1);
                    assertThat(calls).containsExactlyInAnyOrder("running reports", "running leads");
                    leader.close();
                    await().atMost(BOUND).until(() -> calls.contains("starting leads"));
                    assertThat(calls).hasSize(3);
                });
    }

    private static Cluster.Subscription startJobs(Cluster cluster, List<String> calls) {
        String name = cluster.self().name();
        Leases.WithClaims jobs = cluster.leases().withClaims();
        jobs.every("report", Duration.ofHours(1), claim -> calls.add(name + " reports"));
        return jobs.lead("billing", claim -> {
            calls.add(name + " leads");
            new CountDownLatch(1).await();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"property", "source", "own cluster bean"})
    void aConstructorDoesNotGetTheClaimOfAnotherMember(String way) {
        assertThat(get(running.leases().tryClaim("migration"))).isPresent();
        inConstructor(
                        findingSeedsBy(way),
                        cluster -> get(cluster.leases().tryClaim("migration")).isPresent())
                .run(context -> assertThat(context.getBean(Early.class).result).isEqualTo(false));
    }

    @Test
    void aConstructorsRequestToAKeyWaitsForTheJoinBeforeItsTimeoutBegins() {
        RequestType<byte[], byte[]> type = RequestType.of("read");
        var _ = running.entities("lot", key -> key)
                .onRequest(type, (lot, row) -> row)
                .build();
        inConstructor(seeded, cluster -> {
                    var reply = cluster.entities("lot").request("1", type, new byte[0]);
                    boolean joined = !cluster.lifecycle().phase().arriving();
                    get(reply);
                    return joined;
                })
                .run(context -> assertThat(context.getBean(Early.class).result).isEqualTo(true));
    }

    private static Arguments call(String name, Function<Cluster, CompletableFuture<?>> body) {
        return argumentSet(name, body);
    }

    private static Arguments read(String name, Function<Cluster, Boolean> isRight) {
        return argumentSet(name, isRight);
    }

    static Stream<Arguments> waits() {
        return Stream.of(
                call("ready", Cluster::ready),
                call("claim", cluster -> cluster.leases().claim(List.of("migration"))),
                call("lease status", cluster -> cluster.leases().status()),
                call("cooldown", cluster -> cluster.cooldowns().start("mail", Duration.ofHours(1))),
                call("caught up", cluster -> cluster.state().caughtUp()),
                call(
                        "confirmed write",
                        cluster ->
                                cluster.state().confirmedBy(1).counter("starts").add(1)),
                call("publish", cluster -> cluster.topic("news", Codec.TEXT).publish("hello")),
                call(
                        "loaded",
                        cluster -> cluster.partitions()
                                .among("role", "none")
                                .build()
                                .loaded()));
    }

    @ParameterizedTest
    @MethodSource("waits")
    void aCallThatNeedsTheClusterBeginsTheJoin(Function<Cluster, CompletableFuture<?>> call) {
        inConstructor(seeded, cluster -> {
                    get(call.apply(cluster));
                    await().atMost(BOUND).until(() -> cluster.members().size() == 2);
                    return true;
                })
                .run(context -> assertThat(context).hasNotFailed());
    }

    static Stream<Arguments> reads() {
        return Stream.of(
                read("map", cluster -> "on".equals(flags(cluster).get("dark-mode"))),
                read("whole map", cluster -> flags(cluster).all().size() == 1),
                read("counter", cluster -> cluster.state().counter("orders").value() == 7),
                read("facts", cluster -> cluster.state().liveFacts("user/").size() == 1),
                read(
                        "service",
                        cluster -> cluster.services().roundRobin("stock").isPresent()),
                read("snapshot", cluster -> cluster.state().snapshot().counter("orders") == 7),
                read("service names", cluster -> cluster.services().names().contains("stock")));
    }

    @ParameterizedTest
    @MethodSource("reads")
    void aConstructorReadsTheClustersData(Function<Cluster, Boolean> isRight) {
        get(flags(running).put("dark-mode", "on"));
        get(running.state().counter("orders").add(7));
        get(running.state().fact("user/ada", new byte[0]));
        get(running.services().register(Service.of("stock", 80)));
        inConstructor(seeded, isRight)
                .run(context -> assertThat(context.getBean(Early.class).result).isEqualTo(true));
    }

    /** The source cannot be created until the constructor has returned. */
    @Configuration(proxyBeanMethods = false)
    static class SourceNeedsBean {
        @Bean
        SeedSource registry(Early early, CountDownLatch asked) {
            return self -> {
                asked.countDown();
                return List.of();
            };
        }
    }

    private static ApplicationContextRunner withLateSource(ApplicationContextRunner runner) {
        return runner.withPropertyValues("hearsay.encrypt=none")
                .withBean(CountDownLatch.class, () -> new CountDownLatch(1))
                .withUserConfiguration(SourceNeedsBean.class);
    }

    @Test
    void aSourceThatNeedsTheWaitingBeanIsAskedLater() {
        inConstructor(withLateSource(seeded), cluster -> get(cluster.leases().tryClaim("migration")))
                .run(context -> assertThat(context.getBean(CountDownLatch.class).await(BOUND.toSeconds(), SECONDS))
                        .isTrue());
    }

    @Test
    void aClaimFailsTheStartIfTheOnlySourceNeedsTheClaimingBean() {
        inConstructor(withLateSource(unseeded), cluster -> get(cluster.leases().claim(List.of("migration"))))
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("seed source 'registry'")
                        .hasMessageContaining("ApplicationRunner"));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aReadWaitsBeyondTheJoinTimeoutAndSaysWhy(CapturedOutput output) {
        get(flags(running).put("dark-mode", "on"));
        SeedSource late = self -> output.getAll().contains("The start waits") ? List.of(seed) : List.of();
        var waiting = unseeded.withBean(SeedSource.class, () -> late)
                .withPropertyValues("hearsay.encrypt=none", "hearsay.join-timeout=50ms", "hearsay.bootstrap=never");

        inConstructor(waiting, cluster -> flags(cluster).get("dark-mode"))
                .run(context -> assertThat(context.getBean(Early.class).result).isEqualTo("on"));
    }

    @Test
    void anotherThreadIsToldToRetry() {
        var waiting = unseeded.withPropertyValues("hearsay.join-timeout=50ms", "hearsay.bootstrap=never");

        waiting.run(context -> {
            Cluster cluster = context.getBean(Cluster.class);
            Throwable failure =
                    get(CompletableFuture.supplyAsync(() -> flags(cluster).get("dark-mode"))
                            .handle((value, thrown) -> thrown.getCause()));
            assertThat(((HearsayFailure) failure).retryMayHelp()).isTrue();
        });
    }

    @Test
    void anInterruptEndsTheWaitOfARead() {
        var waiting = unseeded.withPropertyValues("hearsay.join-timeout=50ms", "hearsay.bootstrap=never");

        inConstructor(waiting, cluster -> {
                    Thread.currentThread().interrupt();
                    try {
                        return flags(cluster).size();
                    } finally {
                        Thread.interrupted();
                    }
                })
                .run(context -> assertThat(context).getFailure().rootCause().isInstanceOf(HearsayFailure.class));
    }

    @Test
    void aReadFailsTheStartIfTheOnlySourceNeedsTheReadingBean() {
        inConstructor(withLateSource(unseeded), cluster -> flags(cluster).size())
                .run(context -> assertThat(context).getFailure().rootCause().isInstanceOf(HearsayFailure.class));
    }
}
