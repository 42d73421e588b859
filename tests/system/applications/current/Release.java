package system;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.partition.Partitions;
import org.jspecify.annotations.NullMarked;

/** The calls that releases before 0.6 lack. Those releases get another class of this name. */
@NullMarked
final class Release {
    private Release() {}

    static Cluster open(Hearsay.Builder builder) {
        return builder.open();
    }

    static Partitions.Builder partitions(Cluster cluster) {
        Partitions.Builder builder = Partitions.of(cluster);
        return Callbacks.SLOW_DATABASE ? builder.concurrency(32) : builder;
    }
}
