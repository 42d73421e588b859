package dev.hearsay.node.state;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State.SharedRegister;
import dev.hearsay.core.state.StateOverrun;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a program needs for a CRDT of its own: writes that replace only what was read, and typed per-member values. */
class RegisterUpdateTest implements OneSeed {
    private static final Codec<BitSet> BITS = Codec.of(BitSet::toByteArray, BitSet::valueOf);
    private static final Codec<Integer> NUMBER = Codec.of(
            number -> Codec.TEXT.encode(number.toString()), bytes -> Integer.valueOf(Codec.TEXT.decode(bytes)));

    private final SimulatedClusters sim =
            SimulatedClusters.of(3).seed(seed()).seeds(0, 1).together().start();

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void setAndClearDoNotOvertakeEarlierUpdates() {
        var register = sim.cluster(0).state().register("r", NUMBER);
        Runnable threeUpdates = () -> {
            for (int number : List.of(1, 2, 3)) {
                var _ = register.update(values -> number);
            }
        };

        threeUpdates.run();
        sim.await(register.set(9), Duration.ofSeconds(1));
        sim.run(Duration.ofSeconds(1));
        assertEquals(List.of(9), register.values());

        threeUpdates.run();
        sim.await(register.clear(), Duration.ofSeconds(1));
        sim.run(Duration.ofSeconds(1));
        assertEquals(List.of(), register.values());
    }

    @Test
    void updateReadsWhatAnEarlierSetOrClearHasLeft() {
        var register = sim.cluster(0).state().register("r", Codec.TEXT);
        sim.await(register.set("old"), Duration.ofSeconds(1));

        var _ = register.set("new");
        sim.await(register.update(values -> String.join("", values) + "+x"), Duration.ofSeconds(1));
        assertEquals(List.of("new+x"), register.values());

        var _ = register.clear();
        sim.await(register.update(values -> String.join("", values) + "+y"), Duration.ofSeconds(1));
        assertEquals(List.of("+y"), register.values());
    }

    @Test
    void membersThatReadMergeAndWriteLoseNoUpdate() {
        Random random = new Random(seed());
        for (int i = 0; i < 900; i++) {
            int bit = i;
            var register = sim.cluster(i % 3).state().register("seen", BITS);
            if (random.nextBoolean()) {
                var _ = register.update(values -> with(bit, values));
            } else {
                var read = register.read();
                sim.after(ofMillis(5), () -> {
                    var _ = register.replace(read.context(), with(bit, read.values()));
                });
            }
            sim.run(ofMillis(random.nextInt(7)));
        }
        sim.run(ofSeconds(5));
        BitSet all = sim.cluster(0)
                .state()
                .register("seen", BITS)
                .update(values -> with(0, values))
                .join();

        assertEquals(900, all.cardinality());
        assertEquals(
                List.of(all),
                sim.run(ofSeconds(1)).cluster(2).state().register("seen", BITS).values());
    }

    @Test
    void aSlowDecisionKeepsLaterValuesEvenThoseOfItsOwnMember() {
        text(1).set("first").join();
        sim.run(ofSeconds(1));
        var read = text(0).read();
        text(0).replace(read.context(), "one editor").join();
        text(0).replace(read.context(), "another editor").join();
        text(2).replace(read.context(), "at another member").join();
        sim.run(ofSeconds(1));
        assertEquals(Set.of("one editor", "another editor", "at another member"), Set.copyOf(text(1).values()));

        text(0).set("overwritten").join();
        sim.run(ofSeconds(1));
        assertEquals(List.of("overwritten"), text(1).values());
    }

    @Test
    void anEqualValueThatWasWrittenSinceIsNotTheOneThatWasRead() {
        text(0).set("same").join();
        var read = text(0).read();
        text(0).set("same").join();
        text(0).replace(read.context(), "other").join();
        assertEquals(Set.of("same", "other"), Set.copyOf(text(0).values()));
    }

