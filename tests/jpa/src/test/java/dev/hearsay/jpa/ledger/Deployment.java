package dev.hearsay.jpa.ledger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.jpa.Database;
import dev.hearsay.net.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;

/** The surroundings of a {@link LedgerService}: its database, its instances' settings, and a client that notes each answer. */
final class Deployment {
    static final List<String> ACCOUNTS =
            IntStream.range(0, 30).mapToObj(i -> "a" + i).toList();

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private record Instance(int gossipPort, int httpPort, String role) {}

    private final Database database;
    private final JdbcTemplate sql;
    private final Map<String, Instance> instances = new LinkedHashMap<>();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final List<String> failures = new CopyOnWriteArrayList<>();

    /** Each instance has a role of its own, so that the database can lock it out. */
    Deployment(Database database, String... names) throws IOException {
        this.database = database;
        this.sql = database.sql();
        sql.execute(new ClassPathResource("ledger.sql").getContentAsString(UTF_8));
        for (String name : names) {
            String role = name + "_" + sql.queryForObject("SELECT current_database()", String.class);
            sql.execute("CREATE ROLE " + role + " SUPERUSER LOGIN");
            instances.put(name, new Instance(Ports.free(), Ports.free(), role));
        }
    }

    static ConditionFactory patiently() {
        return await().atMost(PATIENCE).pollInterval(Duration.ofMillis(50)).pollDelay(Duration.ZERO);
    }

    /** As in the quick start, all instances have the same fixed seeds. */
    List<String> arguments(String name) {
        Instance instance = instances.get(name);
        return List.of(
                "--spring.config.name=ledger",
                "--spring.datasource.url=" + database.url().replace("user=postgres", "user=" + instance.role()),
                "--server.port=" + instance.httpPort(),
                "--hearsay.name=" + name,
                "--hearsay.bind=" + gossipAddress(name),
                instances.keySet().stream()
                        .map(this::gossipAddress)
                        .collect(Collectors.joining(",", "--hearsay.seeds=", "")));
    }

    String gossipAddress(String name) {
        return "127.0.0.1:" + instances.get(name).gossipPort();
    }

    // ---- what happens to an instance

    void holdStart(String name) {
        sql.update("INSERT INTO slow VALUES (?)", name);
    }

    void awaitSlowBean(String name) {
        patiently().until(() -> sql.queryForObject("SELECT reached FROM slow WHERE instance = ?", Boolean.class, name));
    }

    void finishStart(String name) {
        sql.update("DELETE FROM slow WHERE instance = ?", name);
    }

    void lockOut(String name) {
        String role = instances.get(name).role();
        sql.execute("ALTER ROLE " + role + " NOLOGIN");
        sql.queryForList("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = ?", role);
    }

    void letIn(String name) {
        sql.execute("ALTER ROLE " + instances.get(name).role() + " LOGIN");
    }

    void awaitReadiness(String name, int status) {
        patiently()
                .ignoreExceptions()
                .until(() -> send(request(name, "/actuator/health/readiness")).statusCode() == status);
    }

    // ---- the client

    /** Returns the instance that has booked the deposit, or "" if the request has failed. */
    String deposit(String name, String account) throws InterruptedException {
        String id = UUID.randomUUID().toString();
        String path = "/accounts/" + account + "/deposits/" + id;
        try {
            var response = send(signedIn(name, path).PUT(HttpRequest.BodyPublishers.noBody()));
            if (response.statusCode() == 200) {
                acknowledged.add(id);
                return response.body();
            }
            failures.add(name + " has answered " + response.body());
        } catch (IOException e) {
            failures.add(name + " has not answered " + path + ": " + e);
        }
        return "";
    }

    /** Makes a deposit to each account and then reads it, which fills the cache. Returns who has booked them. */
    Set<String> depositToAll(String name) throws IOException, InterruptedException {
        Set<String> bookers = new TreeSet<>();
        for (String account : ACCOUNTS) {
            bookers.add(deposit(name, account));
            balance(name, account);
        }
        return bookers;
    }

    void depositUntilBookedBy(String name, String... bookers) {
        patiently()
                .failFast(() -> assertThat(failures).as("failed requests").isEmpty())
                .untilAsserted(() -> assertThat(depositToAll(name)).containsOnly(bookers));
    }

    /** Returns how many deposits an instance has booked. */
    int booked(String name) {
        return sql.queryForObject("SELECT count(*) FROM deposit WHERE instance = ?", Integer.class, name);
    }

    String balance(String name, String account) throws IOException, InterruptedException {
        return send(signedIn(name, "/accounts/" + account)).body();
    }

    private HttpRequest.Builder signedIn(String name, String path) {
        return request(name, path)
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString("ann:secret".getBytes(UTF_8)));
    }

    private HttpRequest.Builder request(String name, String path) {
        return HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + instances.get(name).httpPort() + path))
                .timeout(PATIENCE);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Checks that no request has failed, that each deposit has had all its effects once, and that no cache is stale. */
    void audit(String... running) {
        assertThat(failures).as("failed requests").isEmpty();
        assertThat(sql.queryForList("SELECT id FROM deposit", String.class))
                .as("stored deposits")
                .containsExactlyInAnyOrderElementsOf(acknowledged);
        assertThat(sql.queryForList(
                        "SELECT instance FROM deposit WHERE id NOT IN (SELECT deposit FROM receipt)", String.class))
                .as("the instance of each deposit whose event is lost")
                .isEmpty();
        for (String account : ACCOUNTS) {
            String deposits =
                    sql.queryForObject("SELECT count(*) FROM deposit WHERE account = ?", String.class, account);
            for (String name : running) {
                patiently()
                        .untilAsserted(() -> assertThat(balance(name, account))
                                .as("the balance of %s at %s", account, name)
                                .isEqualTo(deposits));
            }
        }
    }
}
