package dev.hearsay.agent.consul.http;

/** Ends a request with a status and a line of text, as Consul reports errors. */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    public Refusal(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /** Refuses a guarantee that gossip cannot give. A client that got a success would believe that it holds a lock. */
    public static Refusal needsConsensus(String feature) {
        return new Refusal(
                501,
                feature
                        + " needs consensus, which Hearsay does not have: members write on their own and agree eventually. Use Consul or etcd for locks and consistent reads");
    }

    Reply reply() {
        return Reply.text(status, String.valueOf(getMessage()));
    }
}
