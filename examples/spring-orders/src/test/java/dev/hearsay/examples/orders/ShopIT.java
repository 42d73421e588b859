package dev.hearsay.examples.orders;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.web.client.RestClient;

/** Runs once with each Boot. The gateway and the stock service are in this JVM. */
@HearsayTest(value = Shop.class, instances = 1, properties = "logging.level.root=warn")
class ShopIT {
    private static final String JAR = System.getProperty("application");
    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final Duration DRAIN = Duration.ofSeconds(1);

    private static RestClient gateway;
    private static Cluster gatewayNode;
    private static ConfigurableApplicationContext stock;

    @BeforeAll
    static void start(Applications applications) {
        gateway = RestClient.create("http://127.0.0.1:" + port(applications.get(0)));
        gatewayNode = applications.get(0).getBean(Cluster.class);
        stock = startStock(applications);
    }

    @Test
    void a_rolling_restart_under_load_fails_no_call(Applications applications) throws Exception {
        Set<Integer> answered = ConcurrentHashMap.newKeySet();
        AtomicBoolean done = new AtomicBoolean();
        Set<Object> inFlight = ConcurrentHashMap.newKeySet();
        Runnable caller = () -> {
            while (!done.get()) {
                Object call = new Object();
                inFlight.add(call);
                try {
                    answered.add(gateway.get()
                            .uri("/stock/paper")
                            .retrieve()
                            .body(StockController.Item.class)
                            .port());
                } finally {
                    inFlight.remove(call);
                }
            }
        };
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<?>> callers = List.of(threads.submit(caller), threads.submit(caller));
        try {
            ConfigurableApplicationContext old = stock;
            await().atMost(BOUND).until(() -> answered.contains(port(old)));
            stock = startStock(applications);
            LateCalls late = new LateCalls(port(old), inFlight);
            old.getBeanFactory().registerSingleton("lateCalls", late);
            long closing = System.nanoTime();
            old.close();
            assertFalse(late.isRunning(), "the gateway has let go of the old instance");
            assertTrue(late.drainEndNanos - closing >= DRAIN.toNanos(), "the web server outlasts the drain");
            await().atMost(BOUND)
                    .until(() ->
                            answered.contains(port(stock)) || callers.stream().anyMatch(Future::isDone));
        } finally {
            done.set(true);
            threads.shutdown();
        }
        for (Future<?> each : callers) {
            each.get(BOUND.toSeconds(), TimeUnit.SECONDS);
        }
        assertTrue(answered.contains(port(stock)), answered::toString);
    }

    @Test
    void the_packaged_service_calls_another_shares_state_and_leaves_on_sigterm(@TempDir Path folder) throws Exception {
        Path log = folder.resolve("orders.log");
        Process orders = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-jar",
                        JAR,
                        "--spring.profiles.active=orders",
                        "--hearsay.name=packaged",
                        "--hearsay.drain=0s",
                        "--hearsay.join-timeout=" + BOUND,
                        "--hearsay.label=" + gatewayNode.wire().label().text(),
                        "--hearsay.seeds=127.0.0.1:"
                                + gatewayNode.self().address().getPort())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            await().atMost(BOUND)
                    .until(() ->
                            !orders.isAlive() || gatewayNode.services().names().contains("orders"));
            assertTrue(orders.isAlive(), Files.readString(log));

            assertContains(
                    "\"cents\":1900",
                    gateway.post().uri("/orders/ink").retrieve().body(String.class));
            await().atMost(BOUND).until(() -> gatewayNode.state().counter("ink").value() == 1);

            orders.destroy();
            assertTrue(orders.waitFor(BOUND.toSeconds(), TimeUnit.SECONDS));
            await().atMost(BOUND)
                    .until(() -> gatewayNode.member("packaged").orElseThrow().status() == ClusterMember.Status.LEFT);
            String printed = Files.readString(log);
            assertContains("JOINED instance-0", printed);
            assertFalse(printed.contains("ERROR"), printed);
        } finally {
            orders.destroyForcibly();
        }
    }

    @Test
    void the_actuator_shows_the_cluster() {
        assertContains("\"liveMembers\"", get("/actuator/health/hearsay"));
        assertContains("\"stock\"", get("/actuator/health/discoveryComposite"));
        assertContains("127.0.0.1:" + port(stock), get("/actuator/hearsay"));
assertContains("\"notes\"", get("/actuator/hearsay/doctor"));
        assertContains("\"alive\"", get("/actuator/metrics/hearsay.members"));
    }

    @Test
    void netty_has_the_version_that_boot_manages() throws IOException {
        Pattern netty = Pattern.compile("BOOT-INF/lib/netty-.*?-(\\d.*)\\.jar");
        try (JarFile jar = new JarFile(JAR)) {
            assertEquals(
                    Set.of(System.getProperty("expected.netty")),
                    jar.stream()
                            .flatMap(entry -> netty.matcher(entry.getName()).results())
                            .map(found -> found.group(1))
                            .collect(Collectors.toSet()));
        }
    }

    private static ConfigurableApplicationContext startStock(Applications applications) {
        return applications.start("spring.profiles.active=stock", "hearsay.drain=" + DRAIN);
    }

    private static int port(ApplicationContext context) {
        return context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    private static String get(String path) {
        return gateway.get().uri(path).retrieve().body(String.class);
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    /** Stops between the drain and the web server. On a busy machine the withdrawal, or a call, can outlast any fixed drain. */
    private static final class LateCalls implements SmartLifecycle {
        private final int port;
        private final Set<Object> inFlight;
        private volatile boolean running = true;
        private volatile long drainEndNanos;

        LateCalls(int port, Set<Object> inFlight) {
            this.port = port;
            this.inFlight = inFlight;
        }

        @Override
        public void start() {}

        @Override
        public void stop() {
            drainEndNanos = System.nanoTime();
            ConditionFactory waiting = await().pollDelay(Duration.ZERO).atMost(BOUND);
            waiting.until(
                    () -> gatewayNode.services().instances("stock").stream().noneMatch(each -> each.port() == port));
            Set<Object> earlier = Set.copyOf(inFlight);
            waiting.until(() -> earlier.stream().noneMatch(inFlight::contains));
            running = false;
        }

        @Override
        public boolean isRunning() {
            return running;
        }

        @Override
        public int getPhase() {
            return DEFAULT_PHASE - 1;
        }
    }
}
