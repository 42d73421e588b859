package dev.hearsay.boot;

import static dev.hearsay.boot.Fixtures.PATIENCE;
import static dev.hearsay.boot.Fixtures.eventually;
import static dev.hearsay.boot.Fixtures.text;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.spring.HearsayAutoConfiguration;
import dev.hearsay.spring.HearsayListener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Phaser;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationEventPublisherAware;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;

/** The two gates of a start. Each kind of work publishes a Spring event, which is lost if the work runs before all beans exist. */
@Tag("slow")
@Timeout(180)
class StartsTest {
    private static final RequestType<String, String> WORK = text("work");
    private static final List<String> KEYS =
            IntStream.range(0, 20).mapToObj(number -> "key-" + number).toList();
    private static final String[] ALL_WORK = {
        "entity", "partition", "onAcquire", "request", "job", "leader", "topic listener", "request listener"
    };

    private final List<AutoCloseable> started = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> goOn = new CompletableFuture<>();

    /** Everything that a member can be given by its cluster. */
    static class Work {
        final Cluster cluster;
        final Entities<String> entities;
        final Partitions partitions;

        Work(Cluster cluster, Consumer<String> ran) {
            this.cluster = cluster;
            entities = cluster.entities("lot", key -> key)
                    .onRequest(WORK, (lot, nothing) -> reply(ran, "entity"))
                    .build();
            partitions = cluster.partitions()
                    .amongAll()
                    .onAcquireWithoutData(partition -> ran.accept("onAcquire"))
                    .onRequest(WORK, request -> reply(ran, "partition"))
                    .build();
            cluster.onRequest(WORK, request -> reply(ran, "request"));
            String own = cluster.self().name();
            cluster.leases().withClaims().every("job of " + own, Duration.ofHours(1), claim -> ran.accept("job"));
            cluster.leases().withClaims().lead("lead of " + own, claim -> ran.accept("leader"));
        }

        private static String reply(Consumer<String> ran, String kind) {
            ran.accept(kind);
            return "";
        }

        void callAllKeys() {
            KEYS.forEach(key -> {
                entities.request(key, WORK, "").join();
                partitions.request(key, WORK, "").join();
            });
        }
    }

    static class Effects implements ApplicationEventPublisherAware {
        record Ran(String kind) {}

        final Set<String> ran = ConcurrentHashMap.newKeySet();
        final Set<String> heard = ConcurrentHashMap.newKeySet();
        private ApplicationEventPublisher events;

        @Override
        public void setApplicationEventPublisher(ApplicationEventPublisher events) {
            this.events = events;
        }

        void run(String kind) {
            ran.add(kind);
            events.publishEvent(new Ran(kind));
        }

        @EventListener
        void hear(Ran event) {
            heard.add(event.kind());
        }

        @HearsayListener("news")
        void onNews(TopicMessage<String> message) {
            run("topic listener");
        }

        @HearsayListener("ask")
        String onAsked(Request<String> request) {
            run("request listener");
            return "";
        }
    }

    /** The parts of a start, in their order. */
    enum Place {
        /** Has only the cluster. */
        FIRST_CONSTRUCTOR,
        CONSTRUCTOR,
        AFTER_SINGLETONS,
        LIFECYCLE_BEAN,
        REFRESH_LISTENER,
        RUNNER
    }

