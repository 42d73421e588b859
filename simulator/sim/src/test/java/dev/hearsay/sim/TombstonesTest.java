package dev.hearsay.sim;

import static dev.hearsay.sim.SharedStateTest.bytes;
import static dev.hearsay.sim.SharedStateTest.equal;
import static dev.hearsay.sim.SharedStateTest.write;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Address;
import dev.hearsay.core.Config;
import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.StateVitals;
import dev.hearsay.core.state.Write;
import dev.hearsay.seeds.OneSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** When tombstones are dropped, and what follows. The promised absence is a minute here, and the grace period ten seconds. */
class TombstonesTest implements OneSeed {
    private static final Duration ABSENCE = Duration.ofMinutes(1);
    private static final Duration GRACE = Duration.ofSeconds(10);

    private final List<Event> events = new ArrayList<>();

    private Simulation pool(IntUnaryOperator maxEntries) {
        return pool(maxEntries, Codec.NONE);
    }

    private Simulation pool(IntUnaryOperator maxEntries, Codec codec) {
        return Simulation.of(3)
                .seed(seed())
                .codec(codec)
                .warm()
                .unchecked()
                .config(Config.lan().toBuilder().reapFailedAfter(ABSENCE).build())
                .delegates(node -> SharedStateTest.with(StateConfig.DEFAULTS.with(c -> {
                    c.graceNanos = GRACE.toNanos();
                    c.skewNanos = Duration.ofSeconds(1).toNanos();
                    c.maxEntries = maxEntries.applyAsInt(node.index());
                })))
                .start()
                .listen(new Simulation.Listener() {
                    @Override
                    public void onEvent(SimNode node, Event event) {
                        events.add(event);
                    }
                });
    }

    private static void putAndRemove(Simulation sim, int from, int to) {
        for (int i = from; i < to; i++) {
            write(sim, 0, new Write.MapPut("map", bytes("k" + i), bytes("v"), 0));
            write(sim, 0, new Write.MapRemove("map", bytes("k" + i)));
            sim.run(Duration.ofMillis(10));
        }
    }

    private static StateVitals vitals(Simulation sim, int node) {
        return sim.node(node).core().state().vitals();
    }

