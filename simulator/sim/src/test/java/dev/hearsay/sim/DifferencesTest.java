package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Push/pull by differences: nothing is sent when nothing is different, and what is different is found. */
@Tag("slow")
class DifferencesTest {
    private static final Duration SETTLED = Duration.ofMinutes(10);

    private static Simulation settled(int nodes, long seed) {
        Simulation sim = Simulation.of(nodes).seed(seed).start();
        sim.joinAll().awaitAgreement(Duration.ofMinutes(5));
        return sim.run(SETTLED);
    }

    private static long counted(Simulation sim, Counter counter) {
        return sim.nodes().stream()
                .mapToLong(node -> node.core().counters().get(counter))
                .sum();
    }

    @Seeded(20)
    void while_all_believe_the_same_no_exchange_sends_a_member(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = settled(40, seed);
            long all = counted(sim, Counter.PUSH_PULLS);
            long equal = counted(sim, Counter.PUSH_PULLS_EQUAL);
            sim.run(SETTLED);
            long exchanges = counted(sim, Counter.PUSH_PULLS) - all;
            assertTrue(exchanges > 40, () -> exchanges + " exchanges");
            assertEquals(exchanges, counted(sim, Counter.PUSH_PULLS_EQUAL) - equal);
        });
    }

    @Seeded(value = 10, full = 200)
    void what_somebody_missed_while_it_was_cut_off_it_gets_from_an_exchange(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = settled(20, seed);
            Bytes news = Bytes.of((byte) 7);
            // Gossip is over long before the suspicions are.
            sim.cut(sim.nodes(0, 19), sim.nodes(19, 20));
            sim.updateMeta(3, news).run(Duration.ofSeconds(1));
            assertEquals(Bytes.EMPTY, sim.node(19).sees("n3").meta());
            sim.heal()
                    .runUntil(
                            () -> sim.nodes().stream()
                                            .allMatch(node ->
                                                    node.sees("n3").meta().equals(news))
                                    && Agreement.holds(sim),
                            SETTLED);
        });
    }

    @Seeded(20)
    void a_member_that_left_long_ago_makes_no_difference_to_one_that_came_later(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = Simulation.of(12).seed(seed).start();
            for (int i = 1; i < 11; i++) {
                sim.join(i, 0);
            }
            sim.run(Duration.ofMinutes(1));
            sim.leave(3).run(Duration.ofMinutes(1)).join(11, 0).run(SETTLED);
            List<SimNode> others = sim.nodes().stream().filter(SimNode::isUp).toList();
            long all = others.stream()
                    .mapToLong(node -> node.core().counters().get(Counter.PUSH_PULLS))
                    .sum();
            long equal = others.stream()
                    .mapToLong(node -> node.core().counters().get(Counter.PUSH_PULLS_EQUAL))
                    .sum();
            sim.run(SETTLED);
            assertEquals(
                    others.stream()
                                    .mapToLong(node -> node.core().counters().get(Counter.PUSH_PULLS))
                                    .sum()
                            - all,
                    others.stream()
                                    .mapToLong(node -> node.core().counters().get(Counter.PUSH_PULLS_EQUAL))
                                    .sum()
                            - equal);
        });
    }

    /** Of 14 machines, 0 to 3 stay. Four fail, then 12 joins, four more fail, and 13 joins. */
    private static Simulation withThreeGenerations(long seed) {
        Simulation sim = Simulation.of(14).seed(seed).start();
        IntStream.range(1, 12).forEach(node -> sim.join(node, 0));
        sim.run(Duration.ofMinutes(1));
        IntStream.range(4, 8).forEach(sim::crash);
        sim.run(Duration.ofMinutes(1)).join(12, 0).run(Duration.ofMinutes(1));
        IntStream.range(8, 12).forEach(sim::crash);
        return sim.run(Duration.ofMinutes(1)).join(13, 0).run(SETTLED);
    }

    private static long unequalExchanges(Simulation sim) {
        return sim.nodes().stream()
                .filter(SimNode::isUp)
                .map(node -> node.core().counters())
                .mapToLong(counters -> counters.get(Counter.PUSH_PULLS) - counters.get(Counter.PUSH_PULLS_EQUAL))
                .sum();
    }

    @Seeded(5)
    void membersThatFailedBeforeANewcomerCameMakeNoDifference(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = withThreeGenerations(seed);
            long before = unequalExchanges(sim);

            sim.run(SETTLED);

            assertEquals(before, unequalExchanges(sim));
        });
    }

    @Seeded(5)
    void aNewcomerStillGetsWhatItHasMissed(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = withThreeGenerations(seed);
            Bytes news = Bytes.of((byte) 7);
            sim.cut(sim.nodes(0, 13), sim.nodes(13, 14)).updateMeta(3, news).run(Duration.ofSeconds(1));
            assertEquals(Bytes.EMPTY, sim.node(13).sees("n3").meta());

            sim.heal().runUntil(() -> sim.node(13).sees("n3").meta().equals(news), Duration.ofSeconds(35));
        });
    }

    /** Afterwards, the old members have the sum of the newcomer that never knew the first four. */
    @Seeded(5)
    void aMissedForcedLeaveIsRepairedAlthoughItsSumIsANewcomers(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = withThreeGenerations(seed);
            List<String> failed = List.of("n4", "n5", "n6", "n7");
            sim.cut(sim.nodes(0, 3), sim.nodes(3, 4)).cut(sim.nodes(12, 14), sim.nodes(3, 4));
            for (String name : failed) {
                sim.command(0, "force-leave", (core, now, out) -> core.forceLeave(name, false, now, out));
            }
            sim.run(Duration.ofSeconds(2)).heal();

            sim.runUntil(
                    () -> failed.stream()
                            .allMatch(name -> sim.node(3).sees(name).state() == MemberState.LEFT),
                    Duration.ofMinutes(3));
        });
    }
}
