package dev.hearsay.experiment.workload;

import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.experiment.workload.PartitionStates.Beginning;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One process of {@link PartitionsRun}, with what the checks have seen of it. */
final class PartitionWorker {
    final Instance instance;
    final BitSet held = new BitSet();
    final Map<Integer, Set<Beginning>> contents = new TreeMap<>();
    final Partitions partitions;

    @Nullable Duration stoppingAt;

    @Nullable Duration endedAt;

    Duration mapAgreedAt;

    /** The function builds the partitions, whose callbacks need this worker. */
    PartitionWorker(Instance instance, Duration now, Function<PartitionWorker, Partitions> build) {
        this.instance = instance;
        this.mapAgreedAt = now;
        this.partitions = build.apply(this);
    }

    /** Returns the map, which a member has only once it has joined. */
    Optional<PartitionMap> map() {
        try {
            return Optional.of(partitions.map());
        } catch (IllegalStateException notJoined) {
            if (instance.cluster().lifecycle().phase() == Lifecycle.Phase.READY) {
                throw notJoined;
            }
            return Optional.empty();
        }
    }

    static List<String> names(List<PartitionWorker> some) {
        return some.stream().map(each -> each.instance.name()).toList();
    }
}
