package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.Prng;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.Write;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/** Wall clocks that are set while members write to shared state, or were wrong when a process began. */
@Tag("slow")
class ClockJumpTest {
    private static final int SEEDS = 50;
    private static final Duration JUMP = Duration.ofMinutes(10);
    private static final Duration SOON = Duration.ofSeconds(15);

    /** Clocks are up to 40 s apart in any case. */
    private static SimulationBuilder cluster(int nodes, long seed) {
        return Simulation.of(nodes)
                .seed(seed)
                .warm()
                .clockErrors(node -> Duration.ofMillis(Prng.mix(seed + node.index()) % 20_000))
                .delegates(node -> SharedStateTest.with(StateConfig.DEFAULTS));
    }

    /** Somebody sets the clock of that machine forward, or back. */
    private static void set(Simulation sim, int node, Duration by) {
        sim.command(node, "clock " + by, (core, now, out) -> {
            core.state().onClock(core.state().machineMillis(now) + by.toMillis(), now);
        });
    }

    private static void put(Simulation sim, int node, String key, String value) {
        SharedStateTest.write(sim, node, new Write.MapPut("map", bytes(key), bytes(value), 0));
    }

    private static void remove(Simulation sim, int node, String key) {
        SharedStateTest.write(sim, node, new Write.MapRemove("map", bytes(key)));
    }

    private static @Nullable Bytes get(SimNode node, String key) {
        return Views.mapValue(node.core().state().entries(), "map", bytes(key), 0);
    }

    private static Bytes bytes(String text) {
        return SharedStateTest.bytes(text);
    }

    private static void everywhere(Simulation sim, String key, @Nullable String value) {
        Bytes expected = value == null ? null : bytes(value);
        for (SimNode node : sim.nodes()) {
            assertEquals(expected, get(node, key), () -> key + " at " + node.name());
        }
    }

    private static List<Event> listen(Simulation sim) {
        List<Event> events = new ArrayList<>();
        sim.listen(new Simulation.Listener() {
            @Override
            public void onEvent(SimNode node, Event event) {
                if (node.index() == 0 && event instanceof Event.StateClockApart) {
                    events.add(event);
                }
            }
        });
        return events;
    }

