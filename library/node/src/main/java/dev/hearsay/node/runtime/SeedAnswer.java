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
    LOOKUP_FAILED("the DNS lookup of a seed fails", "repair DNS, or remove the seed"),
    /** The {@code ready=} name lists the address, and this member has met no member there. */
    READY_UNMET(
            "DNS lists a ready pod that this member has not met",
            "open the gossip port between the pods. If that pod runs no member, let the Services select only members"),
    NAME_TAKEN("this member's name is taken", "give each member its own name"),
    REFUSED_KEY(
            "the cluster refuses this member's key",
            "compare keys and labels with that seed, and correct the side that differs from most members"),
    REFUSED_CERTIFICATE("the cluster refuses this member's certificate", "check its certificate and both sides' CAs"),
    REFUSED_TRANSPORT(
            "the cluster refuses this member's transport", "give both sides the same transport and TLS settings"),
    /** It has sent a refusal, such as for another datacenter. */
    REFUSED_POLICY("the cluster refuses this member's settings", "correct the side that differs from most members"),
    /** A member of the state file's cluster has answered, but not as one of the changed seeds. */
    REFUSED_MOVE(
            "this member's seeds have changed, and do not lead to the running cluster that its state file is from",
            "use 'hearsay join', or keep one of the old seeds until all members have the new ones."
                    + " If the host has left that cluster, start it with a new state file"),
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
        return this == ABSENT || this == PORT_CLOSED || this == STALLED || this == LOOKUP_FAILED || this == READY_UNMET;
    }

    public String problem() {
        return problem;
    }

    public String remedy() {
        return remedy;
    }
}