    @Test
    void aBurstOfUpdatesRunsInOrderAndLeavesOneValue() {
        List<CompletableFuture<Integer>> results = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            results.add(number(0).update(values -> values.isEmpty() ? 1 : values.get(0) + 1));
        }
        sim.terminate(0).join();
        for (int i = 0; i < results.size(); i++) {
            assertEquals(i + 1, results.get(i).join());
        }
        assertEquals(List.of(500), number(1).values());
    }

    @Test
    void aFunctionThatFailsWritesNothingAndHoldsUpNoLaterUpdate() {
        var first = number(0).update(values -> 1);
        var throwing = number(0).update(values -> values.get(7));
        var empty = number(0).update(values -> null);
        var last = number(0).update(values -> values.get(0) + 1);

        assertEquals(2, last.join());
        assertEquals(1, first.join());
        assertInstanceOf(IndexOutOfBoundsException.class, failure(throwing));
        assertEquals("the function's result is null", failure(empty).getMessage());
    }

    @Test
    void tooManyWaitingUpdatesAreRefused() {
        for (int i = 0; i < 1 << 16; i++) {
            var _ = number(0).update(values -> 1);
        }
        assertInstanceOf(StateOverrun.class, failure(number(0).update(values -> 1)));
        sim.crash(0);
    }

    @Test
    void anUpdateFailsAtAValueThatItsCodecCannotRead() {
        text(0).set("no number").join();
        assertInstanceOf(IllegalArgumentException.class, failure(number(0).update(List::size)));
        assertEquals(Set.of("no number"), Set.copyOf(text(0).values()));
    }

    @Test
    void aConfirmedUpdateIsReadEverywhereUntilItExpires() {
        text(1).set("old").join();
        sim.run(ofSeconds(1))
                .cluster(0)
                .state()
                .confirmedByAll()
                .register("r", Codec.TEXT)
                .update(values -> values + " and new", ofMinutes(1))
                .join();
        assertEquals(List.of("[old] and new"), text(2).values());
        sim.run(ofMinutes(1));
        assertEquals(List.of(), text(2).values());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", "rA", "rAAAA", "rAAAAAAAAAAA=", "r AAAAAAAAAA", "rAAAAAAAAAAAA"})
    void aDamagedContextIsRefused(String context) {
        Throwable failure = failure(text(0).replace(context, "value"));
        assertInstanceOf(IllegalArgumentException.class, failure);
        assertEquals("the context is damaged", failure.getMessage().split(":", 2)[0]);
        assertEquals(List.of(), text(0).values());
    }

    @Test
    void memberValuesAreThoseOfLiveMembersWithExactlyThatKey() {
        var load = sim.cluster(0).state().memberValue("load", NUMBER);
        List<Map<String, Integer>> heard = new ArrayList<>();
        var _ = load.watch(heard::add);
        load.set(1).join();
        sim.cluster(1).state().memberValue("load", NUMBER).set(2).join();
        sim.cluster(1).state().memberValue("load-limit", NUMBER).set(9).join();
        sim.cluster(2).state().memberValue("load", Codec.TEXT).set("no number").join();
        sim.run(ofSeconds(1));
        assertEquals(Map.of("n0", 1, "n1", 2), heard.get(heard.size() - 1));
        assertThrows(IllegalArgumentException.class, load::all);
        sim.cluster(2).state().removeFact("load").join();
        sim.run(ofSeconds(1));
        assertEquals(Map.of("n0", 1, "n1", 2), load.all());
        assertEquals(load.all(), heard.get(heard.size() - 1));

        sim.crash(1).run(ofMinutes(1));
        assertEquals(Map.of("n0", 1), heard.get(heard.size() - 1));
        load.remove().join();
        assertNull(load.all().get("n0"));
    }

    private static Throwable failure(CompletableFuture<?> future) {
        return assertThrows(CompletionException.class, future::join).getCause();
    }

    private static BitSet with(int bit, List<BitSet> values) {
        BitSet all = new BitSet();
        values.forEach(all::or);
        all.set(bit);
        return all;
    }

    private SharedRegister<String> text(int node) {
        return sim.cluster(node).state().register("r", Codec.TEXT);
    }

    private SharedRegister<Integer> number(int node) {
        return sim.cluster(node).state().register("r", NUMBER);
    }
}
