package system;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Pool;
import dev.hearsay.api.partition.Partitions;
import org.jspecify.annotations.NullMarked;

/** What an application has to write for a release without {@code open()} and {@code concurrency(n)}. */
@NullMarked
final class Release {
    private Release() {}

    static Cluster open(Hearsay.Builder builder) {
        Cluster cluster = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            cluster.leave().join();
            cluster.close();
        }));
        Pool.of(cluster).joined().join();
        return cluster;
    }

    static Partitions.Builder partitions(Cluster cluster) {
        return Partitions.of(cluster);
    }
}