    record Script(Effects effects, Map<Place, Consumer<Work>> steps) {
        void play(Place place, Work work) {
            steps.getOrDefault(place, any -> {}).accept(work);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(HearsayAutoConfiguration.class)
    static class App {
        @Bean
        Effects effects(Script script) {
            return script.effects();
        }

        @Bean
        Work work(Cluster cluster, Effects effects, Script script) {
            script.play(Place.FIRST_CONSTRUCTOR, null);
            return new Work(cluster, effects::run);
        }

        @Bean
        SmartInitializingSingleton lastBean(Work work, Script script) {
            script.play(Place.CONSTRUCTOR, work);
            return () -> script.play(Place.AFTER_SINGLETONS, work);
        }

        /** Has the last phase, which is the default. */
        @Bean
        SmartLifecycle consumer(Work work, Script script) {
            return new SmartLifecycle() {
                @Override
                public void start() {
                    script.play(Place.LIFECYCLE_BEAN, work);
                }

                @Override
                public void stop() {}

                @Override
                public boolean isRunning() {
                    return false;
                }
            };
        }

        @EventListener
        void onRefreshed(ContextRefreshedEvent event) {
            var context = event.getApplicationContext();
            context.getBean(Script.class).play(Place.REFRESH_LISTENER, context.getBean(Work.class));
        }

        @Bean
        ApplicationRunner runner(Work work, Script script) {
            return arguments -> script.play(Place.RUNNER, work);
        }
    }

    private CompletableFuture<ConfigurableApplicationContext> start(
            Effects effects, Map<Place, Consumer<Work>> steps, String... properties) {
        SpringApplication application = new SpringApplication(App.class);
        Map<String, String> all = new HashMap<>(Map.of(
                "spring.main.web-application-type", "none",
                "spring.main.banner-mode", "off",
                "hearsay.name", "app",
                "hearsay.bind", "127.0.0.1:0",
                "hearsay.seeds", ""));
        Stream.of(properties).map(each -> each.split("=", 2)).forEach(pair -> all.put(pair[0], pair[1]));
        application.addInitializers((GenericApplicationContext context) -> {
            started.add(0, context);
            context.registerBean(Script.class, () -> new Script(effects, steps));
        });
        String[] arguments = all.entrySet().stream().map(each -> "--" + each).toArray(String[]::new);
        return CompletableFuture.supplyAsync(() -> application.run(arguments), task -> new Thread(task).start());
    }

    private Cluster startPeer() {
        Cluster peer = Hearsay.builder()
                .name("peer")
                .bind("127.0.0.1", 0)
                .drain(Duration.ZERO)
                .start();
        started.add(peer);
        return peer;
    }

    private static String address(Cluster member) {
        return "127.0.0.1:" + member.self().address().getPort();
    }

    private static String freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    /** Returns a step that tells when the start has reached it, and then waits for {@link #goOn}. */
    private Consumer<Work> pause(CompletableFuture<Work> reached) {
        return work -> {
            reached.complete(work);
            goOn.join();
        };
    }

    private static void staysTrue(Runnable assertion) {
        await().atMost(PATIENCE)
                .during(Duration.ofSeconds(1))
                .failFast(assertion::run)
                .untilAsserted(assertion::run);
    }

    private static List<CompletableFuture<?>> callByName(Cluster peer) {
        eventually(() -> assertThat(peer.topic("news").subscribers().join()).contains("app"));
        return List.of(
                peer.topic("news", Codec.TEXT).publish("hello"),
                peer.request("app", WORK, ""),
                peer.request("app", text("ask"), ""));
    }

    @AfterEach
    void stop() throws Exception {
        goOn.complete(null);
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    enum Meeting {
        CLUSTER_FINDS_IT,
        CONSTRUCTOR_READS,
        IT_FINDS_THE_CLUSTER_LATER,
        COLD_START
    }

    @ParameterizedTest
    @EnumSource
    void no_work_runs_before_all_beans_exist(Meeting meeting) throws Exception {
        Cluster peer = startPeer();
        Work finished = new Work(peer, kind -> {});
        Effects effects = new Effects();
        CompletableFuture<Work> slowBean = new CompletableFuture<>();
        Consumer<Work> reads = work -> {
            if (meeting == Meeting.CONSTRUCTOR_READS) {
                work.cluster.state().map("flags", Codec.TEXT).get("surge");
            }
            // A leader of the very bean that waits is no exception.
            work.cluster.leases().withClaims().lead("own lead", claim -> effects.run("leader"));
        };

        var start = start(
                effects,
                Map.of(Place.CONSTRUCTOR, reads.andThen(pause(slowBean))),
                "hearsay.seeds=" + (meeting == Meeting.COLD_START ? "" : address(peer)));
        Cluster member = slowBean.get(PATIENCE.toSeconds(), SECONDS).cluster;
        if (meeting == Meeting.CLUSTER_FINDS_IT) {
            peer.join(address(member)).join().orThrow();
        }
        boolean met = meeting == Meeting.CLUSTER_FINDS_IT || meeting == Meeting.CONSTRUCTOR_READS;
        List<CompletableFuture<?>> calls = met ? callByName(peer) : List.of();
        staysTrue(() -> {
            finished.callAllKeys();
            assertThat(effects.ran).isEmpty();
        });

        goOn.complete(null);
        start.join();
        if (!met) {
            member.join(address(peer)).join().orThrow();
            calls = callByName(peer);
        }
        calls.forEach(CompletableFuture::join);
        eventually(() -> {
            finished.callAllKeys();
            assertThat(effects.heard).containsOnly(ALL_WORK);
        });
    }

    @Test
    void only_calls_are_served_until_the_lifecycle_beans_have_started() throws Exception {
        Cluster peer = startPeer();
        Work finished = new Work(peer, kind -> {});
        Effects effects = new Effects();
        CompletableFuture<Work> slowBean = new CompletableFuture<>();

        var start = start(effects, Map.of(Place.LIFECYCLE_BEAN, pause(slowBean)), "hearsay.seeds=" + address(peer));
        slowBean.get(PATIENCE.toSeconds(), SECONDS);
        callByName(peer).forEach(CompletableFuture::join);
        staysTrue(() -> {
            finished.callAllKeys();
            assertThat(effects.heard).containsOnly("request", "request listener");
        });

        goOn.complete(null);
        start.join();
        eventually(() -> {
            finished.callAllKeys();
            assertThat(effects.heard).containsOnly(ALL_WORK);
        });
    }

    @Test
    void a_call_that_needs_a_partition_begins_it_before_the_refresh() {
        Effects effects = new Effects();
        Consumer<Work> calls = work -> {
            staysTrue(() -> assertThat(effects.ran).isEmpty());
            work.callAllKeys();
            assertThat(effects.heard).containsOnly("entity", "partition", "onAcquire");
        };

        start(effects, Map.of(Place.LIFECYCLE_BEAN, calls)).join();
    }

    @ParameterizedTest
    @EnumSource(names = {"REFRESH_LISTENER", "RUNNER"})
    void a_start_can_wait_for_its_own_work_after_the_refresh(Place place) {
        Cluster peer = startPeer();
        new Work(peer, kind -> {});
        Effects effects = new Effects();
        Consumer<Work> waits = work -> {
            callByName(peer);
            eventually(() -> assertThat(effects.heard).contains("job", "leader", "onAcquire", "topic listener"));
        };

        start(effects, Map.of(place, waits), "hearsay.seeds=" + address(peer)).join();
    }

    @ParameterizedTest
    @CsvSource({"CONSTRUCTOR, false", "CONSTRUCTOR, true", "AFTER_SINGLETONS, true"})
    void a_constructors_call_to_its_own_entities_fails_every_start(Place place, boolean hasPeer) {
        Cluster peer = startPeer();
        new Work(peer, kind -> {});

        var start = start(
                new Effects(), Map.of(place, Work::callAllKeys), "hearsay.seeds=" + (hasPeer ? address(peer) : ""));

        assertThat(start)
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .havingRootCause()
                .withMessageContainingAll("entities 'lot'", "afterSingletonsInstantiated", "ApplicationRunner");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void a_constructor_that_waits_for_its_own_leader_is_told_why_it_does_not_run(CapturedOutput output) {
        Effects effects = new Effects();
        Consumer<Work> waits = work -> {
            eventually(() -> assertThat(output.getAll()).contains("is still starting", "ApplicationRunner"));
            assertThat(effects.ran).isEmpty();
        };

        start(effects, Map.of(Place.CONSTRUCTOR, waits), "logging.level.dev.hearsay.node.feature=INFO")
                .join();
    }

    @Test
    void listeners_that_a_bean_registers_itself_run_at_once() {
        Consumer<Work> constructor = work -> {
            Set<String> ran = ConcurrentHashMap.newKeySet();
            var news = work.cluster.topic("own news", Codec.TEXT);
            work.cluster.listen(event -> ran.add("listen"));
            work.cluster.lifecycle().watch(phase -> ran.add("watch"));
            news.subscribe(message -> ran.add("subscribe"));
            news.publish("hello").join();
            work.cluster.tags(Map.of("color", "red")).join();
            eventually(() -> assertThat(ran).containsOnly("listen", "watch", "subscribe"));
        };

        start(new Effects(), Map.of(Place.CONSTRUCTOR, constructor)).join();
    }

    /** Had it joined with its first bean, the others would give it keys of a map that it has yet to declare. */
    @Test
    void a_slow_bean_before_the_partitions_fails_no_request_elsewhere() throws Exception {
        Cluster peer = startPeer();
        Work finished = new Work(peer, kind -> {});
        CompletableFuture<Work> slowBean = new CompletableFuture<>();

        var start = start(
                new Effects(), Map.of(Place.FIRST_CONSTRUCTOR, pause(slowBean)), "hearsay.seeds=" + address(peer));
        slowBean.get(PATIENCE.toSeconds(), SECONDS);
        staysTrue(finished::callAllKeys);

        goOn.complete(null);
        start.join();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void injection_never_waits_and_a_read_waits_only_on_the_starting_thread(CapturedOutput output) throws Exception {
        Cluster peer = startPeer();
        peer.state().map("flags", Codec.TEXT).put("surge", "on").join();
        CompletableFuture<Cluster> injected = new CompletableFuture<>();
        Consumer<Work> reads = work -> {
            injected.complete(work.cluster);
            assertThat(work.cluster.state().map("flags", Codec.TEXT).get("surge"))
                    .isEqualTo("on");
        };

        var start = start(
                new Effects(),
                Map.of(Place.CONSTRUCTOR, reads),
                "hearsay.bootstrap=never",
                "hearsay.join-timeout=50ms");
        Cluster member = injected.get(PATIENCE.toSeconds(), SECONDS);
        eventually(() -> assertThat(output.getAll()).contains("The start waits"));
        assertThat(CompletableFuture.runAsync(
                        () -> member.state().map("flags", Codec.TEXT).get("surge")))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withCauseInstanceOf(IllegalStateException.class)
                .matches(failure -> ((HearsayFailure) failure.getCause()).retryMayHelp());

        member.join(address(peer)).join().orThrow();
        start.join();
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(HearsayAutoConfiguration.class)
    static class BackgroundApp {
        private final CompletableFuture<Void> asked = new CompletableFuture<>();

        @Bean
        static Executor bootstrapExecutor() {
            return task -> new Thread(task).start();
        }

        @Bean(bootstrap = Bean.Bootstrap.BACKGROUND)
        @DependsOn("hearsayCluster")
        Integer membersWhenReady(Cluster cluster) {
            try {
                cluster.ready().join();
                return cluster.members().size();
            } finally {
                asked.complete(null);
            }
        }

        /** Keeps the starting thread from the starter's other beans. */
        @Bean
        String slowBean() {
            asked.join();
            return "";
        }
    }

    @Test
    void a_background_bean_can_wait_for_the_join() {
        try (var context = SpringApplication.run(
                BackgroundApp.class,
                "--spring.main.web-application-type=none",
                "--hearsay.bind=127.0.0.1:0",
                "--hearsay.seeds=" + address(startPeer()))) {
            assertThat(context.getBean("membersWhenReady")).isEqualTo(2);
        }
    }

    /** Two of three seeds start. Their constructors read and lock, and later they call each other. */
    @ParameterizedTest
    @EnumSource(names = {"LIFECYCLE_BEAN", "RUNNER"})
    void instances_start_together(Place place) throws IOException {
        List<String> seeds = List.of(freeAddress(), freeAddress(), freeAddress());
        Phaser together = new Phaser(2);
        Consumer<Work> migrates = work -> {
            work.cluster.state().map("flags", Codec.TEXT).get("surge");
            work.cluster.leases().claim(List.of("migration")).join().close();
        };
        Consumer<Work> calls = work -> {
            work.callAllKeys();
            work.partitions.loaded().join();
            work.cluster.members().forEach(member -> {
                work.cluster.request(member.name(), WORK, "").join();
                work.cluster.request(member.name(), text("ask"), "").join();
            });
            // Neither start ends before the other has had its answers.
            together.arriveAndAwaitAdvance();
        };

        List<CompletableFuture<?>> starts = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            starts.add(start(
                    new Effects(),
                    Map.of(Place.CONSTRUCTOR, migrates, place, calls),
                    "hearsay.name=app-" + i,
                    "hearsay.bootstrap=majority",
                    "hearsay.bind=" + seeds.get(i),
                    "hearsay.seeds=" + String.join(",", seeds)));
        }

        starts.forEach(start -> assertThat(start).succeedsWithin(PATIENCE.multipliedBy(2)));
    }
}
