package dev.hearsay.agent.remote;

import dev.hearsay.api.Cluster;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commands about membership, with the lines that they log. */
public final class MemberCommands {
    /** The most addresses in one join. */
    public static final int MAX_SEEDS = 256;

    private static final Logger LOG = LoggerFactory.getLogger("dev.hearsay.agent.commands");

    private MemberCommands() {}

    /** Leaves gracefully, and returns the outcome once it is known. */
    public static CompletableFuture<Void> leave(Cluster cluster) {
        LOG.info("Graceful leave triggered");
        CompletableFuture<Void> left = cluster.leave();
        // No limit here: the node hands over its writes as long as that makes progress.
        left.exceptionally(failure -> null).join();
        return left;
    }

    public static CompletableFuture<Boolean> forceLeave(Cluster cluster, String name, boolean prune) {
        LOG.info("Force leaving node: {}{}", name, prune ? " (prune)" : "");
        return cluster.forceLeave(name, prune);
    }
}