    private <E> List<E> heard(Class<E> kind) {
        return events.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    @Test
    void few_tombstones_stay_for_seven_times_the_promised_absence() {
        Simulation sim = pool(node -> 1000);
        putAndRemove(sim, 0, 100);

        assertEquals(100, vitals(sim.run(ABSENCE.multipliedBy(7)), 1).entries());
        assertEquals(0, vitals(sim.run(GRACE.multipliedBy(2)), 1).entries());
        assertEquals(List.of(), heard(Event.StateTombstonesCut.class));
    }

    @Test
    void many_tombstones_stay_for_the_promised_absence() {
        Simulation sim = pool(node -> 1000);
        putAndRemove(sim, 0, 500);

        assertEquals(500, vitals(sim.run(ABSENCE), 1).entries());
        assertTrue(vitals(sim.run(GRACE.multipliedBy(2)), 1).entries() <= 100);
        assertEquals(List.of(), heard(Event.StateTombstonesCut.class));
    }

    @Test
    void a_crowded_member_drops_tombstones_after_the_grace_says_so_and_the_others_follow() {
        Simulation sim = pool(node -> node == 1 ? 100 : 1000);
        putAndRemove(sim, 0, 99);

        assertEquals(99, vitals(sim.run(GRACE.minusSeconds(1)), 0).entries());
        sim.run(GRACE.multipliedBy(2));

        assertTrue(vitals(sim, 0).entries() < 90);
        assertTrue(equal(sim));
        assertFalse(heard(Event.StateTombstonesCut.class).isEmpty());
    }

    @Test
    void a_node_that_is_alone_makes_room_too() {
        Simulation sim = pool(node -> 100).crash(1).crash(2);
        for (int round = 0; round < 30; round++) {
            putAndRemove(sim, 10 * round, 10 * round + 10);
            sim.run(GRACE.multipliedBy(2));
        }
        assertTrue(vitals(sim, 0).entries() < 100);
    }

    @Test
    void a_node_that_is_alone_drops_tombstones_at_the_same_age() {
        Simulation sim = pool(node -> 1000).crash(1).crash(2);
        putAndRemove(sim, 0, 100);

        assertEquals(100, vitals(sim.run(ABSENCE.multipliedBy(7)), 0).entries());
        assertEquals(0, vitals(sim.run(GRACE.multipliedBy(2)), 0).entries());
    }

    @Test
    void an_expired_entry_gives_up_its_value_and_keeps_hiding_the_version_before_it() {
        Simulation sim = pool(node -> 1000);
        write(sim, 0, new Write.MapPut("map", bytes("k"), bytes("for good"), 0));
        sim.run(Duration.ofSeconds(1)).partition(sim.nodes(0, 2), sim.nodes(2, 3));
        write(sim, 0, new Write.MapPut("map", bytes("k"), bytes("v".repeat(10_000)), 1000));

        assertTrue(vitals(sim.run(GRACE.multipliedBy(3)), 1).bytes() < 1000);
        sim.heal().join(2, 0).runUntil(() -> equal(sim), ABSENCE);

        assertEquals(0, vitals(sim, 2).live());
    }

    @Test
    void a_clear_deletes_a_version_that_was_pinned_since_the_clear_began() {
        Simulation sim = pool(node -> 1000);
        write(sim, 0, new Write.MapPut("map", bytes("k"), bytes("v"), 60_000));
        Entry read = sim.node(0).core().state().entries().firstEntry().getValue();
        sim.command(0, "pin", (core, now, out) -> core.state().merge(read.pinned(), true, now, out));

        write(sim, 0, new Write.Delete(read));

        assertEquals(0, vitals(sim.run(GRACE), 1).live());
    }

    @Test
    void after_a_longer_absence_data_wins_and_what_came_back_is_told() {
        Simulation sim = pool(node -> 1000);
        write(sim, 0, new Write.MapPut("map", bytes("k"), bytes("v"), 0));
        sim.run(Duration.ofSeconds(1)).partition(sim.nodes(0, 2), sim.nodes(2, 3));
        write(sim, 0, new Write.MapRemove("map", bytes("k")));

        sim.run(ABSENCE.multipliedBy(8)).heal().join(2, 0).runUntil(() -> equal(sim), ABSENCE);

        assertEquals(1, vitals(sim, 0).live());
        assertEquals(
                List.of(bytes("k"), bytes("k")),
                heard(Event.StateReturned.class).stream()
                        .map(back -> back.entry().id().key())
                        .toList());
    }

    @Test
    void a_newcomer_takes_old_entries_without_a_warning() {
        Simulation sim = pool(node -> 1000);
        write(sim, 0, new Write.MapPut("map", bytes("old"), bytes("v"), 0));
        putAndRemove(sim, 0, 1);
        assertTrue(vitals(sim.run(ABSENCE.multipliedBy(8)), 0).horizon() > 0);

        sim.crash(2).restart(2).join(2, 0).run(ABSENCE);

        assertEquals(1, vitals(sim, 2).live());
        assertEquals(List.of(), heard(Event.StateReturned.class));
    }

    /** Files of 0.1 and 0.2 hold tombstones with the stamp and time of an old version that their writer did not know. */
    @Test
    void a_deletion_that_was_only_inferred_is_refused_in_either_order() {
        Simulation sim = pool(node -> 1000);
        sim.partition(sim.nodes(0, 1), sim.nodes(1, 3));
        write(sim, 0, new Write.MapPut("map", bytes("k"), bytes("v"), 0));
        Entry version = sim.node(0).core().state().entries().firstEntry().getValue();
        StateFrame.Pushed guess =
                new StateFrame.Pushed(Entry.tombstone(version.id(), version.stamp(), 7), StateFrame.Pushed.OLD);
        StateFrame.News news = new StateFrame.News(List.of(guess), List.of(), List.of());
        Address older = sim.node(2).address();

        sim.run(GRACE.multipliedBy(2));
        for (int node = 0; node < 2; node++) {
            sim.command(node, "guess", (core, now, out) -> core.state().onPacket(older, news, now, out));
        }
        assertEquals(1, vitals(sim, 1).entries());
        sim.heal().join(0, 1).runUntil(() -> equal(sim), ABSENCE);

        assertEquals(version, sim.node(2).core().state().entries().firstEntry().getValue());
    }
}
