package dev.hearsay.api.node.partition;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.node.Callbacks;
import dev.hearsay.api.node.NodeLoop;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.core.Bytes;
import dev.hearsay.wire.Tags;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** All partition maps of one node. Runs on the loop, unless stated otherwise. */
public final class NodePartitions {
    private static final Logger log = LoggerFactory.getLogger(NodePartitions.class);

    private final Host host;
    private final List<LivePartitions> open = new CopyOnWriteArrayList<>();

    private volatile CompletableFuture<Void> handedOver = CompletableFuture.completedFuture(null);

    /** Starts nothing; any thread. */
    public NodePartitions(Cluster cluster, NodeLoop loop, Callbacks callbacks) {
        this.host = new Host(cluster, cluster.self().name(), loop, callbacks);
    }

    /** Returns a builder for one more map; any thread. */
    public Partitions.Builder builder() {
        return new PartitionsBuilder(host, open);
    }

    /** The node has published other members. */
    public void onMembersChanged() {
        open.forEach(LivePartitions::onMembersChanged);
        if (handingOver()) {
            // The application may have replaced the tags.
            host.loop().execute(this::withdraw);
        }
    }

    /** Hands all partitions over within the time, and then runs the goodbye. */
    public void leave(long atMostNanos, Runnable goodbye) {
        handedOver = CompletableFuture.allOf(
                open.stream().map(partitions -> partitions.leave(atMostNanos)).toArray(CompletableFuture<?>[]::new));
        var unused = handedOver.thenRun(goodbye);
        withdraw();
    }

    /** Returns whether {@link #leave} is waiting for the others; any thread. */
    public boolean handingOver() {
        return !handedOver.isDone();
    }

    /** Takes this node out of all maps. The status "leaving" would not do: it ends by itself, and joiners miss it. */
    private void withdraw() {
        ClusterMember self = host.cluster().self();
        Map<String, String> tags = new TreeMap<>(self.tags());
        if (handedOver.isDone() || tags.put(Partitions.LEAVING_TAG, "1") != null) {
            return;
        }
        try {
            Bytes meta = Tags.encode(tags, self.capabilities());
            host.loop().turn((node, now, out) -> node.updateMeta(meta, now, out));
        } catch (IllegalArgumentException e) {
            log.warn(
                    "{}: leaves without handing over, because the tag {} does not fit: {}",
                    host.name(),
                    Partitions.LEAVING_TAG,
                    e.getMessage());
            stop();
        }
    }

    /** Closes all maps. */
    public void stop() {
        open.forEach(LivePartitions::stop);
    }
}