    @Seeded(SEEDS)
    void what_a_member_writes_while_its_clock_is_ahead_gets_to_all_when_it_is_set_back_and_what_they_did_since_stands(
            RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = cluster(5, seed).start();
            List<Event> events = listen(sim);
            for (String key : List.of("kept", "changed", "deleted", "gone")) {
                put(sim, 1, key, "old");
            }
            SharedStateTest.write(sim, 1, new Write.SetAdd("set", bytes("old"), 0));
            sim.runUntil(() -> SharedStateTest.equal(sim), SOON);
            // Whoever writes later than that is later by every clock.
            sim.run(Duration.ofSeconds(40));
            set(sim, 0, JUMP);
            sim.run(Duration.ofSeconds(new Prng(seed).below(20)));
            put(sim, 0, "new", "ahead");
            put(sim, 0, "kept", "ahead");
            put(sim, 0, "changed", "ahead");
            put(sim, 0, "deleted", "ahead");
            remove(sim, 0, "gone");
            SharedStateTest.write(sim, 0, new Write.SetRemove("set", bytes("old")));
            SharedStateTest.write(sim, 0, new Write.SetAdd("set", bytes("new"), 0));
            SharedStateTest.write(sim, 0, new Write.CounterAdd("counter", 3, 0));
            SharedStateTest.write(sim, 0, new Write.RegisterSet("register", bytes("ahead"), 0));
            SharedStateTest.write(sim, 0, new Write.Fact(bytes("load"), bytes("ahead")));
            sim.run(Duration.ofSeconds(40));
            put(sim, 2, "changed", "later");
            remove(sim, 3, "deleted");
            sim.run(Duration.ofSeconds(5));
            set(sim, 0, JUMP.negated());
            put(sim, 0, "after", "right");
            SharedStateTest.write(sim, 0, new Write.CounterAdd("counter", 4, 0));
            sim.runUntil(() -> SharedStateTest.equal(sim), SOON);
            everywhere(sim, "new", "ahead");
            everywhere(sim, "kept", "ahead");
            everywhere(sim, "changed", "later");
            everywhere(sim, "deleted", null);
            everywhere(sim, "gone", null);
            everywhere(sim, "after", "right");
            for (SimNode node : sim.nodes()) {
                var entries = node.core().state().entries();
                long wall =
                        node.core().state().wallMillis(node.localTime(sim.now().toNanos()));
                assertEquals(7, Views.counter(entries, "counter", 0), node.name());
                List<Bytes> elements = Views.collection(entries, StateKind.SET, "set").stream()
                        .map(entry -> entry.id().key())
                        .filter(element -> Views.contains(entries, "set", element, 0))
                        .distinct()
                        .toList();
                assertEquals(List.of(bytes("new")), elements, node.name());
                assertEquals(List.of(bytes("ahead")), List.copyOf(Views.register(entries, "register", 0)), node.name());
                assertEquals(
                        Map.of(bytes("load"), bytes("ahead")),
                        Views.facts(entries, "n0", Bytes.EMPTY, wall),
                        node.name());
            }
            // What it writes from now on gets there at once.
            put(sim, 0, "next", "right");
            sim.run(Duration.ofMillis(500));
            everywhere(sim, "next", "right");
            sim.run(SOON);
            assertEquals(2, events.size(), events::toString);
            Event.StateClockApart apart = (Event.StateClockApart) events.get(0);
            assertTrue(Math.abs(apart.aheadMillis() - JUMP.toMillis()) < 40_000, apart::toString);
            assertEquals(new Event.StateClockApart(0), events.get(1));
        });
    }

    @Seeded(SEEDS)
    void likewise_if_two_of_five_were_ahead_together(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = cluster(5, seed).start();
            sim.run(Duration.ofSeconds(10));
            set(sim, 0, JUMP);
            set(sim, 1, JUMP);
            sim.run(Duration.ofSeconds(10));
            put(sim, 0, "a", "first");
            put(sim, 1, "b", "first");
            sim.run(Duration.ofSeconds(30));
            remove(sim, 1, "a");
            put(sim, 0, "b", "second");
            sim.run(Duration.ofSeconds(30));
            set(sim, 0, JUMP.negated());
            sim.run(Duration.ofSeconds(new Prng(seed).below(10)));
            set(sim, 1, JUMP.negated());
            sim.run(SOON);
            everywhere(sim, "a", null);
            everywhere(sim, "b", "second");
            put(sim, 1, "a", "third");
            put(sim, 0, "b", "third");
            sim.run(SOON);
            everywhere(sim, "a", "third");
            everywhere(sim, "b", "third");
            sim.run(JUMP.multipliedBy(2));
            everywhere(sim, "a", "third");
            everywhere(sim, "b", "third");
        });
    }

    @Seeded(SEEDS)
    void if_all_were_ahead_they_write_on_when_they_are_set_back(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = cluster(5, seed).start();
            for (int i = 0; i < 5; i++) {
                set(sim, i, JUMP);
            }
            put(sim, 0, "a", "first");
            put(sim, 1, "b", "first");
            put(sim, 2, "c", "first");
            sim.runUntil(() -> SharedStateTest.equal(sim), SOON);
            sim.run(Duration.ofMinutes(2));
            for (int i = 0; i < 5; i++) {
                set(sim, i, JUMP.negated());
            }
            sim.run(Duration.ofMinutes(1));
            put(sim, 3, "a", "second");
            remove(sim, 4, "b");
            put(sim, 4, "d", "first");
            sim.run(SOON);
            for (int i = 0; i < 3; i++) {
                everywhere(sim, "a", "second");
                everywhere(sim, "b", null);
                everywhere(sim, "c", "first");
                everywhere(sim, "d", "first");
                sim.run(JUMP);
            }
        });
    }

    @Seeded(SEEDS)
    void a_clock_that_is_set_back_though_it_was_right_loses_nothing(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = cluster(5, seed).start();
            put(sim, 1, "a", "first");
            put(sim, 0, "b", "first");
            sim.runUntil(() -> SharedStateTest.equal(sim), SOON);
            sim.run(Duration.ofSeconds(30));
            set(sim, 0, JUMP.negated());
            sim.run(SOON);
            put(sim, 0, "a", "second");
            remove(sim, 0, "b");
            sim.run(SOON);
            everywhere(sim, "a", "second");
            everywhere(sim, "b", null);
            set(sim, 0, JUMP);
            put(sim, 0, "c", "first");
            sim.run(SOON);
            everywhere(sim, "a", "second");
            everywhere(sim, "b", null);
            everywhere(sim, "c", "first");
        });
    }

    /** A machine without a battery: its clock is set after the process has begun. */
    @Seeded(SEEDS)
    void a_process_whose_clock_is_behind_reads_and_overwrites_its_store(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            long[] behind = new long[1];
            Simulation sim = cluster(1, seed)
                    .durable(node -> true)
                    .clockErrors(node -> Duration.ofMillis(-behind[0]))
                    .start();
            sim.run(Duration.ofMinutes(5));
            put(sim, 0, "a", "first");
            put(sim, 0, "b", "first");
            put(sim, 0, "gone", "first");
            remove(sim, 0, "gone");
            sim.run(Duration.ofSeconds(1));
            sim.crash(0);
            behind[0] = JUMP.toMillis();
            sim.restart(0);
            everywhere(sim, "a", "first");
            put(sim, 0, "b", "second");
            sim.run(Duration.ofSeconds(5));
            set(sim, 0, JUMP);
            sim.run(Duration.ofSeconds(2));
            everywhere(sim, "a", "first");
            everywhere(sim, "b", "second");
            everywhere(sim, "gone", null);
        });
    }

    @Seeded(SEEDS)
    void writes_by_a_clock_that_was_ahead_survive_a_restart_and_can_be_overwritten(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            long[] ahead = {JUMP.toMillis()};
            Simulation sim = cluster(3, seed)
                    .durable(node -> true)
                    .clockErrors(node -> Duration.ofMillis(node.index() == 0 ? ahead[0] : 0))
                    .start();
            sim.run(Duration.ofSeconds(10));
            put(sim, 0, "a", "first");
            put(sim, 0, "b", "first");
            put(sim, 0, "c", "first");
            sim.run(Duration.ofSeconds(10));
            sim.crash(0);
            ahead[0] = 0;
            sim.restart(0);
            sim.join(0, 1);
            sim.run(SOON);
            put(sim, 0, "b", "second");
            put(sim, 1, "c", "second");
            sim.run(JUMP);
            sim.runUntil(() -> SharedStateTest.agree(sim), SOON);
            everywhere(sim, "a", "first");
            everywhere(sim, "b", "second");
            everywhere(sim, "c", "second");
        });
    }

    /**
     * Each key is written once, and perhaps deleted once by somebody who has it: so there is only one right end. But for those that are set, clocks are
     * closer together than the steps: else nobody could tell what was first when they have been set right.
     */
    @Seeded(value = 5, full = 100)
    void whatever_clocks_do_nothing_is_lost_and_nothing_comes_back(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Prng random = new Prng(seed * 31);
            int nodes = 3 + random.below(5);
            Simulation sim = cluster(nodes, seed)
                    .clockErrors(node -> Duration.ofMillis(Prng.mix(seed + node.index()) % 200))
                    .start();
            sim.run(SOON);
            sim.network(Network.lan().withLoss(random.below(3) * 0.05));
            long[] error = new long[nodes];
            Map<String, Boolean> there = new HashMap<>();
            for (int step = 0; step < 80; step++) {
                int node = random.below(nodes);
                String key = "k" + step;
                put(sim, node, key, "v");
                there.put(key, true);
                String other = "k" + random.below(step + 1);
                int by = random.below(nodes);
                if (random.below(3) == 0 && get(sim.node(by), other) != null) {
                    remove(sim, by, other);
                    there.put(other, false);
                }
                // Fewer than half of the clocks are wrong at a time.
                int wrong = random.below((nodes - 1) / 2);
                if (random.below(5) == 0) {
                    long next = error[wrong] == 0 ? (random.below(4) - 1L) * 600_000 : 0;
                    set(sim, wrong, Duration.ofMillis(next - error[wrong]));
                    error[wrong] = next;
                }
                sim.run(Duration.ofMillis(500 + random.below(10_000)));
            }
            for (int i = 0; i < nodes; i++) {
                set(sim, i, Duration.ofMillis(-error[i]));
            }
            sim.run(Duration.ofSeconds(30));
            for (int i = 0; i < 2; i++) {
                there.forEach((key, is) -> everywhere(sim, key, is ? "v" : null));
                sim.run(JUMP);
            }
        });
    }

    @Seeded(SEEDS)
    void a_later_write_beats_one_that_a_single_wrong_clock_made_before_it_heard_any_other(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = cluster(5, seed)
                    .clockErrors(node -> node.index() == 0 ? JUMP : Duration.ZERO)
                    .start();
            put(sim, 0, "key", "first");
            sim.run(SOON);
            put(sim, 1, "key", "later");
            sim.run(SOON);
            set(sim, 0, JUMP.negated());
            sim.run(JUMP.plus(SOON));
            everywhere(sim, "key", "later");
        });
    }

    @Seeded(SEEDS)
    void a_later_write_stands_although_two_members_with_wrong_clocks_had_overwritten_each_other(RandomSeeds seeds) {
        seeds.inParallel(seed -> {
            Simulation sim = cluster(5, seed).start();
            set(sim, 0, JUMP);
            set(sim, 1, JUMP);
            put(sim, 1, "key", "first");
            sim.runUntil(() -> get(sim.node(0), "key") != null, Duration.ofMinutes(2));
            put(sim, 0, "key", "second");
            sim.run(Duration.ofSeconds(45));
            put(sim, 2, "key", "later");
            put(sim, 2, "another", "later still");
            sim.run(SOON);
            set(sim, 0, JUMP.negated());
            sim.run(SOON);
            set(sim, 1, JUMP.negated());
            sim.run(JUMP.plus(SOON));
            everywhere(sim, "key", "later");
        });
    }
}
