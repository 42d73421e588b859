package dev.hearsay.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.Event;
import dev.hearsay.core.Message;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.seeds.OneSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two members with many entries: what a large difference costs, and how much one input drops. */
class LargeStateTest implements OneSeed {
    private static final int CHANGED = 400;
    private static final int DELETED = 1_000;
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Counts the entries in streams. It can play a link that carries no offers. */
    private static final class Link implements Codec {
        boolean refusesOffers;
        int copies;
        boolean packed;

        @Override
        public Message packet(SimNode from, SimNode to, Message message) {
            return message;
        }

        @Override
        public StreamMessage stream(SimNode from, SimNode to, StreamMessage message) {
            StateFrame frame = message instanceof StreamMessage.StateExchange state ? state.frame() : null;
            if (frame instanceof StateFrame.Offer && refusesOffers) {
                return new StreamMessage.Refusal("no");
            } else if (frame instanceof StateFrame.Offer offer) {
                copies += offer.entries().size();
                packed |= offer.packed();
            } else if (frame instanceof StateFrame.Chunk chunk) {
                copies += chunk.entries().size();
                packed |= chunk.packed();
            }
            return message;
        }
    }

    private final Link link = new Link();

    @ParameterizedTest
    @ValueSource(ints = {0, 200, 400})
    void one_comparison_brings_both_the_later_versions_and_few_outdated_ones(int laterAtFirst) {
        Simulation sim = diverged(laterAtFirst);

        sim.run(Duration.ofMillis(100));

        assertTrue(hasLaterVersions(sim, 0) && hasLaterVersions(sim, 1));
        assertTrue(link.copies < CHANGED * 1.2, link.copies + " copies");
        assertTrue(link.packed);
    }

    @Test
    void a_fetch_goes_on_if_the_offer_before_it_fails() {
        link.refusesOffers = true;
        Simulation sim = diverged(CHANGED / 2);

        sim.run(Duration.ofMillis(100));
        assertFalse(hasLaterVersions(sim, 0));

        sim.runUntil(() -> hasLaterVersions(sim, 0) && hasLaterVersions(sim, 1), Duration.ofSeconds(5));
    }

    /** The first member begins to compare. It has the later version of so many entries, and the second of the rest. */
    private Simulation diverged(int laterAtFirst) {
        Simulation sim = pair(node -> Config.lan());
        long stamp = HybridClock.at(sim.node(0).core().state().wallMillis(0));
        give(sim, 0, CHANGED, i -> version(i, stamp, i < laterAtFirst));
        give(sim, 1, CHANGED, i -> version(i, stamp, i >= laterAtFirst));
        // Without entries in common, a full fetch would cost less than the cells.
        for (int node = 0; node < 2; node++) {
            give(sim, node, 3 * CHANGED, i -> version(CHANGED + i, stamp, false));
        }
        String second = sim.node(1).name();
        return sim.command(0, "compares", (core, now, out) -> core.state().catchUpWith(second, now, out));
    }

    private static Entry version(int key, long stamp, boolean later) {
        return Entry.of(id(key), stamp + key + (later ? CHANGED : 0), 1, 0, Bytes.of(later ? "later" : "earlier"));
    }

    private static boolean hasLaterVersions(Simulation sim, int node) {
        return sim.node(node).core().state().entries().values().stream()
                        .filter(entry -> entry.value().text().equals("later"))
                        .count()
                == CHANGED;
    }

    /** The second member keeps tombstones for a week, so it drops them only by adopting the first's horizon. */
    @Test
    void tombstones_go_in_batches_by_age_and_by_an_adopted_horizon() {
        Config hasty = Config.lan().toBuilder().reapFailedAfter(MINUTE).build();
        Simulation sim = pair(node -> node == 0 ? hasty : Config.lan());
        long stamp = HybridClock.at(sim.node(0).core().state().wallMillis(0) - 3_600_000);
        for (int node = 0; node < 2; node++) {
            give(sim, node, DELETED, i -> Entry.tombstone(id(i), stamp + i / 300, 1));
        }
        List<Integer> batches = new ArrayList<>();
        sim.listen(new Simulation.Listener() {
            private int dropped;

            @Override
            public void onEvent(SimNode node, Event event) {
                dropped += event instanceof Event.StateChanged ? 1 : 0;
            }

            @Override
            public void onActed(SimNode node) {
                if (dropped > 0) {
                    batches.add(dropped);
                }
                dropped = 0;
            }
        });

        sim.runUntil(() -> !batches.isEmpty(), MINUTE.multipliedBy(2));
        sim.runUntil(() -> sim.node(0).core().state().entries().isEmpty(), Duration.ofMillis(100));
        sim.runUntil(() -> sim.node(1).core().state().entries().isEmpty(), Duration.ofSeconds(5));

        assertEquals(List.of(128, 128, 128, 128, 128, 128, 128, 104, 128, 128, 128, 128, 128, 128, 128, 104), batches);
    }

    @Test
    void manyEntriesExpireAndGoWithoutBeingFetched() {
        Simulation sim = pairWithExpiries(10_000, i -> 0);
        sim.runUntil(
                () -> sim.nodes().stream()
                        .allMatch(node -> node.core().state().entries().isEmpty()),
                MINUTE.multipliedBy(20));
        assertEquals(0, link.copies);
    }

    @Test
    void entriesThatKeepExpiringDoNotPreventRepair() {
        Simulation sim = pairWithExpiries(24_000, i -> i / 1200 * 2000);
        sim.runUntil(
                () -> sim.node(0)
                        .core()
                        .state()
                        .entries()
                        .firstEntry()
                        .getValue()
                        .deleted(),
                MINUTE.multipliedBy(5));
        long stamp = HybridClock.at(sim.node(0).core().state().wallMillis(0));
        give(sim, 0, 1, i -> version(-1, stamp, true));
        sim.runUntil(() -> sim.node(1).core().state().entries().containsKey(id(-1)), Duration.ofSeconds(20));
    }

    /** Both have the same entries, which expire so many milliseconds after the first second. */
    private Simulation pairWithExpiries(int count, IntUnaryOperator millis) {
        Simulation sim =
                pair(node -> Config.lan().toBuilder().reapFailedAfter(MINUTE).build());
        long wall = sim.node(0).core().state().wallMillis(0);
        for (int node = 0; node < 2; node++) {
            give(
                    sim,
                    node,
                    count,
                    i -> Entry.of(
                            id(i), HybridClock.at(wall), 1, wall + 1000 + millis.applyAsInt(i), Bytes.of("value")));
        }
        return sim;
    }

    private Simulation pair(IntFunction<Config> configs) {
        StateConfig state = StateConfig.DEFAULTS.with(c -> c.graceNanos = MINUTE.toNanos());
        return Simulation.of(2)
                .seed(seed())
                .warm()
                .configs(node -> configs.apply(node.index()))
                .network(Network.fixed(Duration.ofMillis(1)))
                .codec(link)
                .delegates(node -> SharedStateTest.with(state))
                .start();
    }

    /** That node has these entries, and announces none. */
    private static void give(Simulation sim, int node, int count, IntFunction<Entry> entry) {
        List<Entry> entries = IntStream.range(0, count).mapToObj(entry).toList();
        sim.command(
                node, "has", (core, now, out) -> assertEquals(0, core.state().restore(entries, 0, Set.of(), now, out)));
    }

    private static EntryId id(int key) {
        return EntryId.first(StateKind.MAP, "m", Bytes.of("key" + key));
    }
}
