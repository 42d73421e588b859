package dev.hearsay.learning;

import static dev.hearsay.learning.Samples.constant;
import static dev.hearsay.learning.Samples.vector;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FinishTest {
    private static final Duration HOUR = Duration.ofHours(1);

    private SimulatedClusters sim = SimulatedClusters.of(4).together().start();

    private SharedModel model(int node) {
        return Models.of(sim.cluster(node)).model("m");
    }

    private <T> T await(CompletableFuture<T> future) {
        T result = sim.await(future, ofMinutes(5));
        sim.run(ofSeconds(1));
        return result;
    }

    private Merge train(int node, float value) {
        return await(model(node).merge(vector(value), 1, WirePrecision.EXACT));
    }

    private Throwable failure(CompletableFuture<?> call) {
        return assertThrows(CompletionException.class, () -> await(call)).getCause();
    }

    @Test
    void aWaitingMemberCountsForTheSlowOneAndBothGetTheWeightedMean() {
        train(1, 0);
        var early = model(0).finish(vector(8), 30, HOUR, 1);
        sim.run(ofSeconds(1));
        for (int call = 0; call < 9; call++) {
            assertEquals(List.of("n0"), train(1, call).peers());
        }
        assertFalse(early.isDone());
        FinalModel late = await(model(1).finish(vector(4), 0, HOUR, 2));
        assertEquals(vector(7), late.tensors());
        assertEquals(vector(7), await(early).tensors());
        assertEquals(List.of("n0", "n1"), late.members());
        assertEquals(vector(7), await(model(3).fetch("n1")));
    }

    @Test
    void aMemberThatMissesTheLimitIsNamedAndGetsTheSameModel() {
        train(1, 0);
        FinalModel made = await(model(0).finish(vector(8), 1, ofSeconds(20), 1));
        assertEquals(Map.of("n1", "it had not finished training in time"), made.skipped());
        assertEquals(List.of("n0"), train(1, 2).peers());
        assertInstanceOf(TooFewMembersException.class, failure(model(1).finish(vector(4), 0, HOUR, 2)));
        FinalModel late = await(model(1).finish(vector(4), 0, HOUR, 1));
        assertEquals(vector(8), late.tensors());
        assertEquals(List.of("n0"), late.members());
    }

    @Test
    void aCallWithTooFewMembersFailsAndCanBeRepeated() {
        train(1, 0);
        assertEquals(
                "the final model needs 2 members, but has 1: n0. Left out: n1: it had not finished training in time",
                failure(model(0).finish(vector(8), 1, ofSeconds(5), 2)).getMessage());
        var again = model(0).finish(vector(8), 1, HOUR, 2);
        await(model(1).finish(vector(4), 0, HOUR, 2));
        assertEquals(vector(6), await(again).tensors());
        assertSame(again.join(), await(model(0).finish(vector(8), 1, HOUR, 2)));
    }

    @Test
    void cancellingOrWithdrawingEndsTheWait() {
        var waiting = model(0).finish(vector(1), 1, HOUR, 2);
        assertThrows(RunFinishedException.class, () -> train(0, 1));
        waiting.cancel(false);
        sim.run(ofSeconds(1));
        assertEquals(Stage.TRAINING, model(1).offers().get(0).stage());
        waiting = model(0).finish(vector(1), 1, HOUR, 2);
        await(model(0).withdraw());
        assertEquals("model 'm' was withdrawn", failure(waiting).getMessage());
        assertEquals(List.of(), model(1).offers());
    }

    @Test
    void aNewRunIsRefusedUntilTheLastIsWithdrawn() {
        await(model(0).finish(vector(8), 1, HOUR, 1));
        assertThrows(RunFinishedException.class, () -> train(0, 1));
        assertThrows(RunFinishedException.class, () -> train(1, 1));
        assertThrows(RunFinishedException.class, () -> model(0).finish(vector(9), 1, HOUR, 1));
        await(model(0).withdraw());
        assertEquals(vector(1), train(1, 1).tensors());
    }

    @Test
    void smoothingFinishesNearTheMeanOfThePostsAndKeepsMasks() {
        SharedModel smooth = model(0).withSmoothing(true);
        for (int call = 0; call < 100; call++) {
            await(smooth.average(vector(call % 2, Float.NEGATIVE_INFINITY), 10));
        }
        float[] last = await(smooth.finish(vector(1, Float.NEGATIVE_INFINITY), 0, HOUR, 1))
                .tensors()
                .floats("w");
        assertEquals(0.5, last[0], 0.02);
        assertEquals(Float.NEGATIVE_INFINITY, last[1]);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aLiarIsClippedWhoeverCollects(int liar) {
        List<CompletableFuture<FinalModel>> calls = IntStream.range(0, 4)
                .mapToObj(node -> node == liar
                        ? model(node).withTrust(Trust.ALL).finish(constant(1e9f), 1L << 50, HOUR, 4)
                        : model(node).finish(constant(node), 1, HOUR, 4))
                .toList();
        calls.forEach(call -> assertEquals(1.5, await(call).tensors().floats("w")[0], 1.51));
    }

    @Test
    void membersMayExitAsSoonAsTheirCallReturns() {
        List<CompletableFuture<FinalModel>> calls = new ArrayList<>();
        IntStream.range(0, 4)
                .forEach(node -> calls.add(model(node)
                        .finish(vector(node), 1, ofSeconds(20), 4)
                        .whenComplete((made, failure) -> sim.after(Duration.ZERO, () -> sim.crash(node)))));
        calls.forEach(call -> assertEquals(vector(1.5f), await(call).tensors()));
    }

    /** Limits run out while others arrive, so several members try to collect, each with another view. */
    @Seeded(20)
    void survivorsGetOneModelThoughCallsRaceAndAMemberCrashes(long seed) {
        sim = SimulatedClusters.of(5)
                .seed(seed)
                .network(Network.fixed(ofMillis(40)))
                .together()
                .start();
        Random random = new Random(seed * 7919);
        IntStream.range(0, 5).forEach(node -> train(node, node));
        Map<Integer, CompletableFuture<FinalModel>> calls = new TreeMap<>();
        IntStream.range(0, 5)
                .forEach(node -> sim.after(
                        ofMillis(random.nextInt(800)),
                        () -> calls.put(node, model(node).finish(vector(node), 0, ofMillis(random.nextInt(300)), 1))));
        int victim = random.nextInt(5);
        sim.run(ofMillis(801 + random.nextInt(1000))).crash(victim);
        calls.remove(victim);
        List<String> results = calls.values().stream()
                .map(this::await)
                .map(made -> made + " " + made.tensors().floats("w")[0])
                .distinct()
                .toList();
        assertEquals(1, results.size(), results::toString);
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 600, 800, 1000})
    void aCollectorThatWasFrozenAdoptsWhatTheOthersMade(int frozenAtMillis) {
        sim.network(Network.fixed(ofMillis(40)));
        List<CompletableFuture<FinalModel>> calls = IntStream.range(0, 4)
                .mapToObj(node -> model(node).finish(vector(node), 1, ofSeconds(30), 3))
                .toList();
        sim.run(ofMillis(frozenAtMillis)).pause(0);
        Tensors made = await(calls.get(1)).tensors();
        sim.resume(0);
        assertEquals(made, await(calls.get(0)).tensors());
    }

    @Test
    void aMajorityAsMinimumLetsOnlyOneSideOfASplitFinish() {
        IntStream.range(0, 4).forEach(node -> train(node, node));
        sim.isolate(0);
        List<CompletableFuture<FinalModel>> calls = IntStream.range(0, 4)
                .mapToObj(node -> model(node).finish(vector(node), 0, ofSeconds(30), 3))
                .toList();
        assertInstanceOf(TooFewMembersException.class, failure(calls.get(0)));
        assertEquals(vector(2), await(calls.get(1)).tensors());
        sim.heal().run(ofMinutes(2));
        assertEquals(vector(2), await(model(0).finish(vector(0), 0, HOUR, 3)).tensors());
    }

    @Test
    void membersThatCannotReachEachOtherGetOneModelThroughAThird() {
        IntStream.range(0, 4).forEach(node -> train(node, node));
        sim.cutLink(0, 1);
        List<CompletableFuture<FinalModel>> calls = IntStream.range(0, 4)
                .mapToObj(node -> model(node).finish(vector(node), 0, HOUR, 3))
                .toList();
        Tensors first = await(calls.get(0)).tensors();
        calls.forEach(call -> assertEquals(first, await(call).tensors()));
    }

    /** Members of different releases share a pool, so these never change. */
    @Test
    void aStandingHasItsBytes() {
        await(model(1).finish(vector(1, -2), 1, HOUR, 1));
        byte[] reply = await(sim.cluster(0).request("n1", "hearsay.models.standing", new byte[] {'m'}));
        assertEquals(
                "000846494e4953484544" + "0003414c4c" + "4398d7f2" + "00000001" + "00026e31" + "00000000",
                HexFormat.of().formatHex(reply));
    }
}
