package dev.hearsay.node.runtime;

/** A driver's verdict on a join through one address. Decisions depend on this value, never on an error's text. */
public enum SeedAnswer {
    /** It is this node. */
    SELF,
    /** It is a member. */
    JOINED,
    /** Nothing shows that a member is there. A proxy without a backend also closes connections without an answer. */
    ABSENT,
    /** The connection was refused: no process listens there, or a firewall rejects this member. */
    PORT_CLOSED,
    /** A paused or overloaded member hangs in this way. */
    STALLED("a seed accepts connections but does not answer", "resume or stop that process, or remove the seed"),
    /** DNS has timed out or reported an error. "No such name" is an answer, and makes a seed absent. */
    LOOKUP_FAILED("the DNS look-up of a seed fails", "repair DNS, or remove the seed"),
    NAME_TAKEN("this member's name is taken", "give each member its own name"),
    REFUSED_KEY(
            "the cluster refuses this member's key",
            "give it the cluster's key and label: a wrong label looks like a wrong key"),
    REFUSED_CERTIFICATE("the cluster refuses this member's certificate", "check its certificate and both sides' CAs"),
    REFUSED_TRANSPORT(
            "the cluster refuses this member's transport", "give it the cluster's transport and TLS settings"),
    /** It has sent a refusal, such as for another datacenter. */
    REFUSED_POLICY("the cluster refuses this member's settings", "give it the cluster's settings"),
    /** A member of the state file's cluster has answered, but not as one of the changed seeds. */
    REFUSED_MOVE(
            "this member's seeds have changed, and do not lead to the running cluster that its state file is from",
            "keep one of the old seeds until all members have the new ones, or use 'hearsay join'."
                    + " If the host has left that cluster, remove the state file"),
    /** This member has refused a call. Either side may be the misconfigured one. */
    REFUSED_CALLER(
            "this member and a caller differ in key or settings",
            "stop that caller, or correct the key, label, transport, certificate or datacenter of the side that is wrong");

    private final String problem;
    private final String remedy;

    SeedAnswer() {
        this("", "");
    }

    SeedAnswer(String problem, String remedy) {
        this.problem = problem;
        this.remedy = remedy;
    }

    /** Returns whether a cluster may be there that this member has not joined. */
    public boolean clusterMayExist() {
        return !problem.isEmpty();
    }

    /** Returns whether a cluster is there that does not admit this member. */
    public boolean refused() {
        return clusterMayExist() && !unanswered() && this != NAME_TAKEN;
    }

    /** Returns whether no member has answered there. */
    public boolean unanswered() {
        return this == ABSENT || this == PORT_CLOSED || this == STALLED || this == LOOKUP_FAILED;
    }

    public String problem() {
        return problem;
    }

    public String remedy() {
        return remedy;
    }
}
