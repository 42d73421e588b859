package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.metrics.ClusterMetrics;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.Service;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.net.Await;
import dev.hearsay.net.TestCa;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import dev.hearsay.wire.WireConfig;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.ObjectMapper;

/**
 * Produces the fault of every alert in running nodes, and has Prometheus evaluate the rule on what they export. Faults
 * of the network run in virtual time, and those of disks and processes in real agents.
 */
@Timeout(180)
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class AlertsFireTest {
    private static final Path RULES =
            Path.of("../../deploy/prometheus/alerts.yaml").toAbsolutePath();
    private static final String HOST = "127.0.79.21";
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String KEY = "AAAAAAAAAAAAAAAAAAAAAA==";

    /** The minutes before the fault, and after it: more than any rule waits. */
    private static final int MINUTES = 13;

    private static final Pattern SAMPLE = Pattern.compile("(?m)^(\\w+)(?:\\{(.*)})? (\\S+)$");

    /** The value of each series in each minute. */
    private final Map<String, List<String>> series = new TreeMap<>();

    private final SimulatedClustersBuilder members = SimulatedClusters.of(3);

    @TempDir
    Path folder;

    static Stream<String> alerts() throws IOException {
        return Pattern.compile("alert: Hearsay(\\w+)")
                .matcher(Files.readString(RULES))
                .results()
                .map(found -> found.group(1));
    }

    @ParameterizedTest
    @MethodSource("alerts")
    void firesAfterItsFaultAndNotBefore(String alert) throws Exception {
        switch (alert) {
            case "CutOff", "MembersDisagree", "MemberFailed" -> simulate(pool -> pool.isolate(0));
            case "Unreachable" ->
                simulate(pool -> pool.simulation()
                        .cuts()
                        .packets(pool.simulation().nodes(), pool.simulation().nodes()));
            case "FalseSuspicions" ->
                simulate(pool -> {
                    for (int i = 0; i < 12; i++) {
                        pool.isolate(0).run(Duration.ofSeconds(4)).heal().run(Duration.ofSeconds(10));
                    }
                });
            case "NotEncrypted" ->
                simulate(pool -> pool.clusters().forEach(node -> node.wire(wire -> WireConfig.PLAIN)));
            case "Condition" ->
                simulate(pool -> pool.await(
                        pool.cluster(0).keys().use(GossipKey.parse(KEY)).exceptionally(refused -> null), MINUTE));
            case "NoMajority", "LeaseLost" ->
                simulate(pool -> {
                    pool.await(pool.cluster(0).leases().hold("job"), MINUTE);
                    pool.isolate(0);
                });
            case "WorkSkipped" ->
                simulate(pool -> {
                    State state = pool.cluster(0).state();
                    pool.await(state.memberValue("k", Codec.TEXT).set("no number"), MINUTE);
                    Codec<Long> numbers =
                            Codec.of(number -> new byte[0], bytes -> Long.valueOf(Codec.TEXT.decode(bytes)));
                    state.memberValue("k", numbers).watch(values -> assertEquals(Map.of(), values));
                });
            case "StateNearlyFull" -> simulate(pool -> write(pool, 80));
            case "StateFull" -> simulate(pool -> write(pool, 101));
            case "ClocksApart" -> simulate(pool -> pool.setClock(0, Duration.ofMinutes(5)));
            case "ServiceDown" ->
                simulate(pool -> pool.await(
                        pool.cluster(0).services().register(Service.of("web", 80), Check.ttl(MINUTE)), MINUTE));
            case "ServiceGone" ->
                simulate(
                        pool -> pool.await(pool.cluster(0).services().register(Service.of("web", 80)), MINUTE),
                        pool -> replace(pool, 0));
            case "WritesUnreplicated" -> simulate(AlertsFireTest::writeWithoutTcp);
            case "ClusterEmpty" ->
                simulate(pool -> write(pool, 1), pool -> {
                    restartAll(pool);
                    // An application writes its defaults again, so the number of keys does not change.
                    write(pool, 1);
                });
            case "PartitionDataDiscarded" ->
                simulate(pool -> {
                    pool.clusters().forEach(AlertsFireTest::shard);
                    pool.run(MINUTE).isolate(0).run(MINUTE).heal();
                });
            case "ShutdownIncomplete" ->
                simulate(pool -> {
                    writeWithoutTcp(pool);
                    replace(pool, 0);
                });
            case "WritesLost" ->
                simulate(pool -> write(pool.isolate(0), 20), pool -> {
                    replace(pool, 0);
                    pool.heal();
                });
            case "CertificateExpiring" -> {
                recordWithCertificate(60, 0);
                recordWithCertificate(1_000_000, MINUTES);
            }
            default -> disturbAgent(alert);
        }
        assertFires(alert);
    }

    @Test
    void storeThatWasCutToNothingCountsAsDamaged() throws Exception {
        disturbAgent("StoreEmptied");
        assertFires("StoreDamaged");
    }

    @Test
    void noneFiresInAFirstInstallationOrARollout() throws Exception {
        simulate(
                pool -> {
                    write(pool, 5);
                    pool.clusters().forEach(AlertsFireTest::shard);
                },
                pool -> {
                    for (int node = 0; node < pool.size(); node++) {
                        int next = node;
                        pool.after(MINUTE.multipliedBy(2L * node), () -> {
                            write(pool, 5);
                            var _ = pool.cluster(next).leave();
                        });
                        pool.after(
                                MINUTE.multipliedBy(2L * node).plusSeconds(40),
                                () -> shard(pool.crash(next).restart(next)));
                    }
                });
        assertNoneFires();
    }

    @Test
    void noneFiresAfterAFullRestartWithOneStateFile() throws Exception {
        members.durable(node -> node == 2);
        simulate(pool -> write(pool, 5), AlertsFireTest::restartAll);
        assertNoneFires();
    }

    private static void writeWithoutTcp(SimulatedClusters pool) {
        var nodes = pool.simulation().nodes();
        pool.simulation().cuts().connections(nodes, nodes);
        pool.dropConnections(0)
                .await(
                        pool.cluster(0)
                                .state()
                                .confirmedBy(0)
                                .map("m", Codec.TEXT)
                                .put("k", "x".repeat(3000)),
                        MINUTE);
    }

    private static void shard(Cluster node) {
        node.partitions()
                .amongAll()
                .onConflictKeepOlder()
                .count(8)
                .onAcquire((partition, state) -> {})
                .onRelease(partition -> new byte[1])
                .build();
    }

    private static void replace(SimulatedClusters pool, int node) {
        pool.await(pool.cluster(node).leave(), MINUTE);
        pool.crash(node).restart(node);
    }

    private static void restartAll(SimulatedClusters pool) {
        IntStream.range(0, pool.size()).forEach(pool::crash);
        IntStream.range(0, pool.size()).forEach(pool::restart);
        pool.run(MINUTE);
    }

    private void simulate(Consumer<SimulatedClusters> fault) {
        simulate(pool -> {}, fault);
    }

    private void simulate(Consumer<SimulatedClusters> setUp, Consumer<SimulatedClusters> fault) {
        SimulatedClusters pool = members.seed(1)
                .voters(0, 1, 2)
                .seeds(0, 1, 2)
                .wire(WireConfig.PLAIN.toBuilder()
                        .keyring(Keyring.of(GossipKey.parse(KEY)))
                        .build())
                .state(StateConfig.DEFAULTS.with(limits -> limits.maxEntries = 100))
                .start();
        for (int minute = 0; minute < 2 * MINUTES; minute++) {
            if (minute == 1) {
                setUp.accept(pool);
            } else if (minute == MINUTES) {
                fault.accept(pool);
            }
            pool.run(MINUTE);
            for (Cluster node : pool.clusters()) {
                PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
                new ClusterMetrics(node).bindTo(registry);
                record(node.self().name(), registry.scrape(), minute, minute + 1);
            }
        }
    }

    private void recordWithCertificate(int ageSeconds, int from) throws IOException {
        Path issued = new TestCa(folder).issue("a", TestCa.EC, -ageSeconds, 3600);
        try (Cluster node = Hearsay.builder()
                .name("a")
                .bind("127.0.0.1", 0)
                .tls(TestCa.config(issued))
                .start()) {
            Await.until(
                    "it has read the date",
                    () -> from == 0 || node.stats().containsKey("hearsay.condition_tls_expiring"));
            PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
            new ClusterMetrics(node).bindTo(registry);
            record("a", registry.scrape(), from, from + MINUTES);
        }
    }

    private static void write(SimulatedClusters pool, int keys) {
        for (int i = 0; i < keys; i++) {
            var _ = pool.cluster(0).state().map("m", Codec.TEXT).put("k" + i, "v");
        }
    }

    /** Scrapes an agent before and after the fault. Each scrape stands for all minutes of its half. */
    private void disturbAgent(String fault) throws Exception {
        Path store = folder.resolve("hearsay.state");
        try (AgentProcess agent = startAgent()) {
            agent.type("map", "put", "m", "k", "v");
            record("a", scrape(agent), 0, MINUTES);
            switch (fault) {
                case "Down" -> agent.kill();
                case "Overloaded" -> {
                    agent.pause();
                    // The pause is the fault.
                    Thread.sleep(3000);
                    agent.resume();
                    Await.until(
                            "it has noticed",
                            MINUTE,
                            () -> Long.parseLong(agent.figure("serf", "hearsay.lag_worst_minute_ms")) > 1000);
                }
                case "StoreMissing" -> {
                    Files.delete(store);
                    assertTrue(agent.type("map", "put", "m", "k", "w").contains("was deleted"));
                }
                case "StoreFailing" -> {
                    assertEquals(
                            0,
                            new ProcessBuilder(
                                            "prlimit",
                                            "--fsize=1",
                                            "--pid=" + agent.handle().pid())
                                    .start()
                                    .waitFor());
                    agent.type("map", "put", "m", "k", "w");
                    Await.until(
                            "it has noticed", MINUTE, () -> agent.type("doctor").contains("store_failing"));
                }
                case "StoreDamaged", "StoreEmptied" -> {
                    agent.kill();
                    Files.write(store, new byte[fault.equals("StoreEmptied") ? 0 : 20_000]);
                    try (AgentProcess again = startAgent()) {
                        record("a", scrape(again), MINUTES, 2 * MINUTES);
                    }
                    return;
                }
                default -> throw new AssertionError("no test produces the fault of " + fault);
            }
            record("a", scrape(agent), MINUTES, 2 * MINUTES);
        }
    }

    private AgentProcess startAgent() throws IOException {
        return AgentProcess.startHearsay("a", HOST, "-probe-addr=" + HOST + ":7475", "-data-dir=" + folder);
    }

    private static String scrape(AgentProcess agent) {
        try {
            return agent.get(7475, "/metrics") + "up 1";
        } catch (IOException e) {
            return "up 0";
        }
    }

    private void record(String instance, String metrics, int from, int to) {
        SAMPLE.matcher(metrics).results().forEach(sample -> {
            String name = "%s{job=\"shop\",instance=\"%s\",%s}"
                    .formatted(sample.group(1), instance, Objects.toString(sample.group(2), ""));
            List<String> values =
                    series.computeIfAbsent(name, absent -> new ArrayList<>(Collections.nCopies(2 * MINUTES, "_")));
            Collections.fill(values.subList(from, to), sample.group(3));
        });
    }

    private void assertFires(String alert) throws Exception {
        String fired = "sgn(count(count_over_time(ALERTS{alertname='Hearsay" + alert + "',alertstate='firing'}[1h])))";
        List<Map<String, ?>> checks = new ArrayList<>();
        checks.add(Map.of(
                "expr",
                fired,
                "eval_time",
                2 * MINUTES + "m",
                "exp_samples",
                List.of(Map.of("labels", "{}", "value", 1))));
        // A busy machine really does stall an agent during its start.
        if (!alert.equals("Overloaded")) {
            checks.add(Map.of("expr", fired, "eval_time", (MINUTES - 1) + "m", "exp_samples", List.of()));
        }
        evaluate(checks);
    }

    private void assertNoneFires() throws Exception {
        evaluate(List.of(Map.of(
                "expr",
                "count_over_time(ALERTS{alertstate='firing'}[1h])",
                "eval_time",
                2 * MINUTES + "m",
                "exp_samples",
                List.of())));
    }

    private void evaluate(List<Map<String, ?>> checks) throws Exception {
        List<?> input = series.entrySet().stream()
                .map(each -> Map.of("series", each.getKey(), "values", String.join(" ", each.getValue())))
                .toList();
        Path test = folder.resolve("test.json");
        new ObjectMapper()
                .writeValue(
                        test.toFile(),
                        Map.of(
                                "rule_files",
                                List.of(RULES.toString()),
                                "tests",
                                List.of(Map.of("interval", "1m", "input_series", input, "promql_expr_test", checks))));
        AlertRulesTest.promtool("test", "rules", test.toString());
    }
}
