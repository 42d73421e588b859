package dev.hearsay.learning;

import static dev.hearsay.learning.Samples.vector;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.Tunnels;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Tensors FRESH = vector(0);

    private SimulatedClusters sim = SimulatedClusters.of(3).durable().together().start();

    private SharedModel model(int node) {
        return Models.of(sim.cluster(node)).model("m");
    }

    private CompletableFuture<InitialModel> start(int node, int minMembers) {
        return model(node).start(FRESH, HOUR, minMembers);
    }

    private <T> T await(CompletableFuture<T> future) {
        T result = sim.await(future, ofMinutes(5));
        sim.run(ofSeconds(1));
        return result;
    }

    private Merge train(int node, float value, long samples) {
        return await(model(node).merge(vector(value), samples, WirePrecision.EXACT));
    }

    private Throwable failure(CompletableFuture<?> call) {
        return assertThrows(CompletionException.class, () -> await(call)).getCause();
    }

    @Test
    void startWaitsForTheMinimumAndReturnsTheGivenModel() {
        var early = model(0).start(vector(7), HOUR, 2);
        sim.run(ofMinutes(1));
        assertFalse(early.isDone());
        assertEquals(FRESH, await(start(1, 2)).tensors());
        InitialModel first = await(early);
        assertEquals(vector(7), first.tensors());
        assertEquals(Optional.empty(), first.source());
        assertEquals(List.of("n0", "n1"), first.members());
    }

    @Test
    void aRestartedTrainerGetsItsLastPostAndKeepsItsWeight() {
        train(0, 1, 10);
        train(0, 2, 20);
        train(1, 8, 90);
        model(0).finish(vector(2), 0, HOUR, 2).cancel(false);
        InitialModel resumed = await(start(0, 2));
        assertEquals(vector(2), resumed.tensors(), "the last post is lost");
        assertThrows(IllegalArgumentException.class, () -> model(0).start(vector(1, 2), HOUR, 1));
        assertEquals(2, resumed.calls());
        assertEquals(vector(7), train(0, 4, 0).tensors());
    }

    @Test
    void aNewcomerGetsThePostOfTheHighestAgeUnlessItTrustsNobody() {
        train(0, 1, 10);
        train(1, 2, 1000);
        InitialModel adopted = await(start(2, 3));
        assertEquals(vector(2), adopted.tensors());
        assertEquals(Optional.of("n1"), adopted.source());
        assertEquals(0, adopted.calls());
        assertEquals(
                vector(1),
                await(model(2).withTrust(Trust.NONE).start(FRESH, HOUR, 3)).tensors());
    }

    @Test
    void aRestartedNodeWaitsUntilItHasJoinedAndGetsAPeersPost() {
        train(0, 1, 10);
        sim.crash(2).isolate(2);
        var _ = sim.restart(2).lifecycle().hold();
        String message =
                String.valueOf(failure(model(2).start(FRESH, ofSeconds(5), 1)).getMessage());
        assertTrue(message.startsWith("this member has not joined"), message);
        var waiting = start(2, 1);
        sim.run(ofSeconds(5)).heal();
        await(sim.cluster(2).join("n0"));
        assertEquals(vector(1), await(waiting).tensors());
    }

    @Test
    void aPeerThatDoesNotDeliverIsPassedOver() {
        sim = Tunnels.withheldFrom(SimulatedClusters.of(3)).together().start();
        train(0, 1, 10);
        train(1, 2, 1000);
        sim.cutLink(1, 2);
        assertEquals(vector(1), await(start(2, 1)).tensors());
    }

    @Test
    void startFailsIfPeersHavePostedAndNoneDeliversAUsableModel() {
        Samples.offerUnchecked(sim.cluster(0), vector(Float.NaN));
        sim.run(ofSeconds(1));
        String message = String.valueOf(failure(start(1, 1)).getMessage());
        assertTrue(message.startsWith("the model of member 'n0' is unusable: tensor 'w' contains NaN"), message);
    }

    @Test
    void checkpointsResumeARunAfterAllNodesHaveRestarted() {
        IntStream.range(0, 3).forEach(node -> train(node, 1, 10));
        IntStream.range(0, 3).forEach(sim::crash);
        IntStream.range(0, 3).forEach(sim::restart);
        IntStream.range(1, 3).forEach(node -> await(sim.cluster(node).join("n0")));
        var early = model(0).start(vector(5), HOUR, 2);
        sim.run(ofMinutes(1));
        assertFalse(early.isDone());
        assertEquals(vector(6), await(model(1).start(vector(6), HOUR, 2)).tensors());
        assertEquals(vector(5), await(early).tensors());
    }

    @Test
    void aMemberThatHasOnlyStartedIsAwaitedButNotMerged() {
        await(start(1, 1));
        assertEquals(
                Map.of("n1", "it has not posted since it started"),
                train(0, 4, 1).skipped());
        var closing = model(0).finish(vector(4), 0, HOUR, 1);
        sim.run(ofMinutes(1));
        assertFalse(closing.isDone());
    }

    @Test
    void aFailedStartSaysWhoIsMissingAndWithdrawsOnlyAPlaceholder() {
        train(0, 1, 1);
        await(model(1).start(vector(1, 2), HOUR, 1));
        assertEquals(
                "the start needs 3 members, but has 2: n0, n2. Left out: n1: " + PeerChoice.OTHER_LAYOUT,
                failure(model(2).start(FRESH, ofSeconds(5), 3)).getMessage());
        start(0, 3).cancel(false);
        sim.run(ofSeconds(1));
        assertEquals(
                List.of("n0", "n1"),
                model(1).offers().stream().map(Offer::member).toList());
    }

    @Test
    void cancellingAnEarlierStartLeavesTheLaterOneWaiting() {
        var earlier = start(0, 2);
        var later = start(0, 2);
        earlier.cancel(false);
        await(start(1, 2));
        assertEquals(FRESH, await(later).tensors());
    }

    @Test
    void withdrawingOrTheEndOfTheRunEndsTheWait() {
        var waiting = start(0, 3);
        await(model(0).withdraw());
        assertEquals("model 'm' was withdrawn", failure(waiting).getMessage());
        waiting = start(0, 3);
        await(model(1).finish(FRESH, 1, Duration.ZERO, 1));
        assertInstanceOf(RunFinishedException.class, failure(waiting));
        assertThrows(RunFinishedException.class, () -> start(1, 1));
        assertInstanceOf(RunFinishedException.class, failure(start(2, 1)));
        sim.run(ofSeconds(1));
        assertEquals(
                List.of("n1"), model(2).offers().stream().map(Offer::member).toList());
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "45, 5"})
    void aMemberThatMergesOnlyFinishedOnesIsWarned(int earlierCalls, int harmlessCalls) {
        IntStream.range(0, earlierCalls).forEach(call -> train(1, 0, 1));
        var _ = model(0).finish(vector(8), 1, HOUR, 2);
        sim.run(ofSeconds(1));
        for (int call = 0; call < harmlessCalls; call++) {
            assertEquals(Optional.empty(), train(1, 0, 1).warning());
        }
        assertTrue(train(1, 0, 1).warning().orElseThrow().contains("only finished members"));
    }

    @Test
    void aPlaceholderIsAnnouncedWithASeventhWord() {
        await(start(0, 1));
        String fact = new String(sim.cluster(1).state().snapshot().facts("n0").get("hearsay.model/m"), UTF_8);
        assertTrue(fact.matches("\\w{16} \\w{16} 0 \\d+ 0 TRAINING PLACEHOLDER"), fact);
    }
}
