package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Event;
import dev.hearsay.core.Reach;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** A node that others do not reach notices it, and nobody else does. */
@Tag("slow")
class ReachTest {
    private static final Duration SOON = Duration.ofMinutes(2);

    private static Simulation agreed(int nodes, long seed) {
        Simulation sim = Simulation.of(nodes).seed(seed).start();
        sim.joinAll();
        sim.awaitAgreement(Duration.ofMinutes(5));
        return sim;
    }

    private static Reach reach(Simulation sim, int node) {
        return sim.node(node).core().vitals().reach();
    }

    private static void noticedAndOver(int nodes, long seed, Reach expected, boolean packetsOnly) {
        Simulation sim = agreed(nodes, seed);
        Heard heard = Heard.in(sim);
        List<SimNode> others = sim.nodes(1, nodes);
        Cut cut = packetsOnly
                ? sim.cuts().packets(others, sim.nodes(0, 1))
                : sim.cuts().unasked(others, sim.nodes(0, 1));
        sim.runUntil(() -> reach(sim, 0) != Reach.REACHED, SOON);
        assertEquals(expected, reach(sim, 0));
        sim.run(SOON);
        assertEquals(expected, reach(sim, 0));
        cut.heal();
        sim.runUntil(() -> reach(sim, 0) == Reach.REACHED, Duration.ofMinutes(15));
        assertEquals(
                List.of(expected, Reach.REACHED),
                heard.of(sim.node(0), Event.ReachChanged.class).stream()
                        .map(Event.ReachChanged::reach)
                        .toList());
        assertEquals(2, heard.all(Event.ReachChanged.class).size(), "nobody else has reason to say anything");
    }

    @Seeded(20)
    void who_announces_an_address_that_nobody_has_notices_it_until_it_is_mended(RandomSeeds seeds) {
        seeds.inParallel(seed -> noticedAndOver(2 + (int) (seed % 10), seed, Reach.UNREACHED, false));
    }

    @Seeded(20)
    void whose_firewall_drops_udp_notices_that_only_streams_arrive(RandomSeeds seeds) {
        seeds.inParallel(seed -> noticedAndOver(2 + (int) (seed % 10), seed, Reach.NO_PACKETS, true));
    }

    private static void silent(Simulation sim, Runnable troubles) {
        Heard heard = Heard.in(sim);
        troubles.run();
        assertEquals(List.of(), heard.all(Event.ReachChanged.class));
    }

    @Seeded
    void a_healthy_cluster_of_any_size_has_nothing_to_say(long seed) {
        for (int nodes : List.of(1, 2, 3, 30, 300)) {
            Simulation sim = Simulation.of(nodes).seed(seed + nodes - 1).start();
            silent(sim, () -> sim.joinAll().run(Duration.ofMinutes(10)));
        }
    }

    @Seeded(50)
    void losses_pauses_crashes_and_cuts_that_heal_are_no_reason_to_complain(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = agreed(8, seed);
            silent(sim, () -> {
                sim.loss(0.3).run(Duration.ofMinutes(3));
                sim.loss(0).run(Duration.ofSeconds(30));
                sim.pause(3).run(Duration.ofSeconds(40)).resume(3).run(Duration.ofMinutes(2));
                Cut cut = sim.cuts().oneWay(sim.nodes(1, 5), sim.nodes(0, 1));
                sim.run(Duration.ofMinutes(1));
                cut.heal();
                sim.run(Duration.ofMinutes(2));
                sim.crash(5).run(Duration.ofMinutes(1)).restart(5);
                sim.join(5, 1).run(Duration.ofMinutes(2));
            });
        });
    }

    @Seeded
    void whoever_is_left_alone_says_that_instead(long seed) {
        Simulation sim = agreed(2, seed);
        sim.cuts().unasked(sim.nodes(1, 2), sim.nodes(0, 1));
        sim.runUntil(() -> reach(sim, 0) == Reach.UNREACHED, SOON);
        sim.crash(1);
        sim.runUntil(() -> reach(sim, 0) == Reach.ALONE, SOON);
    }
}
