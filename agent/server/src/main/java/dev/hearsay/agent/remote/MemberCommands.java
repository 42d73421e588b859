package dev.hearsay.agent.remote;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ShutdownReport;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commands about membership, with the lines that they log. */
public final class MemberCommands {
    /** The most addresses in one join. */
    public static final int MAX_SEEDS = 256;

    /** The exit code of an agent, and of {@code hearsay leave}, after a shutdown that has lost data. */
    public static final int LOST_DATA_EXIT = 3;

    /** How the message about such a shutdown begins. Serf's RPC has no body for a leave, so clients look for this error. */
    public static final String LOST_DATA = "The agent has stopped without handing over its data";

    private static final Logger LOG = LoggerFactory.getLogger("dev.hearsay.agent.commands");

    private MemberCommands() {}

    /** Leaves gracefully, and returns the outcome once it is known. */
    public static CompletableFuture<Void> leave(Cluster cluster) {
        LOG.info("Graceful leave triggered");
        cluster.gracefulLeave().drainPeriod(Duration.ZERO);
        CompletableFuture<Void> left = cluster.leave();
        // No limit here: the node hands over its writes as long as that makes progress.
        left.exceptionally(failure -> null).join();
        return left;
    }

    /** Returns a message with what the shutdown has lost; empty for nothing. */
    public static String loss(Cluster cluster) {
        return cluster.gracefulLeave()
                .report()
                .filter(ShutdownReport::lostData)
                .map(report -> LOST_DATA + " (" + report + ")")
                .orElse("");
    }

    public static CompletableFuture<Boolean> forceLeave(Cluster cluster, String name, boolean prune) {
        LOG.info("Force leaving node: {}{}", name, prune ? " (prune)" : "");
        return cluster.forceLeave(name, prune);
    }
}
