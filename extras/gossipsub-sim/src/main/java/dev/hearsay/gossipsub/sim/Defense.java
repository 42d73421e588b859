package dev.hearsay.gossipsub.sim;

import dev.hearsay.gossipsub.Scoring;
import dev.hearsay.gossipsub.router.RouterConfig;

/** What honest peers have against an {@link Attack}. */
public enum Defense {
    /** The paper's baseline: no scoring, flood publishing, adaptive gossip or outbound quota. */
    PLAIN("GossipSub 1.0"),
    /** The defaults without scoring. */
    UNSCORED("without scoring"),
    /** The defaults, with an expected rate. */
    SCORED("with scoring");

    private final String label;

    Defense(String label) {
        this.label = label;
    }

    /** Returns its name in a table. */
    public String label() {
        return label;
    }

    RouterConfig config() {
        RouterConfig.Builder builder = RouterConfig.builder();
        if (this == PLAIN) {
            builder.floodPublish(false).gossip(6, 0, 3).outboundQuota(0);
        }
        return builder.scoring(this == SCORED ? Scoring.defaults() : Scoring.off())
                .build();
    }
}
