package dev.hearsay.cache;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.StateChange;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.Tunnels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Six instances, in the order of their rank: two collectors first, a writer and a reader last. */
@Tag("slow")
class CollectorsTest {
    private final Instances app = new Instances(6, 1);
    private final SimulatedClusters sim = app.sim;
    private final Group group = new Group(null, "default", 0, 0, false, () -> 0);
    private final List<Integer> ranked = rank(6);
    private final int writer = ranked.get(4);
    private final int reader = ranked.get(5);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void a_kill_costs_one_clear(int rank) {
        sim.crash(ranked.get(rank));
        assertEquals(1, clears(70));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 4, 5})
    void dropped_connections_cost_none(int rank) {
        sim.dropConnections(ranked.get(rank));
        assertEquals(0, clears(20));
    }

    @Seeded
    void an_instance_that_stays_stranded_costs_the_group_a_fixed_rate(long seed) {
        Instances large =
                new Instances(Tunnels.withheldFrom(SimulatedClusters.of(20).seed(seed)));
        List<Integer> order = rank(20);
        large.sim
                .cutLink(order.get(19), order.get(0))
                .cutLink(order.get(19), order.get(1))
                .run(ofSeconds(30));
        List<StateChange> heartbeats = new ArrayList<>();
        large.sim.cluster(0).state().watch(heartbeats::add);
        assertTrue(large.keepsValues(0));
        assertTrue(heartbeats.size() > 50 && heartbeats.size() < 120, heartbeats.size() + " in ten seconds");
    }

    @Test
    void the_leave_of_both_collectors_costs_none() {
        ranked.subList(0, 2).forEach(node -> app.caches.get(node).close());
        assertEquals(0, clears(20));
    }

    @Test
    void a_cut_link_to_a_collector_costs_none() {
        sim.cutLink(reader, ranked.get(0)).cutLink(writer, ranked.get(1));
        assertEquals(0, clears(20));
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "pause", "cut"})
    void the_bound_holds_when_both_collectors_fail(String fault) {
        changeUnheard();
        for (int node : ranked.subList(0, 2)) {
            switch (fault) {
                case "kill" -> sim.crash(node);
                case "pause" -> sim.pause(node);
                default -> sim.isolate(node);
            }
        }
        assertBoundHolds();
    }

    @Test
    void a_collector_whose_clock_stood_still_confirms_nothing_old() {
        int collector = ranked.get(0);
        AtomicLong lost = new AtomicLong();
        app.caches.get(collector).close();
        app.builder(collector)
                .scheduler(sim.scheduler(collector), () -> sim.now().toNanos() - lost.get())
                .start();
        sim.run(ofSeconds(5));
        changeUnheard();
        sim.pause(collector).run(ofMillis(2500));
        lost.set(ofMillis(2500).toNanos());
        sim.resume(collector);
        assertBoundHolds();
    }

    @Test
    void heartbeats_are_written_only_while_an_instance_without_collectors_needs_them() {
        app.caches.get(reader).close();
        app.caches.set(reader, app.builderWithoutCollectors(reader).start());
        assertEquals(0, clears(20));
        assertTrue(app.keepsValues(writer));
        app.caches.get(reader).close();
        List<StateChange> changes = new ArrayList<>();
        sim.run(ofSeconds(2)).cluster(writer).state().watch(changes::add);
        assertTrue(app.keepsValues(writer));
        assertEquals(List.of(), changes);
    }

    @Test
    void the_bytes_are_those_of_the_manual() {
        Position position = new Position(4, 5);
        Report report = new Report(1, 2, 3, position, List.of(6), List.of());
        Summary summary = new Summary(
                1,
                2,
                3,
                6,
                7,
                true,
                List.of(new Summary.Row("é", position, 8L), new Summary.Row("a", position, null)),
                List.of());
        assertEquals(longs(1, 2, 3, 4, 5) + "0100000006", HexFormat.of().formatHex(report.encode()));
        assertEquals(
                longs(1, 2, 3, 6) + "000000070100000002" + "0002c3a9" + longs(4, 5) + "01" + longs(8) + "000161"
                        + longs(4, 5) + "00",
                HexFormat.of().formatHex(summary.encode()));
        assertEquals(report, Report.decode(report.encode()));
        assertEquals(summary, Summary.decode(summary.encode()));
        Report withSuspected = new Report(1, 2, 3, position, List.of(), List.of(9));
        assertEquals(longs(1, 2, 3, 4, 5) + "000100000009", HexFormat.of().formatHex(withSuspected.encode()));
        Summary withFailed = new Summary(1, 2, 3, 6, 7, true, List.of(), List.of(9));
        assertEquals(
                longs(1, 2, 3, 6) + "000000070100000000" + "0100000009",
                HexFormat.of().formatHex(withFailed.encode()));
    }

    private List<Integer> rank(int size) {
        return IntStream.range(0, size)
                .boxed()
                .sorted(Comparator.comparingLong(node -> group.rank("n" + node)))
                .toList();
    }

    private static String longs(long... values) {
        return Arrays.stream(values).mapToObj(HexFormat.of()::toHexDigits).collect(Collectors.joining());
    }

    private void changeUnheard() {
        app.read(reader, 1);
        sim.isolate(writer);
        app.change(writer, 1);
    }

    private void assertBoundHolds() {
        for (int step = 0; step < 200; step++) {
            sim.run(ofMillis(50));
            app.assertNoOlderThan(Instances.BOUND, reader, 1);
        }
    }

    private int clears(int seconds) {
        int clears = 0;
        for (int step = 0; step < 10 * seconds; step++) {
            app.read(reader, -1);
            sim.run(ofMillis(100));
            clears += app.rows(reader).getIfPresent(-1) == null ? 1 : 0;
        }
        return clears;
    }
}
