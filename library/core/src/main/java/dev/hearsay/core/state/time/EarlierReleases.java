package dev.hearsay.core.state.time;

import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.spread.Partners;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a member of release 0.7 or earlier shares the state. Such a member keeps versions that have
 * {@linkplain Lapses lapsed}, so its table would never compare equal, and it does not pin a version that hides more than
 * its writer knew. A node that knows of one therefore pins every version.
 *
 * <p>Those members are recognized by their summaries. It is enough that any node knows, because pinned versions spread.
 */
public final class EarlierReleases {
    private final Partners partners;

    /** The last such member that was heard. */
    private @Nullable String member;

    public EarlierReleases(Partners partners) {
        this.partners = partners;
    }

    /** Notes a member's summary. */
    public void onSummary(String from, StateFrame.Summary summary) {
        if (summary.steadySeconds() == StateFrame.Summary.EARLIER_RELEASE) {
            member = from;
        } else if (from.equals(member)) {
            member = null;
        }
    }

    boolean arePresent() {
        if (member != null && !partners.isRunning(member)) {
            member = null;
        }
        return member != null;
    }
}
