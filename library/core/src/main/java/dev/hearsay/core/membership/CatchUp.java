package dev.hearsay.core.membership;

import dev.hearsay.core.Config;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this node needs another member's list, because gossip about a suspect may have passed it by. During a
 * pause, a full socket drops refutations and verdicts. A node that is cut off misses them, too. Apart from long pauses,
 * this belongs to the {@link SecondOpinions}, and is off without them.
 */
public final class CatchUp {
    /** Second opinions arrive within this many protocol periods, if anybody still lists the suspect. */
    private static final int OPINION_PERIODS = 2;

    private final NodeContext node;
    private final Config config;
    private final Doubts doubts;
    private final boolean enabled;

    /** When the pending push/pull was planned; null if there is none. */
    private @Nullable Long plannedAt;

    CatchUp(NodeContext node, Doubts doubts) {
        this.node = node;
        this.config = node.config();
        this.doubts = doubts;
        this.enabled = config.secondOpinions() > 0;
    }

    /** Returns whether this node has had a long pause, or waits in vain for the confirmation of a suspicion. */
    public boolean mayHaveMissedVerdict(long now) {
        long patience = OPINION_PERIODS * config.protocolPeriodNanos();
        return node.health().isCatchingUp(now)
                || (enabled
                        && doubts.suspicions().stream()
                                .filter(each -> each.isUnconfirmed(node.name()))
                                .anyMatch(each ->
                                        each.gone(config.goneTimeoutNanos()) || now - each.since() >= patience));
    }

    /**
     * Plans a push/pull for one period later if this node has suspects and has just been paused. Its socket may have
     * kept an accusation and dropped the refutation, and the reminder may find the suspect in a pause of its own.
     */
    public void planIfPaused(long now, Outbox out) {
        if (enabled
                && plannedAt == null
                && doubts.suspects() > 0
                && node.health().away(now, now, out)) {
            plannedAt = now;
            out.schedule(config.protocolPeriodNanos(), new Timer.CatchUp());
        }
    }

    /** Returns, once, whether the planned push/pull is due and still needed. A further pause postpones it. */
    public boolean isDue(long now, Outbox out) {
        Long planned = plannedAt;
        if (planned == null || now - planned < config.protocolPeriodNanos()) {
            return false;
        }
        plannedAt = null;
        planIfPaused(now, out);
        // The packets that have waited during the pause are read within a probe timeout.
        return plannedAt == null
                && doubts.suspicions().stream().anyMatch(each -> each.since() - planned < config.probeTimeoutNanos());
    }
}
