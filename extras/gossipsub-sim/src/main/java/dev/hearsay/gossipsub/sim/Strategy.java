package dev.hearsay.gossipsub.sim;

import dev.hearsay.gossipsub.Scoring;
import dev.hearsay.gossipsub.router.RouterConfig;
import java.time.Duration;

/** Three ways to spread a message, as settings of the same router. */
public enum Strategy {
    /** Every peer sends each message to all its neighbors. */
    FLOOD("flooding"),
    /** The author sends a message to its neighbors. Others announce it to theirs, ten times a second, and they fetch it. */
    ANNOUNCE("announce and fetch"),
    /** GossipSub's defaults. */
    MESH("mesh");

    private static final int EVERYBODY = 1_000_000;

    private final String label;

    Strategy(String label) {
        this.label = label;
    }

    /** Returns its name in a table. */
    public String label() {
        return label;
    }

    /** Returns the settings of a router that follows it. */
    public RouterConfig config() {
        RouterConfig.Builder builder = RouterConfig.builder();
        if (this == FLOOD) {
            builder.mesh(EVERYBODY, EVERYBODY, EVERYBODY).scoring(Scoring.off());
        } else if (this == ANNOUNCE) {
            builder.mesh(0, 0, 0).gossip(0, 1, 1).heartbeat(Duration.ofMillis(100));
        }
        return builder.build();
    }
}
