package dev.hearsay.peers;

import dev.hearsay.bench.map.Replica;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.LWWMapKey;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.pattern.Patterns;
import org.jspecify.annotations.Nullable;

/**
 * Pekko's Distributed Data with local reads and writes. A whole {@code LWWMap} has to fit into one
 * message, so the keys are divided among many.
 */
public final class PekkoReplica implements Replica {
    private static final int MAPS = 1024;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ActorSystem system;
    private final DistributedData data;

    /** Starts the member. */
    public PekkoReplica(int number) {
        // With the default of 256 KiB, the deltas of a bulk load are discarded.
        System.setProperty("pekko.remote.artery.advanced.maximum-frame-size", "32 MiB");
        system = Pekko.system(number, 0);
        data = DistributedData.get(system);
    }

    private static int mapOf(String key) {
        return Math.floorMod(key.hashCode(), MAPS);
    }

    private static Key<LWWMap<String, String>> id(int map) {
        return LWWMapKey.create("m" + map);
    }

    private Object ask(Object message) {
        return Patterns.ask(data.replicator(), message, TIMEOUT)
                .toCompletableFuture()
                .join();
    }

    private void update(int map, List<Map.Entry<String, String>> values) {
        Object answer = ask(new Replicator.Update<>(
                id(map), LWWMap.<String, String>create(), Replicator.writeLocal(), before -> {
                    LWWMap<String, String> after = before;
                    for (Map.Entry<String, String> each : values) {
                        after = after.put(data.selfUniqueAddress(), each.getKey(), each.getValue());
                    }
                    return after;
                }));
        if (!(answer instanceof Replicator.UpdateSuccess<?>)) {
            throw new IllegalStateException("an update has failed: " + answer);
        }
    }

    private LWWMap<String, String> read(int map) {
        return ask(new Replicator.Get<>(id(map), Replicator.readLocal())) instanceof Replicator.GetSuccess<?> found
                ? found.get(id(map))
                : LWWMap.create();
    }

    @Override
    public void put(String key, String value) {
        update(mapOf(key), List.of(Map.entry(key, value)));
    }

    @Override
    public void putAll(Map<String, String> values) {
        values.entrySet().stream()
                .collect(Collectors.groupingBy(each -> mapOf(each.getKey())))
                .forEach(this::update);
    }

    @Override
    public @Nullable String get(String key) {
        return read(mapOf(key)).get(key).getOrElse(() -> null);
    }

    @Override
    public int size() {
        return IntStream.range(0, MAPS).map(map -> read(map).size()).sum();
    }

    @Override
    public int members() {
        return ((Replicator.ReplicaCount) ask(Replicator.getReplicaCount())).n();
    }
}
