package dev.hearsay.node;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.seeds.OneSeed;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each capability takes its own copy of what a codec returns, so a codec may write every value into the same array. */
class ReusedArrayTest implements OneSeed {
    private static final List<Integer> VALUES = List.of(1, 2, 3);

    private final ByteBuffer buffer = ByteBuffer.allocate(Integer.BYTES);
    private final Codec<Integer> codec = Codec.of(
            value -> buffer.putInt(0, value).array(),
            bytes -> ByteBuffer.wrap(bytes).getInt());
    private final RequestType<Integer, Integer> echo = RequestType.of("echo", codec, codec);
    private final SimulatedClusters clusters =
            SimulatedClusters.of(2).seed(seed()).voters(1).together().start().run(ofSeconds(20));
    private final Cluster one = clusters.cluster(0);
    private final Cluster other = clusters.cluster(1);

    @AfterEach
    void close() {
        clusters.close();
    }

    /** Makes a call for each value before the member runs again. */
    private <T> List<T> callAll(IntFunction<CompletableFuture<T>> call) {
        List<CompletableFuture<T>> calls = VALUES.stream().map(call::apply).toList();
        buffer.putInt(0, -1);
        clusters.await(CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new)), ofSeconds(30));
        clusters.run(ofSeconds(1));
        return calls.stream().map(CompletableFuture::join).toList();
    }

    @Test
    void map() {
        clusters.await(one.state().map("m", codec).putAll(Map.of("1", 1, "2", 2, "3", 3)), ofSeconds(5));
        callAll(value -> one.state().map("n", codec).put("" + value, value));
        for (int value : VALUES) {
            assertEquals(value, other.state().map("m", codec).get("" + value));
            assertEquals(value, other.state().map("n", codec).get("" + value));
        }
    }

    @Test
    void set() {
        callAll(one.state().set("s", codec)::add);
        assertEquals(
                VALUES,
                VALUES.stream().filter(other.state().set("s", codec)::contains).toList());
    }

    @Test
    void topicAndEvent() {
        List<Integer> heard = new ArrayList<>();
        other.topic("t", codec).subscribe(message -> heard.add(message.payload()));
        other.onUserEvent("e", codec, heard::add);
        clusters.run(ofSeconds(2));
        callAll(one.topic("t", codec)::publish);
        callAll(value -> one.event("e", codec, value));
        assertEquals(List.of(1, 1, 2, 2, 3, 3), heard.stream().sorted().toList());
    }

    @Test
    void requestAndReply() {
        other.onRequest(echo, request -> request.payload());
        assertEquals(VALUES, callAll(value -> one.request(clusters.name(1), echo, value)));
    }

    @Test
    void requestToTheHolderOfALease() {
        other.onRequest(echo, request -> request.payload());
        clusters.await(other.leases().hold("l"), ofSeconds(90));
        assertEquals(VALUES, callAll(value -> one.leases().requestHolder("l", echo, value)));
    }

    @Test
    void requestToAnEntity() {
        var entities = other.entities("e", key -> key)
                .onRequest(echo, (_, value) -> value)
                .build();
        clusters.run(ofSeconds(5));
        assertEquals(VALUES, callAll(value -> entities.request("key" + value, echo, value)));
    }

    @Test
    void partitionsRequestsAndStates() {
        Map<Integer, Integer> received = new TreeMap<>();
        List<Partitions> both = new ArrayList<>();
        for (Cluster member : List.of(one, other)) {
            both.add(member.partitions()
                    .amongHolders()
                    .onConflictKeepOlder()
                    .onAcquire(codec, (partition, state) -> state.ifPresent(value -> received.put(partition, value)))
                    .onRelease(codec, partition -> partition)
                    .onRequest(echo, request -> request.payload())
                    .build());
            clusters.run(ofSeconds(20));
        }
        assertEquals(VALUES, callAll(value -> both.getFirst().request("key" + value, echo, value)));
        assertEquals(List.copyOf(received.keySet()), List.copyOf(received.values()));
        assertFalse(received.isEmpty());
    }
}
