package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.spring.join.Waiting;

/** Holds a voter's start until it can vote, so that a rolling restart never takes the majority away. */
final class VoterStart extends LifecycleStep {
    private final Cluster cluster;
    private final HearsayProperties properties;

    VoterStart(Cluster cluster, HearsayProperties properties) {
        super(VOTE);
        this.cluster = cluster;
        this.properties = properties;
    }

    @Override
    void onStart() {
        if (!properties.voters().isEmpty()) {
            Waiting.join(cluster.leases().ready());
        }
    }

    @Override
    void onStop() {
        // It votes until the node closes.
    }
}
