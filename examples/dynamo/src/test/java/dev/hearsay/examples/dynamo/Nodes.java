package dev.hearsay.examples.dynamo;

import dev.hearsay.api.partition.Partitions;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Five nodes in virtual time. They repair only when a test says so. */
final class Nodes {
    static final int COUNT = 5;

    final SimulatedClusters net;
    final Replica[] replicas = new Replica[COUNT];
    final Coordinator[] stores = new Coordinator[COUNT];
    final Random random;

    Nodes(long seed) {
        random = new Random(seed);
        net = SimulatedClusters.of(COUNT)
                .seed(seed)
                .tags(node -> Map.of("role", "dynamo"))
                .together()
                .start();
        IntStream.range(0, COUNT).forEach(this::start);
    }

    private void start(int node) {
        Partitions ring = Dynamo.ring(net.cluster(node));
        replicas[node] = new Replica(net.cluster(node), ring);
        replicas[node].serve(random);
        stores[node] = new Coordinator(net.cluster(node), ring, Dynamo.R, Dynamo.W);
    }

    void restartEmpty(int node) {
        net.crash(node).restart(node);
        start(node);
        await(net.cluster(node).join(net.address((node + 1) % COUNT)));
        heal();
    }

    void heal() {
        net.heal().loss(0).awaitAgreement(Duration.ofMinutes(10));
        // TCP is still backing off.
        net.run(Duration.ofMinutes(1));
    }

    void repair() {
        List.of(replicas).forEach(Replica::repair);
        net.run(Duration.ofSeconds(5));
    }

    Versions get(int node, String key) {
        return await(stores[node].get(key));
    }

    Versions put(int node, String key, Versions read, String... values) {
        return await(stores[node].put(key, read.clock(), List.of(values)));
    }

    /** Also waits for the answers beyond the quorum. */
    <T> T await(CompletableFuture<T> future) {
        net.await(future::isDone, Duration.ofMinutes(1));
        net.run(Duration.ofMillis(100));
        return future.join();
    }

    int[] preferenceList(String key) {
        List<String> names = IntStream.range(0, COUNT).mapToObj(net::name).toList();
        return stores[0].ring().map().preferenceList(key).stream()
                .mapToInt(names::indexOf)
                .toArray();
    }
}
