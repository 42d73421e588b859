package dev.hearsay.node.state;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.node.feature.FeatureContext;

/**
 * Knows whether the member lacks values that it has refused for want of room. It then cannot tell that a key is absent. On
 * the loop, unless stated otherwise.
 *
 * <p>A comparison without a refusal ends that if the member has room again. Otherwise the other member may lack the same
 * values, so the refusals must have ceased as well.
 */
final class RefusedValues {
    /** Three of the pauses between the fetches of a full member. */
    private static final long QUIET_NANOS = 30_000_000_000L;

    private final FeatureContext context;
    private volatile boolean any;
    private long refusedAt;

    RefusedValues(FeatureContext context) {
        this.context = context;
    }

    void onRefused(Entry entry, SharedState core) {
        if (entry.writer() != core.replica() && !entry.deleted() && entry.id().kind() != StateKind.FACT) {
            any = true;
            refusedAt = context.loop().nanoTime();
        }
    }

    /** Notes that the member has all that another one has, or has nobody to compare with. */
    void onCaughtUp(SharedState core) {
        any = any && core.exceedsLimits() && context.loop().nanoTime() - refusedAt < QUIET_NANOS;
    }

    /** Any thread. */
    boolean any() {
        return any;
    }
}
