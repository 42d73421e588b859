package dev.hearsay.api;

/** This node has refused a write, because it is leaving and could not pass it on. Repeat it at another member. */
public final class NodeLeavingException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /** Creates the refusal of the node with this name. */
    public NodeLeavingException(String node) {
        super("member '" + node + "' is leaving, and accepts no more writes: use another member");
    }
}
