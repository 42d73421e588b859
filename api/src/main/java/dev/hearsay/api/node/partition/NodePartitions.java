package dev.hearsay.api.node.partition;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.node.Callbacks;
import dev.hearsay.api.node.NodeLoop;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.api.partition.Partitions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** All partition maps of one node. */
public final class NodePartitions {
    private final Host host;
    private final List<LivePartitions> open = new CopyOnWriteArrayList<>();

    /** Starts nothing. */
    public NodePartitions(Cluster cluster, NodeLoop loop, Callbacks callbacks) {
        this.host = new Host(cluster, cluster.self().name(), loop, callbacks);
    }

    /** Returns a builder for one more map; any thread. */
    public Partitions.Builder builder() {
        return new PartitionsBuilder(this);
    }

    Partitions open(PartitionSettings settings) {
        LivePartitions partitions = new LivePartitions(host, settings, open::remove);
        open.add(partitions);
        host.loop().execute(partitions::onMembersChanged);
        return partitions;
    }

    /** On the loop: the node has published other members. */
    public void onMembersChanged() {
        open.forEach(LivePartitions::onMembersChanged);
    }
}
