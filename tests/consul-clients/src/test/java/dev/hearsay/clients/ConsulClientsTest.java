package dev.hearsay.clients;

import static dev.hearsay.clients.Shop.BACK;
import static dev.hearsay.clients.Shop.FRONT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.hearsay.net.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** All clients follow one scenario together, because Prometheus takes five to ten seconds for each step. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs several loopback addresses")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsulClientsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    private static Path prometheusData;

    private final Shop shop = new Shop();
    private final List<Client> clients = new ArrayList<>();
    private String steady;
    private String failing;
    private String remote;

    /** Of the current step. The clients share it, so a broken agent costs the time only once. */
    private long deadline;

    @BeforeAll
    void open() throws IOException {
        shop.startFront();
        shop.startBack();
        steady = shop.deploy(FRONT, "steady", "1");
        failing = shop.deploy(FRONT, "failing", "1");
        remote = shop.deploy(BACK, "remote", "1");
    }

    @AfterAll
    void close() {
        clients.forEach(client -> client.program().close());
        shop.close();
    }

    @TestFactory
    @Order(1)
    Stream<DynamicTest> each_installed_client_starts() {
        return Stream.of(
                dynamicTest(
                        "Prometheus by Consul",
                        () -> clients.add(Prometheus.start("consul_sd", 19090, prometheusData))),
                dynamicTest(
                        "Prometheus by HTTP", () -> clients.add(Prometheus.start("http_sd", 19091, prometheusData))),
                dynamicTest("Spring Boot 3", () -> clients.add(Application.java("spring-boot-3"))),
                dynamicTest("Spring Boot 4", () -> clients.add(Application.java("spring-boot-4"))),
                dynamicTest("Java", () -> clients.add(Application.java("consul-client"))),
                dynamicTest("Python", () -> clients.add(Application.python())),
                dynamicTest("Node.js", () -> clients.add(Application.node())));
    }

    @TestFactory
    @Order(2)
    Stream<DynamicTest> each_finds_the_instances_of_both_agents() {
        return eachSees(steady, failing, remote);
    }

    @TestFactory
    @Order(3)
    Stream<DynamicTest> each_follows_a_new_version_on_a_new_port_and_drops_an_unhealthy_instance() throws IOException {
        shop.fail("failing");
        return eachSees(steady, shop.deploy(BACK, "remote", "2"));
    }

    @TestFactory
    @Order(4)
    Stream<DynamicTest> each_application_is_registered_and_passing_at_the_other_agent() {
        return each(
                Application.class,
                application -> await(application, List.of("[\"client\"]", List.of("passing", "passing"), true), () -> {
                    JsonNode instance = shop.instances(BACK, application.name()).path(0);
                    JsonNode checks = instance.path("Checks");
                    return List.of(
                            instance.at("/Service/Tags").toString(),
                            checks.findValuesAsString("Status"),
                            checks.toString().contains("all is well"));
                }));
    }

    @TestFactory
    @Order(5)
    Stream<DynamicTest> each_drops_the_instance_of_a_killed_agent() throws InterruptedException {
        shop.kill(BACK);
        return eachSees(steady);
    }

    @TestFactory
    @Order(6)
    Stream<DynamicTest> each_application_deregisters_when_it_stops() {
        return each(Application.class, application -> {
            application.stop();
            assertEquals("[]", shop.instances(FRONT, application.name()).toString(), application.name());
        });
    }

    private Stream<DynamicTest> eachSees(String... instances) {
        return each(Client.class, client -> await(client, Set.of(instances), client::sees));
    }

    private <C extends Client> Stream<DynamicTest> each(Class<C> kind, ThrowingConsumer<C> test) {
        deadline = System.nanoTime() + PATIENCE.toNanos();
        return DynamicTest.stream(clients.stream().filter(kind::isInstance).map(kind::cast), Client::name, test);
    }

    private void await(Client client, Object expected, Callable<Object> actual) throws Exception {
        Process process = client.program().process();
        try {
            Await.until(
                    expected.toString(),
                    Duration.ofNanos(deadline - System.nanoTime()),
                    () -> !process.isAlive() || expected.equals(actual.call()));
        } catch (AssertionError late) {
            throw new AssertionError(
                    client.name() + " has " + actual.call() + ", not " + expected + ":\n"
                            + client.program().output(),
                    late);
        }
        assertTrue(
                process.isAlive(),
                client.name() + " has exited:\n" + client.program().output());
    }
}
