package dev.hearsay.core.membership;

import dev.hearsay.core.Config;
import dev.hearsay.core.LocalHealth;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the refutations and verdicts that this node has missed, from another member's list. A full socket drops gossip
 * during a pause, and a node that is cut off gets none.
 *
 * <pre>
 *   if                                                   this node
 *   it has had a long pause                              compares lists, and takes a death in them as a verdict
 *   it has had any pause, and has suspects               begins a push/pull one period later
 *   nobody confirms its suspicion                        compares lists
 *   a list has a member as dead                          {@linkplain Suspicions#challenge challenges} that member
 * </pre>
 *
 * <p>Without {@link SecondOpinions}, only the first row applies. {@link LocalHealth#isCatchingUp} says what is long.
 */
public final class CatchUp {
    /** Confirmations arrive within this many protocol periods, if anybody else still lists the suspect. */
    private static final int CONFIRMATION_PERIODS = 2;

    private final NodeContext node;
    private final Config config;
    private final OpenCases doubts;
    private final boolean enabled;

    /** When the pending push/pull was planned; null if there is none. */
    private @Nullable Long plannedAt;

    CatchUp(NodeContext node, OpenCases doubts) {
        this.node = node;
        this.config = node.config();
        this.doubts = doubts;
        this.enabled = config.secondOpinions() > 0;
    }

    // ---- comparing lists

    /** Returns whether this node should compare lists in this period. */
    public boolean mayHaveMissedVerdict(long now) {
        return node.health().isCatchingUp(now)
                || (enabled && doubts.suspicions().stream().anyMatch(each -> lacksConfirmation(each, now)));
    }

    private boolean lacksConfirmation(Suspicion suspicion, long now) {
        boolean overdue = now - suspicion.since() >= CONFIRMATION_PERIODS * config.protocolPeriodNanos();
        return suspicion.isUnconfirmed(node.name()) && (overdue || suspicion.gone(config.goneTimeoutNanos()));
    }

    /** Returns whether a death in a list stands for a missed verdict. In the first period, a list may be as old as the pause. */
    boolean takesDeathsAsVerdicts(long now) {
        return node.health().isCatchingUp(now) && !node.health().hasJustResumed(now);
    }

    /** Returns the state of a member that a list has as suspect or dead. For memberlist, both mean suspect. */
    MemberState stateOf(MemberClaim listed) {
        return enabled ? listed.state() : MemberState.SUSPECT;
    }

    // ---- the push/pull after a pause

    /**
     * Plans a push/pull for one period later if this node has suspects and has just resumed. Its socket may have kept an
     * accusation and dropped the refutation. A reminder is not enough, because the suspect may be paused by then.
     */
    public void planIfPaused(long now, Outbox out) {
        if (enabled
                && plannedAt == null
                && doubts.suspects() > 0
                && node.health().hasJustResumed(now)) {
            plannedAt = now;
            out.schedule(config.protocolPeriodNanos(), new Timer.CatchUp());
        }
    }

    /** Ends the plan if its time has come, and returns whether to begin the push/pull. A further pause plans it anew. */
    public boolean takeDuePushPull(long now, Outbox out) {
        Long planned = plannedAt;
        if (planned == null || now - planned < config.protocolPeriodNanos()) {
            return false;
        }
        plannedAt = null;
        planIfPaused(now, out);
        return plannedAt == null && hasSuspectFrom(planned);
    }

    /** The packets that have waited during a pause are read within a probe timeout. Later suspicions are no concern. */
    private boolean hasSuspectFrom(long resumedAt) {
        return doubts.suspicions().stream().anyMatch(each -> each.since() - resumedAt < config.probeTimeoutNanos());
    }
}
