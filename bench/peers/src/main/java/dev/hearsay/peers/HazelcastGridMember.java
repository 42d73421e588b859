package dev.hearsay.peers;

import com.hazelcast.cluster.Member;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.partition.Partition;
import dev.hearsay.bench.partitions.GridMember;
import java.util.Comparator;
import java.util.List;

/** Hazelcast's partition table, without data. */
public final class HazelcastGridMember implements GridMember {
    private final HazelcastInstance instance;
    private final List<Partition> partitions;

    /** Starts the member. */
    public HazelcastGridMember(int number) {
        instance = Hazelcast.newHazelcastInstance(HazelcastMember.config(number, 0)
                .setProperty("hazelcast.logging.type", "none")
                .setProperty("hazelcast.wait.seconds.before.join", "0")
                .setProperty("hazelcast.partition.count", String.valueOf(PARTITIONS)));
        partitions = instance.getPartitionService().getPartitions().stream()
                .sorted(Comparator.comparingInt(Partition::getPartitionId))
                .toList();
    }

    @Override
    public String name() {
        return HazelcastMember.name(instance.getCluster().getLocalMember());
    }

    @Override
    public String owner(int partition) {
        Member owner = partitions.get(partition).getOwner();
        return owner == null ? "" : HazelcastMember.name(owner);
    }

    @Override
    public boolean settled() {
        return instance.getPartitionService().isClusterSafe();
    }

    @Override
    public void leave() {
        instance.shutdown();
    }

    @Override
    public void crash() {
        instance.getLifecycleService().terminate();
    }
}
