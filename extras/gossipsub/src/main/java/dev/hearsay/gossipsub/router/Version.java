package dev.hearsay.gossipsub.router;

/** The version of GossipSub that was negotiated with a neighbor. */
public enum Version {
    /** Mesh and gossip. */
    V1_0("/meshsub/1.0.0"),
    /** Adds backoff and peer exchange to PRUNE. */
    V1_1("/meshsub/1.1.0"),
    /** Adds IDONTWANT. */
    V1_2("/meshsub/1.2.0");

    private final String protocol;

    Version(String protocol) {
        this.protocol = protocol;
    }

    /** Returns the protocol id for multistream-select. */
    public String protocol() {
        return protocol;
    }
}
