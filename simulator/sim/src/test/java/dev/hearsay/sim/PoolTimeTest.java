package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.Write;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which time the members use while their clocks differ, and that it holds still. */
class PoolTimeTest implements OneSeed {
    private static final long HOUR = 3_600_000;

    private Simulation sim;
    private long epoch;

    @Seeded(5)
    @ParameterizedTest
    @CsvSource({"3, 1, 8, 0", "3, 1, -8, 0", "3, 2, 8, 8", "20, 1, 8, 0", "20, 9, -8, 0", "20, 11, 8, 8"})
    void all_follow_the_majority(int nodes, int wrong, int error, long expected, RandomSeeds seeds) {
        for (long seed : seeds) {
            start(nodes, seed, node -> node < wrong ? error * HOUR : 0);

            assertEquals(Collections.nCopies(nodes, expected), steadyHours());
            assertClose((error - expected) * HOUR, state(0).clockOffsetMillis());
            assertClose(-expected * HOUR, state(nodes - 1).clockOffsetMillis());
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {300, 500})
    void a_thousand_members_settle(int wrong) {
        start(1000, seed(), node -> node < wrong ? HOUR : 0);

        List<Long> hours = steadyHours();

        // The 32 voters among these even halves are evenly divided too, so each half keeps its clock.
        assertEquals(Collections.nCopies(wrong, wrong < 500 ? 0L : 1L), hours.subList(0, wrong));
        assertEquals(Set.of(0L), Set.copyOf(hours.subList(wrong, 1000)));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 20})
    void even_halves_keep_their_clocks_and_warn_and_read_each_others_facts(int nodes) {
        start(nodes, seed(), node -> node % 2 * 8L * HOUR);

        List<Long> hours = steadyHours();

        for (int node = 0; node < nodes; node++) {
            assertEquals(node % 2 * 8L, hours.get(node));
            assertClose(8 * HOUR, Math.abs(state(node).clockOffsetMillis()));
            assertEquals(
                    1,
                    Views.facts(state(node).entries(), "n0", Bytes.EMPTY, poolMillis(node))
                            .size());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 20})
    void setting_one_clock_does_not_move_the_time_for_a_moment(int nodes) {
        start(nodes, seed(), node -> 0);

        for (long error : new long[] {8 * HOUR, -5 * HOUR, 0}) {
            long wall = poolMillis(1) + error;
            sim.command(0, "clock", (core, now, out) -> core.state().onClock(wall, now));

            assertEquals(Collections.nCopies(nodes, 0L), steadyHours());
            assertClose(error, state(0).clockOffsetMillis());
        }
    }

    @Test
    void a_clock_at_the_edge_of_the_skew_changes_the_time_at_most_once() {
        start(3, seed(), node -> node == 0 ? 59_990 : 0);
        sim.network(Network.wan());
        int jumps = 0;

        for (int second = 0; second < 600; second++) {
            long before = poolMillis(0);
            sim.run(Duration.ofSeconds(1));
            jumps += poolMillis(0) - before == 1000 ? 0 : 1;
        }

        assertEquals(1, jumps);
    }

    @Test
    void each_side_of_a_split_follows_its_own_majority_until_they_meet_again() {
        start(7, seed(), node -> node < 2 ? HOUR : 0);

        sim.partition(sim.nodes(0, 3), sim.nodes(3, 7));
        sim.run(Duration.ofMinutes(2));
        assertEquals(List.of(1L, 1L, 1L, 0L, 0L, 0L, 0L), steadyHours());

        sim.heal();
        sim.run(Duration.ofMinutes(3));
        assertEquals(Collections.nCopies(7, 0L), steadyHours());
    }

    @Test
    void members_that_are_gone_do_not_vote_and_a_tie_changes_nothing() {
        start(3, seed(), node -> node == 0 ? 0 : HOUR);

        sim.crash(2);
        sim.run(Duration.ofMinutes(2));
        assertEquals(1, hours(0));

        sim.leave(1);
        sim.run(Duration.ofSeconds(10));
        assertEquals(0, hours(0));
        assertEquals(0, state(0).clockOffsetMillis());
    }

    private void start(int nodes, long seed, IntToLongFunction errorMillis) {
        sim = Simulation.of(nodes)
                .seed(seed)
                .warm()
                .clockErrors(node -> Duration.ofMillis(errorMillis.applyAsLong(node.index())))
                .delegates(node -> SharedStateTest.with(StateConfig.DEFAULTS))
                .start();
        epoch = poolMillis(0) - errorMillis.applyAsLong(0);
        SharedStateTest.write(sim, 0, new Write.Fact(Bytes.of("k"), Bytes.of("v")));
        sim.run(Duration.ofSeconds(20));
    }

    /** Returns how many hours each member's time is ahead, and checks that this holds for longer than a vote is valid. */
    private List<Long> steadyHours() {
        List<Long> first = hours();
        for (int step = 0; step < 280; step++) {
            sim.run(Duration.ofMillis(250));
            assertEquals(first, hours(), () -> "at " + sim.now());
        }
        return first;
    }

    private List<Long> hours() {
        return sim.nodes().stream().map(node -> hours(node.index())).toList();
    }

    private long hours(int node) {
        return Math.round((poolMillis(node) - epoch - sim.now().toMillis()) / (double) HOUR);
    }

    private long poolMillis(int node) {
        return state(node).wallMillis(sim.node(node).localTime(sim.now().toNanos()));
    }

    private SharedState state(int node) {
        return sim.node(node).core().state();
    }

    private static void assertClose(long expectedMillis, long millis) {
        assertEquals((double) expectedMillis, (double) millis, 1000);
    }
}
