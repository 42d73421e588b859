package dev.hearsay.node.service;

import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import java.util.Collection;

/**
 * A look-up has no answer, because the agent cannot tell what the other members offer. See
 * {@link NodeServices#expectFormerMembers}.
 */
public final class CatalogUnknown extends HearsayStateException {
    static final String CAUSE = "the agent has not reached its cluster, or half of it, since its start";

    private static final int NAMED = 5;
    private static final long serialVersionUID = 1L;

    CatalogUnknown(Collection<String> awaited) {
        super(Verdict.NOT_NOW, CAUSE + ": " + remedy(awaited));
    }

    static String remedy(Collection<String> awaited) {
        return "check its network. If its former members are gone for good, force-leave each: "
                + String.join(", ", awaited.stream().limit(NAMED).toList())
                + (awaited.size() > NAMED ? " and " + (awaited.size() - NAMED) + " more" : "");
    }
}
