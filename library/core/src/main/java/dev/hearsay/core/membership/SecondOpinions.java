package dev.hearsay.core.membership;

import dev.hearsay.core.Config;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.WorkBudget.Work;
import java.util.function.Supplier;

/**
 * Hearsay's additions to memberlist's suspicions, which bring the confirmation or the refutation sooner:
 *
 * <ol>
 *   <li>A few of the members that hear an accusation probe the suspect at once.
 *   <li>Their pings tell the suspect directly, so the first accuser shortens its timeout.
 *   <li>If all unsuspected members accuse, the suspicion waits for no further confirmation.
 *   <li>Many suspects at a time start the detector's roll call.
 * </ol>
 *
 * <p>A {@link Config#secondOpinions()} of 0 switches off these four, the reminders of the {@link Countdown}, and most of
 * the {@link CatchUp}.
 */
final class SecondOpinions {
    /** The probes are spread over this time, so that they do not all arrive at the same moment. */
    private static final long SPREAD_NANOS = 10_000_000;

    private final NodeContext node;
    private final Config config;
    private final OpenCases doubts;
    private final Countdown countdown;
    private final Supplier<Prober> prober;
    private final boolean enabled;

    SecondOpinions(NodeContext node, OpenCases doubts, Countdown countdown, Supplier<Prober> prober) {
        this.node = node;
        this.config = node.config();
        this.doubts = doubts;
        this.countdown = countdown;
        this.prober = prober;
        this.enabled = config.secondOpinions() > 0;
    }

    /**
     * Returns the shortest timeout of a new suspicion. A healthy node deducts the time that its probe has waited, up to one
     * period, but keeps the timeout of the smallest cluster. Only the growth with the cluster is time for gossip.
     */
    long shortestTimeout(long min, long waited) {
        if (!enabled || node.health().score() > 0) {
            return min;
        }
        long period = config.protocolPeriodNanos();
        return Math.max(Suspicion.minTimeout(config.suspicionMult(), 1, period), min - Math.min(waited, period));
    }

    void onRaised(Suspicion suspicion, long now, Outbox out) {
        if (enabled) {
            probeByChance(suspicion, now, out);
            waiveIfUnanimous(now, out);
            prober.get().onNewSuspect(now, out);
        }
    }

    void onConfirmed(long now, Outbox out) {
        if (enabled) {
            waiveIfUnanimous(now, out);
        }
    }

    /** About {@link Config#secondOpinions()} of the members other than suspect and accuser probe, if they are healthy. */
    private void probeByChance(Suspicion suspicion, long now, Outbox out) {
        int candidates = Math.max(1, node.table().live() - 2);
        if (!suspicion.accusedBy(node.name())
                && node.health().score() == 0
                && node.random().below(candidates) < config.secondOpinions()
                && !node.health().hasJustResumed(now)
                && node.affords(Work.CHECK_OF_SUSPECT, now)) {
            countdown.planProbe(suspicion, node.random().delayBelow(SPREAD_NANOS), now, out);
        }
    }

    /** Looks at all suspicions, because each new suspect is one member fewer that could confirm the others. */
    private void waiveIfUnanimous(long now, Outbox out) {
        int unsuspected = node.table().live() - doubts.suspects();
        // A single member may be cut off itself, and many members can give all the confirmations.
        if (unsuspected < 2 || unsuspected > config.confirmations()) {
            return;
        }
        for (Suspicion suspicion : doubts.suspicions()) {
            if (suspicion.accusers().stream().filter(this::isAlive).count() >= unsuspected) {
                countdown.waiveConfirmations(suspicion, now, out);
            }
        }
    }

    private boolean isAlive(String name) {
        Member member = node.table().find(name);
        return member != null && member.claimed() == MemberState.ALIVE;
    }
}
