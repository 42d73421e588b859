package dev.hearsay.bench.partitions;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.partition.Partitions;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A member with the default configuration that hands over empty states. */
public final class HearsayGridMember implements GridMember {
    private static final int PORTS = 25_900;

    private final Cluster cluster;
    private final Partitions partitions;
    private final Set<Integer> held = ConcurrentHashMap.newKeySet();

    /** Starts the member. */
    public HearsayGridMember(int number) {
        cluster = Hearsay.builder()
                .name("n" + number)
                .bind("127.0.0.1", PORTS + number)
                .start();
        if (number > 0) {
            cluster.join("127.0.0.1:" + PORTS).join().orThrow();
        }
        partitions = Partitions.of(cluster)
                .count(PARTITIONS)
                .replicas(2)
                .onAcquire((partition, state) -> held.add(partition))
                .onRelease(partition -> {
                    held.remove(partition);
                    return new byte[0];
                })
                .build();
    }

    @Override
    public String name() {
        return cluster.self().name();
    }

    @Override
    public String owner(int partition) {
        return partitions.map().ownersOf(partition).get(0);
    }

    @Override
    public boolean settled() {
        return held.equals(new HashSet<>(partitions.mine()));
    }

    @Override
    public void leave() {
        cluster.leave().join();
        cluster.close();
    }

    @Override
    public void crash() {
        cluster.close();
    }
}
