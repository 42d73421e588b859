package dev.hearsay.node.request;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.HandlerFailedException;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.QuorumException;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** One request to several members. */
class QuorumCallTest {
    private static final RequestType<String, String> PUT = RequestType.of("put", Codec.TEXT, Codec.TEXT);
    private static final List<String> THREE = List.of("n1", "n2", "n3");

    private static Set<String> store(SimulatedClusters clusters, int... members) {
        Set<String> stored = new TreeSet<>();
        for (int member : members) {
            clusters.cluster(member).onRequest(PUT, request -> {
                stored.add(clusters.name(member));
                return request.payload() + " at " + clusters.name(member);
            });
        }
        return stored;
    }

    private static QuorumException failureOf(SimulatedClusters clusters, CompletableFuture<?> call) {
        clusters.await(call::isDone, ofSeconds(1));
        return assertInstanceOf(
                QuorumException.class,
                assertThrows(CompletionException.class, call::join).getCause());
    }

    @Seeded(3)
    void firstRepliesCompleteTheCallAndASlowMemberStillGetsIt(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(4).seed(seed).together().start();
        Set<String> stored = store(clusters, 1, 2, 3);
        clusters.pause(2);

        var replies = clusters.await(clusters.cluster(0).request(THREE, 2, PUT, "v"), ofSeconds(1));
        clusters.resume(2).run(ofSeconds(1));

        assertEquals(Map.of("n1", "v at n1", "n3", "v at n3"), replies);
        assertEquals(Set.copyOf(THREE), stored);
    }

    @Seeded
    void callFailsWithEachReasonOnceTooFewAreLeft(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(4).seed(seed).together().start();
        clusters.cluster(1).onRequest(PUT, request -> {
            throw new IllegalStateException("disk full");
        });
        clusters.pause(3);

        QuorumException failure = failureOf(clusters, clusters.cluster(0).request(THREE, 2, PUT, "v"));

        assertInstanceOf(HandlerFailedException.class, failure.failures().get("n1"));
        assertInstanceOf(NoHandlerException.class, failure.failures().get("n2"));
        assertTrue(failure.getMessage().contains("disk full"), failure.getMessage());
        assertTrue(failure.mayHaveTakenEffect());
    }

    @Seeded
    void memberCountsOnceAndTooFewAreNotAsked(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(2).seed(seed).together().start();
        Set<String> stored = store(clusters, 1);

        QuorumException failure = failureOf(clusters, clusters.cluster(0).request(List.of("n1", "n1"), 2, PUT, "v"));
        clusters.run(ofSeconds(1));

        assertEquals(Set.of(), stored);
        assertFalse(failure.mayHaveTakenEffect());
        assertTrue(failure.retryMayHelp());
        assertThrows(IllegalArgumentException.class, () -> clusters.cluster(0).request(THREE, 0, PUT, "v"));
    }

    @Seeded
    void cancellingTellsEveryHandler(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(4).seed(seed).together().start();
        List<Request<String>> open = new ArrayList<>();
        clusters.clusters()
                .forEach(each -> each.onRequestAsync(PUT, request -> {
                    open.add(request);
                    return new CompletableFuture<>();
                }));
        var call = clusters.cluster(0).request(THREE, 2, PUT, "v");
        clusters.await(() -> open.size() == 3, ofSeconds(1));

        call.cancel(false);

        clusters.await(() -> open.stream().allMatch(Request::isCancelled), ofSeconds(1));
    }

    @Seeded
    void requestToAKeyReachesItsReplicasOnly(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(5).seed(seed).together().start();
        Set<String> stored = store(clusters, 0, 1, 2, 3, 4);
        Partitions ring =
                clusters.cluster(0).partitions().replicas(3).noLoadLimit().build();

        var replies = clusters.await(ring.requestReplicas("cart", 2, PUT, "v"), ofSeconds(1));
        clusters.run(ofSeconds(1));

        assertEquals(2, replies.size());
        assertEquals(Set.copyOf(ring.owners("cart")), stored);
    }
}
