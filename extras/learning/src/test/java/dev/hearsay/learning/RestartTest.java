package dev.hearsay.learning;

import static dev.hearsay.learning.Samples.vector;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four trainers run the guide's loop, at a round a second, and the process of one of them is killed late in the run. */
class RestartTest {
    private static final int ROUNDS = 60;
    private static final Duration WAIT = ofSeconds(30);

    private final SimulatedClusters sim = SimulatedClusters.of(4).together().start();
    private final List<CompletableFuture<FinalModel>> runs = new ArrayList<>();

    private SharedModel model(int node) {
        return Models.of(sim.cluster(node)).model("m");
    }

    private CompletableFuture<FinalModel> train(int node) {
        SharedModel model = model(node);
        return model.start(vector(0), WAIT, 4).thenCompose(first -> train(model, first.tensors(), first.calls(), node));
    }

    private CompletableFuture<FinalModel> train(SharedModel model, Tensors current, long round, float data) {
        if (round >= ROUNDS) {
            return model.finish(current, 0, WAIT, 3);
        }
        CompletableFuture<Tensors> trained = new CompletableFuture<>();
        sim.after(ofSeconds(1), () -> trained.complete(vector((current.floats("w")[0] + data) / 2)));
        return trained.thenCompose(tensors -> model.average(tensors, 10))
                .thenCompose(merged -> train(model, merged, round + 1, data));
    }

    private void killOneAfter(int seconds) {
        IntStream.range(0, 4).forEach(node -> runs.add(train(node)));
        sim.run(ofSeconds(seconds)).crash(3);
        var _ = runs.remove(3);
    }

    private void restartAfter(int seconds) {
        sim.run(ofSeconds(seconds));
        sim.await(sim.restart(3).join("n0"), ofMinutes(1));
    }

    private FinalModel theOneFinalModel() {
        FinalModel first = sim.await(runs.get(0), ofMinutes(5));
        runs.forEach(run ->
                assertEquals(first.tensors(), sim.await(run, ofMinutes(5)).tensors()));
        return first;
    }

    @Test
    void aTrainerThatIsBackSoonResumesAndHasItsPartInTheFinalModel() {
        killOneAfter(51);
        restartAfter(2);
        runs.add(train(3));
        assertEquals(List.of("n0", "n1", "n2", "n3"), theOneFinalModel().members());
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 9, 10, 11, 12, 600})
    void aTrainerGetsTheFinalModelHoweverLateItReturns(int seconds) {
        killOneAfter(51);
        restartAfter(seconds);
        runs.add(train(3));
        theOneFinalModel();
    }

    @Test
    void theOthersFinishWithoutATrainerThatStaysAway() {
        killOneAfter(51);
        assertEquals(List.of("n0", "n1", "n2"), theOneFinalModel().members());
    }

    @Test
    void aTrainerThatResumesDoesNotWaitForOneThatIsLost() {
        killOneAfter(11);
        sim.run(ofSeconds(10)).crash(2).run(ofSeconds(2));
        sim.await(sim.restart(2).join("n0"), ofMinutes(1));
        runs.set(2, train(2));
        assertEquals(List.of("n0", "n1", "n2"), theOneFinalModel().members());
    }

    @Test
    void aTrainerThatHasPostedBeforeItsFirstStartWaitsForTheOthers() {
        sim.await(model(0).average(vector(1), 0), WAIT);
        var first = model(0).start(vector(1), WAIT, 2);
        sim.run(ofSeconds(10));
        var _ = model(1).start(vector(0), WAIT, 2);
        assertEquals(List.of("n0", "n1"), sim.await(first, WAIT).members());
    }

    @Test
    void aTrainerThatCallsStartAgainDoesNotWaitForOneThatIsLost() {
        killOneAfter(11);
        sim.run(ofSeconds(15));
        InitialModel resumed = sim.await(model(2).start(vector(0), Duration.ZERO, 4), ofMinutes(1));
        assertEquals(List.of("n0", "n1", "n2"), resumed.members());
    }

    @ParameterizedTest
    @ValueSource(strings = {"SAMPLES", "NONE"})
    void aTrainerGetsItsOwnCountBackAndItsWeightIfItTrustsThePeer(Trust trust) {
        killOneAfter(21);
        restartAfter(20);
        long calls = sim.await(model(3).withTrust(trust).start(vector(0), WAIT, 4), ofMinutes(1))
                .calls();
        assertTrue(calls >= 18 && calls <= 20, calls + " calls");
        sim.await(model(3).average(vector(0), 0), ofMinutes(1));
        assertEquals(trust == Trust.NONE ? 0 : 10 * calls, model(3).offers().get(3).samples);
    }

    @Test
    void aTrainerWhoseModelIsInTheFinalOneCannotBeginAgain() {
        IntStream.range(0, 4).forEach(node -> runs.add(train(node)));
        theOneFinalModel();
        sim.crash(3);
        restartAfter(2);
        sim.run(ofSeconds(5));
        var again = train(3);
        assertInstanceOf(
                RunFinishedException.class,
                assertThrows(CompletionException.class, () -> sim.await(again, ofMinutes(1)))
                        .getCause());
    }

    /** Members of different releases share a pool, so these never change. */
    @Test
    void progressHasItsBytes() {
        IntStream.range(0, 2).forEach(call -> sim.await(model(0).average(vector(0), 8), ofMinutes(1)));
        sim.run(ofSeconds(1)).await(model(1).average(vector(0), 1), ofMinutes(1));
        byte[] reply =
                sim.await(sim.cluster(0).request("n1", "hearsay.models.progress", new byte[] {'m'}), ofMinutes(1));
        assertEquals("0000000000000002" + "0000000000000010", HexFormat.of().formatHex(reply));
    }

    @Test
    void aTrainerThatWithdrawsBeginsAtZero() {
        killOneAfter(21);
        restartAfter(2);
        sim.await(model(3).start(vector(0), WAIT, 4), ofMinutes(1));
        sim.await(model(3).withdraw(), ofMinutes(1));
        assertEquals(
                0, sim.await(model(3).start(vector(0), WAIT, 4), ofMinutes(1)).calls());
    }
}
