package dev.hearsay.node.service;

import dev.hearsay.api.internal.Verdict;
import dev.hearsay.node.feature.NoDataYet;
import dev.hearsay.node.presence.SilentMembers;
import java.util.Collection;

/**
 * A look-up has no answer, because the member cannot tell what the other members offer. See
 * {@link NodeServices#requireKnown}.
 */
public final class CatalogUnknown extends NoDataYet {
    static final String CAUSE = "this member has not reached its cluster, or half of it, since its start";

    private static final int NAMED = 5;
    private static final long serialVersionUID = 1L;

    CatalogUnknown(Collection<String> awaited) {
        super(Verdict.NOT_NOW, CAUSE + ": " + remedy(awaited));
    }

    static String remedy(Collection<String> awaited) {
        return SilentMembers.ifStopped("force-leave it") + ": "
                + String.join(", ", awaited.stream().limit(NAMED).toList())
                + (awaited.size() > NAMED ? " and " + (awaited.size() - NAMED) + " more" : "");
    }
}
