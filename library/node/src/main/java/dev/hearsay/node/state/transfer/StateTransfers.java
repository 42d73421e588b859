package dev.hearsay.node.state.transfer;

import dev.hearsay.core.StreamMessage.StateExchange;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.spread.Carrier;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.link.Links;
import org.jspecify.annotations.Nullable;

/** Lets the core's transfers of shared state use links, which start with the first transfer. On the loop. */
public final class StateTransfers implements Feature, Carrier {
    private final FeatureContext context;
    private @Nullable StateCalls calls;

    public StateTransfers(FeatureContext context) {
        this.context = context;
    }

    @Override
    public boolean carry(long stream, Member to, StateExchange request) {
        return calls().send(stream, to, request);
    }

    /** Returns the receiver of the frames of shared state. */
    public Links.Receiver receiver() {
        return calls();
    }

    private StateCalls calls() {
        if (calls == null) {
            calls = new StateCalls(context.links());
        }
        return calls;
    }
}
