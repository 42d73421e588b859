package dev.hearsay.node.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.HandlerFailedException;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.RefusedException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RefusalTest implements OneSeed {
    private static final RequestType<String, String> BID = RequestType.of("bid", Codec.TEXT, Codec.TEXT);

    private final SimulatedClusters clusters =
            SimulatedClusters.of(2).seed(seed()).together().start();
    private final Cluster caller = clusters.cluster(0);
    private final Cluster handler = clusters.cluster(1);

    /** Fails if a callback's exception was logged. */
    @AfterEach
    void close() {
        clusters.close();
    }

    @Test
    void callerGetsCodeAndReasonAndNothingCountsAsFailed() {
        handler.onRequest(BID, request -> refuse(request.payload()));

        for (String reason : List.of("", " at least 120 €: not 7 ")) {
            RefusedException refused = refusalOf(caller.request("n1", BID, reason));
            assertEquals(List.of("n1", "too_low", reason), List.of(refused.member(), refused.code(), refused.reason()));
        }
        assertEquals(List.of("2", "0"), counts(caller, "out"));
        assertEquals(List.of("2", "0"), counts(handler, "in"));
    }

    @Test
    void asynchronousHandlerRefusesThroughItsFuture() {
        handler.onRequestAsync(
                BID, request -> CompletableFuture.completedFuture("later").thenApply(RefusalTest::refuse));

        assertEquals("later", refusalOf(caller.request("n1", BID, "")).reason());
    }

    @Test
    void holderOfAKeyRefusesAndGoesOnServing() {
        Partitions lots = caller.partitions()
                .amongAll()
                .count(8)
                .onRequest(BID, request -> refuse(request.key()))
                .build();
        handler.partitions()
                .amongAll()
                .count(8)
                .onRequest(BID, request -> refuse(request.key()))
                .build();

        for (int lot = 0; lot < 20; lot++) {
            RefusedException refused = refusalOf(lots.request("lot-" + lot, BID, ""));
            assertEquals("lot-" + lot, refused.reason());
            assertEquals(lots.owner("lot-" + lot), refused.member());
        }
        assertEquals(List.of("20", "0"), counts(caller, "out"));
    }

    @Test
    void refusedMessageIsCountedButNotLogged() {
        handler.onRequest(BID, request -> refuse(""));

        clusters.await(caller.send("n1", BID, ""), Duration.ofSeconds(1));

        assertEquals(List.of("1", "0"), counts(handler, "in"));
    }

    @Test
    void refusalOfAnotherRequestFailsTheHandlerThatLetsItEscape() {
        caller.onRequest(BID, request -> refuse("inner"));
        handler.onRequestAsync(BID, request -> handler.request("n0", BID, ""));

        Throwable failure = failureOf(caller.request("n1", BID, ""));

        assertEquals(HandlerFailedException.class, failure.getClass());
        assertTrue(failure.toString().contains("too_low: inner"), failure::toString);
    }

    @Test
    void longReasonIsCutBetweenCharacters() {
        handler.onRequest(BID, request -> refuse(request.payload()));

        assertEquals(
                "€".repeat(1000),
                refusalOf(caller.request("n1", BID, "€".repeat(5000))).reason());
        assertEquals(
                "x".repeat(999),
                refusalOf(caller.request("n1", BID, "x".repeat(999) + "😀")).reason());
    }

    @Test
    void codeOutsideItsRuleThrows() {
        for (String code : List.of("", "too low", "zu_früh", "x".repeat(65))) {
            assertThrows(IllegalArgumentException.class, () -> new Refusal(code, "").code());
        }
        assertEquals(64, new Refusal("x".repeat(64), "").code().length());
    }

    private static String refuse(String reason) {
        throw new Refusal("too_low", reason);
    }

    private RefusedException refusalOf(CompletableFuture<?> request) {
        return assertInstanceOf(RefusedException.class, failureOf(request));
    }

    private Throwable failureOf(CompletableFuture<?> request) {
        return clusters.await(request.handle((reply, thrown) -> thrown), Duration.ofSeconds(10));
    }

    /** Returns the numbers of refused and of failed requests. */
    private static List<String> counts(Cluster member, String direction) {
        return List.of(
                member.stats().get("hearsay.requests_" + direction + "_refused"),
                member.stats().get("hearsay.requests_" + direction + "_failed"));
    }
}
