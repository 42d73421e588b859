package dev.hearsay.examples.dynamo;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;

/** Stores this node's copies, and keeps them equal to those of the other replicas. */
@SuppressWarnings("FutureReturnValueIgnored") // The next round repeats what failed.
final class Replica {
    static final RequestType<String, Versions> READ = Json.request("read", String.class, Versions.class);
    static final RequestType<Write, Versions> WRITE = Json.request("write", Write.class, Versions.class);
    static final RequestType<Copy, Versions> MERGE = Json.request("merge", Copy.class, Versions.class);
    static final RequestType<Root, Leaves> COMPARE = Json.request("compare", Root.class, Leaves.class);
    static final int MAX_SIBLINGS = 32;
    /** Keys sent per partition, peer and round. The limit leaves room for clients' requests. */
    static final int BATCH = 32;

    record Write(String key, Map<String, Long> context, List<String> values) {}

    record Copy(String key, Versions versions) {}

    record Root(int partition, UUID hash) {}

    record Leaves(Map<String, UUID> hashes) {}

    private final Map<Integer, Map<String, Versions>> data = new TreeMap<>();
    private final Map<String, String> writers = new TreeMap<>();
    private final Cluster cluster;
    private final Partitions ring;

    Replica(Cluster cluster, Partitions ring) {
        this.cluster = cluster;
        this.ring = ring;
    }

    void serve(Random random) {
        cluster.onRequest(READ, request -> read(request.payload()));
        cluster.onRequest(WRITE, request -> write(request.payload(), random));
        cluster.onRequest(MERGE, request -> merge(request.payload()));
        cluster.onRequest(COMPARE, request -> {
            Leaves mine = leaves(request.payload().partition());
            return hash(mine).equals(request.payload().hash()) ? new Leaves(Map.of()) : mine;
        });
    }

    synchronized Versions read(String key) {
        return keysIn(ring.partition(key)).getOrDefault(key, Versions.NONE);
    }

    private synchronized Versions merge(Copy copy) {
        return keysIn(ring.partition(copy.key())).merge(copy.key(), copy.versions(), Versions::merge);
    }

    private synchronized Versions write(Write write, Random random) {
        // A restart or a handoff loses the key's counter. A new writer id keeps it from being used twice.
        String writer = writers.computeIfAbsent(write.key(), key -> Long.toHexString(random.nextLong()));
        Versions next = read(write.key()).write(writer, write.context(), write.values());
        if (next.siblings().size() > MAX_SIBLINGS) {
            throw new IllegalStateException("a key takes " + MAX_SIBLINGS + " siblings: write with a read's context");
        }
        return merge(new Copy(write.key(), next));
    }

    /** Runs one round: compares each own partition with its other replicas, and hands off all other keys. */
    synchronized void repair() {
        String self = cluster.self().name();
        for (int partition = 0; partition < ring.map().count(); partition++) {
            List<String> owners = ring.map().ownersOf(partition);
            if (owners.contains(self)) {
                Root root = new Root(partition, hash(leaves(partition)));
                owners.stream().filter(peer -> !peer.equals(self)).forEach(peer -> compare(peer, root));
            } else if (!owners.isEmpty()) {
                var keys = List.copyOf(keysIn(partition).keySet());
                keys.stream().limit(BATCH).forEach(key -> handOff(new Copy(key, read(key)), owners));
            }
        }
    }

    /** Fetches the keys that differ. The peer does the same in its own round. */
    private void compare(String peer, Root root) {
        cluster.request(peer, COMPARE, root)
                .thenAccept(theirs -> theirs.hashes().keySet().stream()
                        .filter(key -> !hash(read(key)).equals(theirs.hashes().get(key)))
                        .limit(BATCH)
                        .forEach(key ->
                                cluster.request(peer, READ, key).thenAccept(found -> merge(new Copy(key, found)))));
    }

    /** Drops a copy once all owners have it, unless it has changed meanwhile. */
    private synchronized void handOff(Copy copy, List<String> owners) {
        if (!owners.isEmpty()) {
            cluster.request(owners.get(0), MERGE, copy).thenRun(() -> handOff(copy, owners.subList(1, owners.size())));
        } else if (keysIn(ring.partition(copy.key())).remove(copy.key(), copy.versions())) {
            writers.remove(copy.key());
        }
    }

    private synchronized Leaves leaves(int partition) {
        Map<String, UUID> hashes = new TreeMap<>();
        keysIn(partition).forEach((key, versions) -> hashes.put(key, hash(versions)));
        return new Leaves(hashes);
    }

    private Map<String, Versions> keysIn(int partition) {
        return data.computeIfAbsent(partition, any -> new TreeMap<>());
    }

    /** MD5, in a type that has equals. */
    private static UUID hash(Record value) {
        return UUID.nameUUIDFromBytes(new Json<>(Record.class).encode(value));
    }
}
