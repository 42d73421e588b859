package dev.hearsay.node.partition;

import static dev.hearsay.node.partition.Shards.LONG;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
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
import java.util.stream.IntStream;

class AmongHoldersTest {
    private static final RequestType<String, String> ECHO = RequestType.of("echo", Codec.TEXT, Codec.TEXT);

    private static Partitions start(Shards shards, int node) {
        return shards.start(node, settings -> settings.amongHolders().onRequest(ECHO, request -> request.payload()));
    }

    private static Partitions.Builder named(Cluster member, String name) {
        return member.partitions().name(name).count(Shards.COUNT).amongHolders();
    }

    @Seeded(5)
    void requestsSucceedThroughoutTheRolloutAndRollbackOfNewPartitions(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(5).seed(seed).together());
        SimulatedClusters clusters = shards.clusters;
        Partitions sender = named(clusters.cluster(4), "default").build();
        for (int node = 0; node < 4; node++) {
            CompletableFuture<Void> loaded = start(shards, node).loaded();
            sendForASecond(clusters, sender);
            clusters.await(loaded, ofSeconds(5));
            shards.assertSettlesWithoutFaults(ofSeconds(5));
        }
        for (int node = 0; node < 3; node++) {
            var _ = clusters.terminate(node);
            shards.maps.remove(node);
            sendForASecond(clusters, sender);
            shards.assertSettlesWithoutFaults(ofSeconds(30));
        }
        assertEquals(List.of("n3"), sender.map().members());
        assertEquals(List.of(), shards.maps.get(3).warnings());
    }

    private static void sendForASecond(SimulatedClusters clusters, Partitions sender) {
        List<CompletableFuture<String>> replies = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            replies.add(sender.request("key-" + i, ECHO, "hello"));
            clusters.run(ofSeconds(1).dividedBy(100));
        }
        replies.forEach(reply -> assertEquals("hello", clusters.await(reply, ofSeconds(5))));
    }

    @Seeded(10)
    void membersThatBuildAtOnceNeverHoldTheSamePartition(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(4).seed(seed).together());
        shards.clusters.run(ofSeconds(5));
        IntStream.range(0, 3).forEach(node -> start(shards, node));

        shards.assertSettlesWithoutFaults(ofSeconds(10));
    }

    @Seeded
    void loadedWaitsForTheMembersOwnShare(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed).together());

        shards.clusters.await(start(shards, 0).loaded(), ofSeconds(5));

        assertEquals(Shards.COUNT, shards.held.get(0).size());
    }

    @Seeded
    void changesOfTagsMoveNoPartition(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed)).begin(2, Partitions.Builder::amongHolders);
        Cluster member = shards.clusters.cluster(1);

        shards.clusters.await(member.tags(Map.of("color", "red", Partitions.HOLDS_TAG, "other")), LONG);
        shards.clusters.await(member.removeTag(Partitions.HOLDS_TAG), LONG);

        assertEquals(
                Map.of("color", "red", Partitions.HOLDS_TAG, "default"),
                member.self().tags());
    }

    @Seeded
    void closedPartitionsAreHandedOverAndCanBeBuiltAgain(long seed) {
        Shards shards = new Shards(SimulatedClusters.of(2).seed(seed)).begin(2, Partitions.Builder::amongHolders);

        shards.maps.remove(1).close();
        shards.assertSettlesWithoutFaults(ofSeconds(5));
        start(shards, 1);
        shards.assertSettlesWithoutFaults(ofSeconds(5));
    }

    @Seeded
    void eachNameSelectsOnlyItsOwnHolders(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(2).seed(seed).together().start();
        List<List<String>> names = List.of(List.of("a", "b", "axb", "ä *"), List.of("a,b", "a.b", "ab", "ä +"));
        List<List<Partitions>> maps = IntStream.range(0, 2)
                .mapToObj(node -> names.get(node).stream()
                        .map(name -> named(clusters.cluster(node), name)
                                .onAcquireWithoutData(partition -> {})
                                .build())
                        .toList())
                .toList();

        clusters.run(ofSeconds(5));

        maps.get(0).forEach(map -> assertEquals(List.of("n0"), map.map().members()));
        maps.get(1).forEach(map -> assertEquals(List.of("n1"), map.map().members()));
    }

    @Seeded
    void buildFailsIfTheTagsHaveNoRoom(long seed) {
        Cluster member = SimulatedClusters.of(1)
                .seed(seed)
                .tags(node -> Map.of("notes", "x".repeat(399)))
                .start()
                .cluster(0);
        named(member, "a".repeat(30)).onAcquireWithoutData(partition -> {}).build();

        Partitions.Builder second = named(member, "b".repeat(40)).onAcquireWithoutData(partition -> {});

        String message =
                assertThrows(IllegalStateException.class, second::build).getMessage();
        assertTrue(message.contains("no room for the name 'bbb"), message);
    }

    @Seeded
    void callbacksWithoutDataFollowAMoveAndRaiseNoCondition(long seed) {
        SimulatedClusters clusters =
                SimulatedClusters.of(2).seed(seed).together().start();
        List<Set<Integer>> held = List.of(new TreeSet<>(), new TreeSet<>());
        for (int node = 0; node < 2; node++) {
            Partitions rooms = named(clusters.cluster(node), "rooms")
                    .onAcquireWithoutData(held.get(node)::add)
                    .onReleaseWithoutData(held.get(node)::remove)
                    .build();
            clusters.await(rooms.loaded(), LONG);
            assertEquals(rooms.mine(), List.copyOf(held.get(node)));
        }

        assertEquals(Shards.COUNT, held.get(0).size() + held.get(1).size());
        assertEquals(List.of(), clusters.cluster(0).conditions().current());
    }
}
