package dev.hearsay.api;

/** This member has refused a write, because it is leaving and could not pass it on. Repeat it at another member. */
public final class NodeLeavingException extends IllegalStateException implements HearsayFailure {
    private static final long serialVersionUID = 1;

    private final boolean partlyApplied;

    /** Creates the refusal of the member with this name. */
    public NodeLeavingException(String node) {
        this(node, false);
    }

    /** Creates a refusal that may concern only the rest of a bulk write. */
    public NodeLeavingException(String node, boolean partlyApplied) {
        this(node, partlyApplied, "");
    }

    /** Creates a refusal whose message ends with a sentence of advice, unless the advice is empty. */
    public NodeLeavingException(String node, boolean partlyApplied, String advice) {
        super("member '" + node + "' is leaving, and accepts no more writes: use another member"
                + (partlyApplied ? ". A part of the write may have been applied" : "")
                + (advice.isEmpty() ? "" : ". " + advice));
        this.partlyApplied = partlyApplied;
    }

    /** Returns true only for a bulk write, of which a part may have been applied. */
    @Override
    public boolean mayHaveTakenEffect() {
        return partlyApplied;
    }

    /** Returns false: only another member can take the write. */
    @Override
    public boolean retryMayHelp() {
        return false;
    }
}
