package dev.hearsay.spring;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.net.Ports;
import java.time.Duration;
import java.util.ArrayList;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationEventPublisherAware;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;

/** Each kind of work publishes a Spring event, which is lost if the work runs before all beans exist. */
@Tag("slow")
@Timeout(180)
class HalfBuiltTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final RequestType<String, String> WORK = text("work");
    private static final List<String> KEYS =
            IntStream.range(0, 20).mapToObj(number -> "key-" + number).toList();

    private final List<AutoCloseable> started = new CopyOnWriteArrayList<>();

    private static RequestType<String, String> text(String name) {
        return RequestType.of(name, Codec.TEXT, Codec.TEXT).withTimeout(PATIENCE);
    }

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

        final List<String> ran = new CopyOnWriteArrayList<>();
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

    record Script(Effects effects, Consumer<Work> inConstructor, Consumer<Work> inRunner) {}

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration(HearsayAutoConfiguration.class)
    static class App {
        @Bean
        Effects effects(Script script) {
            return script.effects();
        }

        @Bean
        Work work(Cluster cluster, Effects effects) {
            return new Work(cluster, effects::run);
        }

        /** Spring creates it after the work, but knows of no dependency on that. */
        @Bean
        ApplicationRunner lastBean(BeanFactory beans, Script script) {
            Work work = beans.getBean(Work.class);
            script.inConstructor().accept(work);
            return arguments -> script.inRunner().accept(work);
        }
    }

    private CompletableFuture<ConfigurableApplicationContext> start(
            String name, int port, String seeds, Script script) {
        SpringApplication application = new SpringApplication(App.class);
        application.addInitializers((GenericApplicationContext context) -> {
            started.add(context);
            context.registerBean(Script.class, () -> script);
        });
        return CompletableFuture.supplyAsync(
                () -> application.run(
                        "--spring.main.web-application-type=none",
                        "--spring.main.banner-mode=off",
                        "--hearsay.name=" + name,
                        "--hearsay.bind=127.0.0.1:" + port,
                        "--hearsay.seeds=" + seeds),
                task -> new Thread(task).start());
    }

    @AfterEach
    void stop() throws Exception {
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
    void work_waits_until_all_beans_exist(Meeting meeting) throws Exception {
        Cluster peer = Hearsay.builder().name("peer").bind("127.0.0.1", 0).start();
        started.add(peer);
        Work finished = new Work(peer, kind -> {});
        int port = Ports.free();
        Effects effects = new Effects();
        CompletableFuture<Work> slowBean = new CompletableFuture<>();
        CompletableFuture<Void> goOn = new CompletableFuture<>();
        started.add(0, () -> goOn.complete(null));
        Consumer<Work> constructor = work -> {
            if (meeting == Meeting.CONSTRUCTOR_READS) {
                var unused = work.cluster.state().map("flags", Codec.TEXT).get("surge");
            }
            slowBean.complete(work);
            goOn.join();
        };
        String seeds = meeting == Meeting.COLD_START
                ? ""
                : "127.0.0.1:" + peer.self().address().getPort();

        var start = start("app", port, seeds, new Script(effects, constructor, work -> {}));
        Cluster member = slowBean.get(PATIENCE.toSeconds(), SECONDS).cluster;
        if (meeting == Meeting.CLUSTER_FINDS_IT) {
            peer.join("127.0.0.1:" + port).join().orThrow();
        }
        boolean met = meeting == Meeting.CLUSTER_FINDS_IT || meeting == Meeting.CONSTRUCTOR_READS;
        List<CompletableFuture<?>> calls = met ? callByName(peer) : new ArrayList<>();
        await().atMost(PATIENCE)
                .during(Duration.ofMillis(500))
                .failFast(() -> assertThat(effects.ran).isEmpty())
                .until(() -> {
                    finished.callAllKeys();
                    return effects.ran.isEmpty();
                });

        goOn.complete(null);
        start.join();
        if (!met) {
            member.join("127.0.0.1:" + peer.self().address().getPort()).join().orThrow();
            calls = callByName(peer);
        }
        calls.forEach(CompletableFuture::join);
        await().atMost(PATIENCE).untilAsserted(() -> {
            finished.callAllKeys();
            assertThat(effects.heard)
                    .containsOnly(
                            "entity",
                            "partition",
                            "onAcquire",
                            "request",
                            "job",
                            "leader",
                            "topic listener",
                            "request listener");
        });
    }

    /** The constructor holds its lock for a while, and waits for the member to grant it again. */
    @Test
    void a_constructor_that_waits_for_its_member_starts_no_leader() {
        Effects effects = new Effects();
        Consumer<Work> constructor = work -> {
            var lock = work.cluster.leases().claim("migration").join();
            work.cluster.leases().withClaims().lead("own lead", claim -> effects.run("own leader"));
            CompletableFuture.delayedExecutor(2, SECONDS).execute(lock::close);
            work.cluster.leases().claim("migration").join().close();
        };

        start("app", Ports.free(), "", new Script(effects, constructor, work -> {}))
                .join();

        await().atMost(PATIENCE).until(() -> effects.heard.contains("own leader"));
    }

    /** The constructor stays busy, so nothing suggests that it waits for them. */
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
            long deadline = System.nanoTime() + PATIENCE.toNanos();
            while (ran.size() < 3 && System.nanoTime() - deadline < 0) {
                Thread.onSpinWait();
            }
            assertThat(ran).containsOnly("listen", "watch", "subscribe");
        };

        start("app", Ports.free(), "", new Script(new Effects(), constructor, work -> {}))
                .join();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_constructor_that_waits_for_its_own_callbacks_finishes(boolean hasPeer) {
        Cluster peer = Hearsay.builder().name("peer").bind("127.0.0.1", 0).start();
        started.add(peer);
        var unused = peer.partitions()
                .amongAll()
                .name("rooms")
                .onAcquireWithoutData(partition -> {})
                .build();
        Effects effects = new Effects();
        Consumer<Work> constructor = work -> {
            Set<String> ran = ConcurrentHashMap.newKeySet();
            var leases = work.cluster.leases().withClaims();
            leases.every("own job", Duration.ofHours(1), claim -> ran.add("job"));
            leases.lead("own lead", claim -> ran.add("leader"));
            var unusedRooms = work.cluster
                    .partitions()
                    .amongAll()
                    .name("rooms")
                    .onAcquireWithoutData(partition -> ran.add("onAcquire"))
                    .build();
            work.cluster.ready().join();
            await().atMost(PATIENCE).until(() -> ran.size() == 3);
            assertThat(effects.ran).as("the callbacks of other beans").isEmpty();
        };
        String seeds = hasPeer ? "127.0.0.1:" + peer.self().address().getPort() : "";

        start("app", Ports.free(), seeds, new Script(effects, constructor, work -> {}))
                .join();
    }

    static class Election {
        private final CompletableFuture<Void> won = new CompletableFuture<>();

        Election(Cluster cluster) {
            cluster.leases().withClaims().lead("billing", claim -> won.complete(null));
        }

        /** Gives up before the 20 s after which any wait counts. */
        void awaitWin() {
            assertThat(won).succeedsWithin(Duration.ofSeconds(19));
        }
    }

    record Office(Election election) {}

    @ParameterizedTest
    @ValueSource(strings = {"injects it", "injects its user", "creates it", "follows all beans"})
    void a_bean_can_wait_for_the_leader_of_another(String waiter) {
        Contexts.runner()
                .withInitializer(context -> {
                    var beans = (GenericApplicationContext) context;
                    beans.registerBean(Election.class, bean -> bean.setLazyInit(waiter.equals("creates it")));
                    beans.registerBean(Office.class, bean -> bean.setLazyInit(!waiter.equals("injects its user")));
                    switch (waiter) {
                        case "injects it" -> beans.registerBean(Neighbor.class);
                        case "injects its user" -> beans.registerBean(Visitor.class);
                        case "creates it" ->
                            beans.registerBean(Neighbor.class, () -> new Neighbor(beans.getBean(Election.class)));
                        default ->
                            beans.registerBean(
                                    SmartInitializingSingleton.class,
                                    () -> () -> beans.getBean(Election.class).awaitWin());
                    }
                })
                .run(context -> assertThat(context).hasNotFailed());
    }

    static class Neighbor {
        Neighbor(Election election) {
            election.awaitWin();
        }
    }

    static class Visitor {
        Visitor(Office office) {
            office.election().awaitWin();
        }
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
        Cluster peer = Hearsay.builder().name("peer").bind("127.0.0.1", 0).start();
        started.add(peer);

        try (var context = SpringApplication.run(
                BackgroundApp.class,
                "--spring.main.web-application-type=none",
                "--hearsay.bind=127.0.0.1:0",
                "--hearsay.seeds=127.0.0.1:" + peer.self().address().getPort())) {
            assertThat(context.getBean("membersWhenReady")).isEqualTo(2);
        }
    }

    private static List<CompletableFuture<?>> callByName(Cluster peer) {
        await().atMost(PATIENCE)
                .until(() -> peer.topic("news").subscribers().join().contains("app"));
        return List.of(
                peer.topic("news", Codec.TEXT).publish("hello"),
                peer.request("app", WORK, ""),
                peer.request("app", text("ask"), ""));
    }

    @ParameterizedTest
    @CsvSource({"1, constructor", "1, runner", "2, constructor", "2, runner"})
    void starts_that_call_each_other_finish(int instances, String place) {
        List<Integer> ports =
                IntStream.range(0, instances).mapToObj(any -> Ports.free()).toList();
        String seeds =
                String.join(",", ports.stream().map(port -> "127.0.0.1:" + port).toList());
        Phaser together = new Phaser(instances);
        Consumer<Work> calls = work -> {
            work.cluster.ready().join();
            await().atMost(PATIENCE).until(() -> work.cluster.members().size() == instances);
            together.arriveAndAwaitAdvance();
            work.callAllKeys();
            work.cluster
                    .members()
                    .forEach(member ->
                            work.cluster.request(member.name(), WORK, "").join());
            // Neither start ends before the other has had its answers.
            together.arriveAndAwaitAdvance();
        };
        Consumer<Work> inConstructor = place.equals("constructor") ? calls : work -> {};
        Consumer<Work> inRunner = place.equals("runner") ? calls : work -> {};

        var starts = ports.stream()
                .map(port -> start("app-" + port, port, seeds, new Script(new Effects(), inConstructor, inRunner)))
                .toList();

        starts.forEach(start -> assertThat(start).succeedsWithin(PATIENCE.multipliedBy(2)));
    }
}
