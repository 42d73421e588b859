package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Event;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What a cluster must go through unharmed, each over many seeds, with the {@link Invariants} checked after every event.
 * Every scenario ends with all survivors agreeing.
 */
@Tag("slow")
class ScenarioTest {
    // The longest suspicion among up to 50 members is 41 s; detection and spreading add a few seconds.
    private static final Duration DETECTED = Duration.ofSeconds(60);
    // What gossip missed is repaired by push/pull, every 30 s up to 32 members and every 60 s above.
    private static final Duration REPAIRED = Duration.ofMinutes(5);

    private static Simulation joined(int nodes, long seed) {
        Simulation sim = Simulation.of(nodes).seed(seed).start();
        sim.joinAll();
        sim.awaitAgreement(REPAIRED);
        return sim;
    }

    @Seeded(value = 10, full = 200)
    void fifty_nodes_join_through_one_and_nobody_suspects_anybody(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = Simulation.of(50).seed(seed).start();
            Heard heard = Heard.in(sim);
            sim.joinAll();
            sim.awaitAllSee(50, REPAIRED);
            sim.run(Duration.ofSeconds(20));
            sim.awaitAgreement(Duration.ZERO);
            assertEquals(49, heard.all(Event.SeedJoined.class).size());
            assertEquals(List.of(), heard.about(Event.MemberSuspected.class));
        });
    }

    @Seeded(value = 10, full = 200)
    void three_crashed_nodes_are_declared_failed_by_every_survivor_and_nobody_else_is(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = joined(24, seed);
            Heard heard = Heard.in(sim);
            sim.crash(3).crash(11).crash(0);
            sim.awaitAgreement(DETECTED);
            assertEquals(List.of("n0", "n11", "n3"), heard.about(Event.MemberFailed.class));
            assertEquals(List.of("n0", "n11", "n3"), heard.about(Event.MemberSuspected.class));
        });
    }

    @Seeded(value = 10, full = 200)
    void a_partition_splits_the_cluster_in_two_which_become_one_again_when_it_heals(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = joined(20, seed);
            sim.partition(sim.nodes(0, 8), sim.nodes(8, 20));
            sim.runUntil(
                    () -> sim.nodes(0, 8).stream().allMatch(n -> n.members().live() == 8)
                            && sim.nodes(8, 20).stream()
                                    .allMatch(n -> n.members().live() == 12),
                    Duration.ofSeconds(90));
            sim.run(Duration.ofSeconds(60));
            sim.heal();
            sim.awaitAgreement(Duration.ofMinutes(10));
        });
    }

    @Seeded(value = 10, full = 200)
    void with_a_fifth_of_all_packets_lost_nobody_alive_ends_up_dead_and_a_crash_is_noticed(RandomSeeds seeds) {
        seeds.inParallel(seed -> assertEquals(0, falseVerdictsUnderLoss(seed)));
    }

    /** With these seeds, one member misses a refutation, and its reminder is lost. */
    @Test
    void a_lost_reminder_does_not_replace_the_last_probe() {
        for (long seed : new long[] {97, 132, 151}) {
            assertEquals(0, falseVerdictsUnderLoss(seed), "seed " + seed);
        }
    }

    @Seeded(3)
    void aMemberThatMissedARefutationInItsPauseCatchesUp(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = joined(60, seed);
            SimNode observer = sim.node(0);
            String suspect = sim.node(1).name();
            Supplier<MemberState> seen = () -> observer.members().find(suspect).state();
            sim.run(Duration.ofSeconds(10)).pause(1);
            sim.runUntil(() -> seen.get() == MemberState.SUSPECT, Duration.ofSeconds(10));
            sim.run(Duration.ofMillis(800));

            // The cut stands for a full socket.
            sim.pause(0).cut(sim.nodes(1, 60), List.of(observer)).resume(1).run(Duration.ofMillis(1200));
            sim.heal().resume(0).run(Duration.ofMillis(1100));

            assertEquals(MemberState.ALIVE, seen.get());
        });
    }

    private static int falseVerdictsUnderLoss(long seed) {
        Simulation sim = Simulation.of(20)
                .seed(seed)
                .network(Network.lan().withLoss(0.2))
                .start();
        sim.joinAll().run(Duration.ofSeconds(15));
        // One join in some thousands times out: TCP has lost the same segment six times in a row.
        sim.nodes(1, 20).stream().filter(node -> node.members().live() == 1).forEach(node -> sim.join(node.index(), 0));
        sim.awaitAllSee(20, REPAIRED);
        sim.run(Duration.ofSeconds(60));
        sim.crash(7);
        sim.runUntil(
                () -> sim.nodes().stream()
                        .filter(SimNode::isUp)
                        .allMatch(node -> node.sees("n7").state() == MemberState.DEAD),
                Duration.ofSeconds(90));
        sim.run(Duration.ofMinutes(2)).loss(0);
        sim.awaitAgreement(REPAIRED);
        return sim.falseVerdicts();
    }

    @Seeded(value = 10, full = 200)
    void a_short_pause_is_suspected_at_most_and_a_long_one_is_taken_back(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = joined(16, seed);
            Heard heard = Heard.in(sim);
            sim.pause(5).run(Duration.ofSeconds(3)).resume(5);
            sim.awaitAgreement(REPAIRED);
            assertEquals(List.of(), heard.about(Event.MemberFailed.class));

            sim.pause(5);
            sim.awaitAllSee(15, DETECTED);
            assertEquals(List.of("n5"), heard.about(Event.MemberFailed.class));
            sim.resume(5);
            sim.awaitAgreement(REPAIRED);
            assertEquals(List.of("n5"), heard.about(Event.MemberFailed.class));
        });
    }

    @Seeded(value = 10, full = 200)
    void a_node_that_says_goodbye_is_seen_as_left_within_two_seconds_and_never_as_failed(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = joined(20, seed);
            Heard heard = Heard.in(sim);
            sim.leave(4);
            sim.runUntil(() -> !heard.about(Event.MemberLeft.class).isEmpty(), Duration.ofSeconds(15));
            sim.awaitAllSee(19, Duration.ofSeconds(2));
            sim.run(Duration.ofSeconds(60));
            assertTrue(sim.node(4).hasLeft());
            for (SimNode node : sim.nodes()) {
                assertTrue(node == sim.node(4) || node.sees("n4").state() == MemberState.LEFT, node::toString);
            }
            assertEquals(List.of("n4"), heard.about(Event.MemberLeft.class));
            assertEquals(List.of(), heard.about(Event.MemberFailed.class));
        });
    }

    @Seeded(value = 10, full = 200)
    void a_node_restarted_before_anybody_noticed_is_back_at_once(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = joined(16, seed);
            Heard heard = Heard.in(sim);
            sim.crash(9).run(Duration.ofMillis(300)).restart(9).join(9, 0);
            sim.awaitAgreement(REPAIRED);
            sim.run(Duration.ofSeconds(60)).awaitAgreement(Duration.ZERO);
            assertEquals(List.of(), heard.about(Event.MemberFailed.class));
        });
    }

    @Seeded(value = 10, full = 200)
    void a_node_restarted_at_another_address_after_it_failed_takes_its_name_back(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = joined(16, seed);
            sim.crash(9);
            sim.awaitAllSee(15, DETECTED);
            sim.restartElsewhere(9).join(9, 0);
            sim.awaitAgreement(REPAIRED);
            for (SimNode node : sim.nodes()) {
                assertEquals(sim.node(9).address(), node.sees("n9").address());
            }
        });
    }

    @Seeded(value = 10, full = 200)
    void a_node_that_can_hear_but_not_speak_is_given_up_and_comes_back(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = joined(12, seed);
            sim.cut(sim.nodes(2, 3), sim.nodes());
            sim.runUntil(
                    () -> sim.nodes().stream()
                            .allMatch(node -> node.index() == 2
                                    || !node.sees("n2").state().live()),
                    Duration.ofMinutes(2));
            sim.heal();
            sim.awaitAgreement(Duration.ofMinutes(10));
        });
    }
}
