package dev.hearsay.node.partition;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The obvious program with partitions is safe, or is told what to add. */
class PartitionDefaultsTest implements OneSeed {
    private static final RequestType<String, String> ADD = RequestType.of("add", Codec.TEXT, Codec.TEXT);

    private final SimulatedClusters clusters =
            SimulatedClusters.of(3).seed(seed()).seeds(0, 1, 2).start().run(ofSeconds(10));

    @AfterEach
    void close() {
        clusters.close();
    }

    @Test
    void buildNamesEachMissingChoice() {
        Partitions.Builder builder =
                clusters.cluster(0).partitions().replicas(3).onRelease(partition -> new byte[1]);
        assertDemands(builder, "amongHolders()", "amongAll()", "onConflictKeepOlder()", "noLoadLimit()", "load(1.25)");
        assertDemands(builder.amongAll(), "onConflict(", "noLoadLimit()");
        assertDemands(builder.onConflictKeepOlder(), "noLoadLimit()");
        assertEquals(3, builder.noLoadLimit().build().owners("key").size());
    }

    private static void assertDemands(Partitions.Builder builder, String... calls) {
        String message =
                assertThrows(IllegalStateException.class, builder::build).getMessage();
        for (String call : calls) {
            assertTrue(message.contains(call), message);
        }
    }

    /** Like the manual's carts. The copies may share a past, so each item has a name. */
    @Test
    void aMergeKeepsEveryAcknowledgedItemOfASplit() {
        Codec<Set<String>> items = Codec.of(
                set -> Codec.TEXT.encode(String.join(",", set)),
                bytes -> new TreeSet<>(List.of(Codec.TEXT.decode(bytes).split(","))));
        List<Map<Integer, Set<String>>> held = new ArrayList<>();
        List<Partitions> carts = new ArrayList<>();
        for (Cluster member : clusters.clusters()) {
            Map<Integer, Set<String>> mine = new HashMap<>();
            held.add(mine);
            carts.add(member.partitions()
                    .amongHolders()
                    .count(64)
                    .onAcquire(items, (partition, received) -> mine.put(partition, received.orElseGet(TreeSet::new)))
                    .onRelease(items, mine::remove)
                    .onConflict(items, (older, newer) -> {
                        older.addAll(newer);
                        return older;
                    })
                    .onRequest(
                            ADD, request -> "" + mine.get(request.partition()).add(request.payload()))
                    .build());
        }
        clusters.run(ofSeconds(10))
                .after(ofSeconds(10), () -> clusters.isolate(2))
                .after(ofSeconds(50), clusters::heal);
        Set<String> lost = new TreeSet<>();
        for (int i = 0; i < 1500; i++) {
            String item = "item-" + i;
            var _ = carts.get(i % 3).request("cart-" + i % 100, ADD, item).thenRun(() -> lost.add(item));
            clusters.run(ofMillis(50));
        }
        clusters.run(ofMinutes(1));
        assertTrue(lost.size() > 1200, lost.size() + " acknowledged");
        assertTrue(clusters.clusters().stream()
                .anyMatch(member -> !"0".equals(member.stats().get("hearsay.partition_states_merged"))));
        held.forEach(mine -> mine.values().forEach(lost::removeAll));
        assertEquals(Set.of(), lost);
    }

    @ParameterizedTest
    @ValueSource(ints = {16_000_000, 16_000_001})
    void aStateAtTheLargestReplyMoves(int size) {
        assertMoves(size);
    }

    @Test
    void aStateAboveTheLargestReplyMoves() {
        assertMoves(20 << 20);
    }

    private void assertMoves(int size) {
        byte[] state = new byte[size];
        new Random(1).nextBytes(state);
        List<byte[]> received = new ArrayList<>();
        single(0).onRelease(partition -> state).build();
        clusters.run(ofSeconds(5));
        single(1)
                .onAcquire((partition, bytes) -> received.add(bytes))
                .onRelease(partition -> state)
                .build();
        assertFalse(clusters.await(clusters.cluster(0).shutdown(), ofMinutes(1)).lostData());
        assertArrayEquals(state, received.get(0));
    }

    private Partitions.Builder single(int member) {
        return clusters.cluster(member).partitions().amongHolders().count(1).onConflictKeepOlder();
    }

    @Test
    void aMemberThatHasNotJoinedTakesNoKeyForItsOwn() {
        Cluster member = clusters.crash(2).isolate(2).restart(2);
        Partitions ring = member.partitions().build();
        clusters.run(ofSeconds(5));
        assertThrows(IllegalStateException.class, () -> ring.isMine("key"));
        assertThrows(IllegalStateException.class, () -> ring.owner("key"));
        assertThrows(IllegalStateException.class, ring::mine);

        CompletableFuture<List<String>> atOnce =
                member.ready().thenApply(ready -> ring.map().members());
        assertEquals(List.of("n0", "n1", "n2"), clusters.heal().await(atOnce, ofMinutes(1)));
    }

    @Test
    void aSecondFilterForATagIsRefused() {
        Partitions.Builder builder = clusters.cluster(0).partitions().among("role", "a");
        assertThrows(IllegalArgumentException.class, () -> builder.among("role", "b"));
    }

    @Test
    void withMembersKeepsTheSelectionByService() {
        clusters.cluster(1).services().register(Service.of("ingest", 0)).join();
        Partitions ring =
                clusters.cluster(0).partitions().amongService("ingest").build();
        clusters.run(ofSeconds(5));
        assertEquals(
                List.of("n1"),
                ring.map().withMembers(clusters.cluster(0).members()).members());
    }

    @Test
    void aNullReplyArrivesFromAMemberAKeyAndAnEntity() {
        Codec<Integer> number = Codec.of(
                value -> Codec.TEXT.encode(value.toString()), bytes -> Integer.valueOf(Codec.TEXT.decode(bytes)));
        RequestType<String, Integer> find = RequestType.of("find", Codec.TEXT, number);
        Cluster member = clusters.cluster(1);
        member.onRequest(find, request -> null);
        Partitions keys = single(1).onRequest(find, request -> null).build();
        var entities = member.entities("row", key -> key)
                .onRequest(find, (row, text) -> null)
                .build();
        for (CompletableFuture<Integer> reply : List.of(
                clusters.cluster(0).request("n1", find, ""),
                keys.request("k", find, ""),
                entities.request("k", find, ""))) {
            assertNull(clusters.await(reply, ofSeconds(10)));
        }
    }
}
