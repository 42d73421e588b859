package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Config;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.HeartbeatConfig;
import dev.hearsay.core.Reach;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;

/** A node that is cut off from all others, or outlives them, knows it; nobody else believes such a thing. */
@Tag("slow")
class AloneTest {
    private static final Duration TEN_SECONDS = Duration.ofSeconds(10);
    private static final Duration TWO_MINUTES = Duration.ofMinutes(2);

    private static Simulation warm(int nodes, long seed, Config config) {
        Simulation sim = Simulation.of(nodes).seed(seed).config(config).warm().start();
        return sim.run(Duration.ofSeconds(20));
    }

    private static Simulation warm(int nodes, long seed) {
        return warm(nodes, seed, Config.lan());
    }

    private static boolean alone(Simulation sim) {
        return sim.node(0).core().vitals().reach() == Reach.ALONE;
    }

    private static List<Reach> said(Simulation sim, Heard heard) {
        return heard.of(sim.node(0), Event.ReachChanged.class).stream()
                .map(Event.ReachChanged::reach)
                .toList();
    }

    private static void powerOff(Simulation sim, int nodes) {
        sim.nodes(1, nodes).forEach(node -> sim.powerOff(node.index()));
    }

    private static void crash(Simulation sim, int nodes) {
        sim.nodes(1, nodes).forEach(node -> sim.crash(node.index()));
    }

    /** All others are gone: that is known within 10 s, and each is given up within two minutes, not one after the other. */
    private static void outlives(int nodes, long seed, Consumer<Simulation> end) {
        Simulation sim = warm(nodes, seed);
        Heard heard = Heard.in(sim);
        end.accept(sim);
        sim.runUntil(() -> alone(sim), TEN_SECONDS);
        sim.runUntil(() -> sim.node(0).core().members().live() == 1, TWO_MINUTES);
        assertEquals(List.of(Reach.ALONE), said(sim, heard));
        sim.restart(1).join(1, 0);
        sim.runUntil(() -> !alone(sim), TEN_SECONDS);
        assertEquals(List.of(Reach.ALONE, Reach.REACHED), said(sim, heard));
        sim.run(TEN_SECONDS).powerOff(1);
        sim.runUntil(() -> sim.node(0).core().members().live() == 1, TWO_MINUTES);
    }

    @Seeded(50)
    void who_outlives_all_others_knows_it_within_ten_seconds_and_soon_gives_them_up(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            int nodes = 2 + (int) (seed % 40);
            outlives(nodes, seed, sim -> crash(sim, nodes));
            outlives(nodes, seed, sim -> powerOff(sim, nodes));
        });
    }

    @Seeded
    void so_does_the_last_of_280(long seed) {
        outlives(280, seed, sim -> powerOff(sim, 280));
    }

    @Seeded(50)
    void who_is_cut_off_knows_it_within_ten_seconds_and_finds_the_others_again(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            int nodes = 3 + (int) (seed % 40);
            Simulation sim = warm(nodes, seed);
            Heard heard = Heard.in(sim);
            Cut cut = seed % 2 == 0
                    ? sim.cuts().partition(sim.nodes(0, 1), sim.nodes(1, nodes))
                    : sim.cuts().oneWay(sim.nodes(1, nodes), sim.nodes(0, 1));
            sim.runUntil(() -> alone(sim), TEN_SECONDS);
            sim.run(Duration.ofSeconds(10 * (seed % 20)));
            cut.heal();
            sim.runUntil(() -> !alone(sim), Duration.ofMinutes(1));
            sim.awaitAgreement(Duration.ofMinutes(10));
            assertEquals(List.of(Reach.ALONE, Reach.REACHED), said(sim, heard));
            assertEquals(2, heard.all(Event.ReachChanged.class).size(), "nobody else was alone");
        });
    }

    @Seeded(10)
    void who_counts_heartbeats_knows_it_as_soon(RandomSeeds seeds) {
        Config config = Config.lan().toBuilder()
                .heartbeats(HeartbeatConfig.DEFAULTS.withDetector(HeartbeatConfig.Detector.HEARTBEAT))
                .build();
        seeds.inParallel(seed -> {
            Simulation sim = warm(7 + 5 * (int) ((seed - 1) % 10), seed, config);
            powerOff(sim, sim.nodes().size());
            sim.runUntil(() -> alone(sim), TEN_SECONDS);
        });
    }

    @Seeded(50)
    void losses_pauses_and_overload_make_nobody_believe_that_it_is_alone(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = warm(3 + (int) (seed % 20), seed);
            Heard heard = Heard.in(sim);
            sim.loss(0.3).run(Duration.ofMinutes(2));
            sim.loss(0).pause(0).run(Duration.ofSeconds(40)).resume(0).run(Duration.ofSeconds(30));
            sim.slow(0, Duration.ofMillis(100)).run(Duration.ofMinutes(1));
            assertEquals(List.of(), heard.all(Event.ReachChanged.class));
        });
    }

    @Seeded
    void who_stays_behind_when_all_others_leave_misses_nobody(long seed) {
        Simulation sim = warm(4, seed);
        Heard heard = Heard.in(sim);
        sim.leave(1).leave(2).leave(3).run(Duration.ofMinutes(3));
        assertEquals(List.of(), heard.all(Event.ReachChanged.class));
    }

    /** A third of the members is gone: two in a row are silent soon, and everybody asks 32 others, once in 32 periods at most. */
    @Seeded
    void while_somebody_answers_the_number_of_probes_at_most_doubles(long seed) {
        Simulation sim = warm(90, seed);
        sim.nodes(60, 90).forEach(node -> sim.powerOff(node.index()));
        long before = probes(sim);
        sim.run(Duration.ofSeconds(32));
        long probes = probes(sim) - before;
        assertTrue(probes <= 60 * 2 * 33, () -> probes + " probes of 60 nodes in 32 s");
        assertEquals(60, sim.node(0).core().members().live());
    }

    private static long probes(Simulation sim) {
        return sim.nodes(0, 60).stream()
                .mapToLong(node -> node.core().counters().get(Counter.PROBES))
                .sum();
    }
}
