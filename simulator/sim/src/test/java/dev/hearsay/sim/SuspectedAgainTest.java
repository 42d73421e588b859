package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Event;
import dev.hearsay.core.Reach;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;

/** A node that others suspect again and again says so, though some of their pings arrive. */
@Tag("slow")
class SuspectedAgainTest {
    private static final int NODES = 10;

    private static Heard troubled(long seed, Duration lasting, Consumer<Simulation> trouble) {
        Simulation sim = Simulation.of(NODES).seed(seed).start();
        sim.joinAll().awaitAgreement(Duration.ofMinutes(5));
        Heard heard = Heard.in(sim);
        trouble.accept(sim);
        sim.run(lasting);
        sim.loss(0).heal();
        sim.run(Duration.ofMinutes(15));
        return heard;
    }

    private static List<Reach> told(Heard heard, String node) {
        return heard.all(Event.ReachChanged.class).stream()
                .filter(event -> event.self().name().equals(node))
                .map(Event.ReachChanged::reach)
                .toList();
    }

    @Seeded(10)
    void an_address_that_most_of_the_members_do_not_reach_is_noticed_by_who_announces_it_alone(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Heard heard = troubled(
                    seed, Duration.ofMinutes(30), sim -> sim.cuts().unasked(sim.nodes(4, NODES), sim.nodes(0, 1)));
            assertEquals(List.of(Reach.SUSPECTED, Reach.REACHED), told(heard, "n0"));
            assertEquals(2, heard.all(Event.ReachChanged.class).size(), "the others are reached well");
        });
    }

    @Seeded(10)
    void a_network_that_loses_every_third_packet_looks_the_same_to_everybody_in_it(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Heard heard = troubled(seed, Duration.ofMinutes(30), sim -> sim.loss(0.3));
            for (int node = 0; node < NODES; node++) {
                List<Reach> told = told(heard, "n" + node);
                assertEquals(List.of(Reach.SUSPECTED, Reach.REACHED), told, "n" + node);
            }
        });
    }

    @Seeded(10)
    void a_member_that_hears_nobody_and_accuses_all_is_no_reason_to_complain_for_the_others(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Heard heard = troubled(
                    seed,
                    Duration.ofMinutes(30),
                    sim -> sim.cuts().oneWay(sim.nodes(0, NODES - 1), sim.nodes(NODES - 1, NODES)));
            assertTrue(heard.all(Event.ReachChanged.class).stream()
                    .allMatch(event -> event.self().name().equals("n9")));
        });
    }

    @Seeded(10)
    void who_stands_still_again_and_again_knows_that_it_is_not_the_network(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Heard heard = troubled(seed, Duration.ZERO, sim -> {
                for (int time = 0; time < 40; time++) {
                    sim.pause(3).run(Duration.ofSeconds(15)).resume(3).run(Duration.ofSeconds(30));
                }
            });
            assertEquals(List.of(), heard.all(Event.ReachChanged.class));
        });
    }
}
