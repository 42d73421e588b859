package dev.hearsay.learning;

import static dev.hearsay.learning.Samples.vector;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.learning.HeldVersions.Version;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Fails each call that returns a future, and compares the two answers of {@link HearsayFailure} with what follows. */
class FailuresTest {
    private static final Tensors OWN = vector(1);

    private final SimulatedClusters sim = SimulatedClusters.of(3).together().start();
    private final SharedModel caller = model(0);
    private final SharedModel witness = model(1);

    @Test
    void startWithTooFewSucceedsWhenAnotherHasCome() {
        assertEquals("effect, retry", verdict(() -> caller.start(OWN, ofSeconds(5), 2)));
        await(witness.start(OWN, ofSeconds(5), 1));
        await(caller.start(OWN, ofSeconds(5), 2));
    }

    @Test
    void finishWithTooFewHasOfferedItsModelAndSucceedsLater() {
        assertEquals("effect, retry", verdict(() -> caller.finish(OWN, 1, ofSeconds(5), 2)));
        assertEquals(OWN, await(witness.fetch("n0")));
        var _ = witness.finish(OWN, 1, ofMinutes(1), 2);
        await(caller.finish(OWN, 1, ofMinutes(1), 2));
    }

    @Test
    void finishThatCannotGetTheFinalModelHasOfferedItsOwn() {
        await(caller.average(vector(5), 1));
        // n2 claims to have finished, but answers no request.
        Version claimed = new Version(1, 1, 1, Stage.FINISHED, OWN, new Layout(OWN.header), false);
        await(Facts.announce(sim.cluster(2).state(), "m", claimed, 1));

        assertEquals("effect, retry", verdict(() -> caller.finish(OWN, 1, ofSeconds(1), 1)));
        assertEquals(OWN, await(witness.fetch("n0")));
    }

    @Test
    void startWhoseDownloadsAreRefusedFailsAsOverloaded() {
        await(witness.average(OWN, 1));
        RequestType<byte[], byte[]> poll = RequestType.of("poll").withTimeout(ofMinutes(9));
        sim.cluster(1).onRequestAsync(poll, request -> new CompletableFuture<>());
        for (int i = 0; i < MessageConfig.DEFAULTS.maxRequestsInFlight(); i++) {
            var _ = sim.cluster(0).request("n1", poll, new byte[0]);
        }
        var start = caller.start(OWN, ofSeconds(5), 1);

        assertEquals("effect, retry", verdict(() -> start));
        assertInstanceOf(
                OverloadedException.class,
                assertThrows(CompletionException.class, start::join).getCause());
    }

    @Test
    void fetchSucceedsWhenTheMemberHasPosted() {
        assertEquals("no effect, retry", verdict(() -> caller.fetch("n1")));
        await(witness.average(OWN, 1));
        assertEquals(OWN, await(caller.fetch("n1")));
    }

    @Test
    void finishedRunRefusesANewcomerForGood() {
        await(witness.finish(OWN, 1, ofSeconds(1), 1));
        for (int attempt = 0; attempt < 2; attempt++) {
            assertEquals("no effect, no retry", verdict(() -> caller.start(OWN, ofSeconds(5), 1)));
            assertEquals("no effect, no retry", verdict(() -> caller.average(OWN, 1)));
            assertEquals("no effect, no retry", verdict(() -> caller.merge(OWN, 1, WirePrecision.EXACT)));
        }
        assertEquals(List.of("n1"), witness.offers().stream().map(Offer::member).toList());
    }

    @Test
    void callsThatACloseCutsShortHaveOfferedTheirModels() {
        SharedModel other = Models.of(sim.cluster(0)).model("other");
        var finishing = caller.finish(OWN, 1, ofMinutes(9), 2);
        var starting = other.start(OWN, ofMinutes(9), 2);
        sim.run(ofSeconds(2));
        assertEquals(OWN, await(witness.fetch("n0")));
        sim.cluster(0).close();
        assertEquals("effect, no retry", verdict(() -> finishing));
        assertEquals("effect, no retry", verdict(() -> starting));
    }

    @Test
    void closedMemberFailsItsCallsForGood() {
        await(witness.average(OWN, 1));
        sim.cluster(0).close();
        await(sim.cluster(0).closed());
        assertEquals("no effect, no retry", verdict(() -> caller.fetch("n1")));
        assertEquals("no effect, no retry", verdict(() -> caller.score("n1", "accuracy", 1)));
        assertEquals("no effect, no retry", verdict(caller::withdraw));
        assertEquals("no effect, no retry", verdict(() -> caller.start(OWN, ofSeconds(5), 1)));
        assertEquals("no effect, no retry", verdict(() -> caller.finish(OWN, 1, ofSeconds(5), 1)));
        assertEquals(List.of(), witness.scores());
        assertEquals(List.of("n1"), witness.offers().stream().map(Offer::member).toList());
    }

    private SharedModel model(int node) {
        return Models.of(sim.cluster(node)).model("m");
    }

    private <T> T await(CompletableFuture<T> future) {
        T result = sim.await(future, ofMinutes(5));
        sim.run(ofSeconds(2));
        return result;
    }

    private String verdict(Supplier<CompletableFuture<?>> call) {
        RuntimeException thrown = assertThrows(RuntimeException.class, () -> await(call.get()));
        HearsayFailure failure = HearsayFailure.of(thrown).orElseThrow(() -> thrown);
        sim.run(ofSeconds(2));
        return (failure.mayHaveTakenEffect() ? "effect" : "no effect")
                + (failure.retryMayHelp() ? ", retry" : ", no retry");
    }
}
