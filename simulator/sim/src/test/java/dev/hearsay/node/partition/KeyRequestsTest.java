package dev.hearsay.node.partition;

import static dev.hearsay.node.partition.Shards.LONG;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.Seeds;
import dev.hearsay.api.message.HandlerFailedException;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.RequestTimeoutException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

class KeyRequestsTest {
    private static final RequestType<String, String> WHO = RequestType.of("who", Codec.TEXT, Codec.TEXT);

    private final List<String> handled = new ArrayList<>();

    @Seeded(5)
    void requestsRunOnceAtTheHolderWhileMembersJoinAndLeave(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(4).seed(seed));
        SimulatedClusters clusters = shards.clusters;
        List<CompletableFuture<String>> replies = new ArrayList<>();
        for (int i = 0; i < 1200; i++) {
            if (i % 200 == 0 && i < 800) {
                clusters.cluster(i / 200).seeds(Seeds.of("n0"));
                start(shards, i / 200);
            } else if (i % 200 == 0) {
                int leaver = i / 200 - 3;
                var _ = clusters.cluster(leaver).leave().thenRun(clusters.cluster(leaver)::close);
            }
            replies.add(shards.maps.get(0).request("key-" + i, WHO, "payload " + i));
            clusters.run(ofMillis(1));
        }
        for (int i = 0; i < replies.size(); i++) {
            assertEquals("key-" + i + " from n0", clusters.await(replies.get(i), LONG));
        }
        assertEquals(replies.size(), handled.size());
    }

    @Seeded(3)
    void requestsReachTheHolderWhenTheOwnerLeavesBeforeItsFirstAcquisition(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed));
        SimulatedClusters clusters = shards.clusters;
        start(shards, 0);
        clusters.run(ofSeconds(1)).cluster(1).seeds(Seeds.of("n0"));
        start(shards, 1);
        clusters.await(clusters.cluster(1).ready(), LONG);
        clusters.await(() -> shards.maps.get(0).map().members().contains("n1"), LONG);
        String key = keyOf(shards, "n1");
        assertTrue(shards.held.get(1).isEmpty());

        CompletableFuture<String> reply = shards.maps.get(1).request(key, WHO, "");
        CompletableFuture<Void> left = clusters.cluster(1).leave();

        assertEquals(key + " from n1", clusters.await(reply, ofSeconds(1)));
        clusters.await(left, ofSeconds(3));
    }

    @Seeded(3)
    void aRequestWaitsForTheSuccessorOfAKilledHolder(long seed) {
        Shards shards = together(SimulatedClusters.of(3).seed(seed), 3);
        String key = keyOf(shards, "n2");
        shards.clusters.crash(2).run(ofMillis(5));
        assertEquals(key + " from n0", shards.clusters.await(shards.maps.get(0).request(key, WHO, ""), ofSeconds(2)));
    }

    @Seeded
    void aMemberWithoutAHandoffCanSendRequests(long seed) {
        Shards shards = new Shards(
                SimulatedClusters.of(3).seed(seed).together().tags(node -> Map.of("role", node < 2 ? "work" : "ask")));
        for (int node = 0; node < 2; node++) {
            shards.start(
                    node, settings -> settings.among("role", "work").onRequest("echo", request -> request.payload()));
        }
        Partitions client = shards.clusters
                .cluster(2)
                .partitions()
                .among("role", "work")
                .count(Shards.COUNT)
                .build();
        assertEquals(3, shards.clusters.await(client.request("key", "echo", new byte[3]), LONG).length);
    }

    @Seeded
    void aReleaseWaitsForAHandlerThatRepliesLater(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed).together());
        CompletableFuture<String> later = new CompletableFuture<>();
        shards.start(0);
        shards.start(1, settings -> settings.onRequestAsync(WHO, request -> later));
        shards.awaitSettled(LONG);
        String key = keyOf(shards, "n1");
        CompletableFuture<String> reply = shards.maps.get(0).request(key, WHO, "");
        CompletableFuture<Void> left =
                shards.clusters.run(ofSeconds(1)).cluster(1).leave();
        shards.clusters.run(ofSeconds(3));
        assertEquals(List.of(shards.maps.get(0).partition(key)), List.copyOf(shards.held.get(1)));
        later.complete("done");
        assertEquals("done", shards.clusters.await(reply, LONG));
        shards.clusters.await(left, ofSeconds(3));
    }

    @Seeded
    void failuresSayWhatIsWrong(long seed) {
        Shards shards = together(
                SimulatedClusters.of(2).seed(seed).messages(MessageConfig.DEFAULTS.withMaxRequestsInFlight(8)), 1);
        Partitions partitions = shards.maps.get(0);
        String own = keyOf(shards, "n0");
        String idle = keyOf(shards, "n1");
        assertFails(
                shards, partitions.request(own, "nobody", new byte[0]), NoHandlerException.class, "Builder.onRequest");
        assertFails(shards, partitions.request(own, WHO, "throw"), HandlerFailedException.class, "on purpose");
        assertThrows(IllegalArgumentException.class, () -> partitions.request("k".repeat(65_536), WHO, ""));

        List<CompletableFuture<String>> waiting = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            waiting.add(partitions.request(idle, WHO, ""));
            shards.clusters.run(ofMillis(13));
        }
        assertFails(shards, partitions.request(idle, WHO, ""), OverloadedException.class, "waiting requests");
        waiting.get(1).cancel(false);
        CompletableFuture<String> admitted = partitions.request(idle, WHO, "");
        shards.clusters.run(ofSeconds(9));
        assertFalse(admitted.isDone() || waiting.get(0).isDone());
        assertFails(shards, admitted, RequestTimeoutException.class, "'n1' runs no handoff 'default'");
        assertFalse(timeoutOf(shards, admitted).mayHaveTakenEffect());

        partitions.close();
        assertFails(shards, partitions.request(own, WHO, ""), IllegalStateException.class, "closed");
    }

    @Seeded
    void aTimeoutMayHaveTakenEffectOnlyIfAnOwnerMayHaveTheRequest(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed).together());
        SimulatedClusters clusters = shards.clusters;
        Partitions partitions = clusters.cluster(0).partitions().amongHolders().build();
        var entities = clusters.cluster(0).entities("product");
        clusters.run(ofSeconds(5));

        assertFalse(timeoutOf(shards, partitions.request("k", WHO, "")).mayHaveTakenEffect());
        assertFalse(timeoutOf(shards, entities.request("k", WHO, "")).mayHaveTakenEffect());
        assertFalse(timeoutOf(shards, entities.drop("k")).mayHaveTakenEffect());

        clusters.cluster(1)
                .partitions()
                .amongHolders()
                .onRequestAsync(WHO, request -> new CompletableFuture<>())
                .build();
        clusters.run(ofSeconds(5));
        assertTrue(timeoutOf(shards, partitions.request("k", WHO, "")).mayHaveTakenEffect());
    }

    private static RequestTimeoutException timeoutOf(Shards shards, CompletableFuture<?> request) {
        Throwable failure = shards.clusters.await(request.handle((reply, thrown) -> thrown), LONG);
        return assertInstanceOf(RequestTimeoutException.class, Promises.cause(failure));
    }

    private static void assertFails(Shards shards, CompletableFuture<?> request, Class<?> type, String text) {
        Throwable failure = shards.clusters.await(request.handle((reply, thrown) -> thrown), ofSeconds(2));
        assertInstanceOf(type, failure);
        assertTrue(failure.toString().contains(text), failure::toString);
    }

    private Shards together(SimulatedClustersBuilder builder, int nodes) {
        Shards shards = new Shards(builder.together());
        IntStream.range(0, nodes).forEach(node -> start(shards, node));
        shards.clusters.run(ofSeconds(5));
        return shards;
    }

    private void start(Shards shards, int node) {
        shards.start(
                node,
                settings -> settings.onRequest(WHO, request -> {
                    assertFalse(request.payload().equals("throw"), "thrown on purpose");
                    assertTrue(shards.held.get(node).contains(request.partition()));
                    handled.add(request.payload());
                    return request.key() + " from " + request.from();
                }));
    }

    private static String keyOf(Shards shards, String owner) {
        return IntStream.range(0, 1000)
                .mapToObj(i -> "key-" + i)
                .filter(key -> shards.maps.get(0).owner(key).equals(owner))
                .findFirst()
                .orElseThrow();
    }
}
