package dev.hearsay.node.service;

/**
 * A look-up has no answer, because the agent cannot tell what the other members offer. See
 * {@link NodeServices#expectFormerMembers}.
 */
public final class CatalogUnknown extends IllegalStateException {
    static final String CAUSE = "the agent has not reached its cluster since its restart";
    static final String REMEDY = "check its network. If it is meant to run alone, stop it and delete its snapshot file"
            + " (hearsay.snapshot in the data folder)";

    private static final long serialVersionUID = 1L;

    CatalogUnknown() {
        super(CAUSE + ": " + REMEDY);
    }
}
