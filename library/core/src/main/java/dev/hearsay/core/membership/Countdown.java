package dev.hearsay.core.membership;

import dev.hearsay.core.Config;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;
import java.util.function.Supplier;

/**
 * Runs the timers of each suspicion, up to this node's own verdict. {@link Suspicion} computes the deadline.
 *
 * <p>Timers cannot be cancelled, and all timers of a suspicion are equal. So whoever moves a deadline calls
 * {@link #schedule}, and each timer looks at what is due: first a planned probe, and then the first row that fits.
 *
 * <pre>
 *   situation                                                     this node
 *   the deadline is ahead                                         reminds the suspect, if that is due
 *   refusals have brought the deadline forward                    gives its verdict
 *   this node has just resumed from a pause                       waits one more period
 *   a {@linkplain Suspicion#takeLastLook last look} is due            probes, and waits for that probe
 *   any other                                                     gives its verdict
 * </pre>
 *
 * <p>Gossip misses each member with a probability of e^-m, at m sends a member (Demers et al. 1987, section 1.4). So among
 * many suspicions, some node misses a refutation that all others have heard. Each node therefore contacts the suspect in
 * the last period before the deadline: an accuser probes it, and with {@link SecondOpinions} any other node sends a reminder.
 */
final class Countdown {
    private final NodeContext node;
    private final Config config;
    private final Rumors rumors;
    private final OpenCases doubts;
    private final Verdicts verdicts;
    private final Supplier<Prober> prober;

    /** Whether all others were suspect when timers were last set. */
    private boolean wasAlone;

    Countdown(NodeContext node, Rumors rumors, OpenCases doubts, Verdicts verdicts, Supplier<Prober> prober) {
        this.node = node;
        this.config = node.config();
        this.rumors = rumors;
        this.doubts = doubts;
        this.verdicts = verdicts;
        this.prober = prober;
    }

    // ---- setting timers

    /** Returns when the suspect's time is over, on the node's clock. */
    long deadline(Suspicion suspicion) {
        return suspicion.deadline(config.goneTimeoutNanos(), node.name(), allOthersAreSuspect());
    }

    private boolean allOthersAreSuspect() {
        return node.table().live() - 1 <= doubts.suspects();
    }

    /** Sets the timers for a deadline that is new or may have moved. */
    void schedule(Suspicion suspicion, long now, Outbox out) {
        long period = config.protocolPeriodNanos();
        long left = Math.max(0, deadline(suspicion) - now);
        if (left > period && suspicion.accusedBy(node.name())) {
            planProbe(suspicion, left - period, now, out);
        } else if (left > period && sendsReminder(suspicion)) {
            out.schedule(left - period + node.random().delayBelow(period / 2), timer(suspicion));
        }
        out.schedule(left, timer(suspicion));
        if (allOthersAreSuspect() && !wasAlone) {
            // The processes that are gone have waited for a confirmation, which nobody is left to give.
            for (Suspicion other : doubts.suspicions()) {
                if (other.gone(config.goneTimeoutNanos())) {
                    out.schedule(0, timer(other));
                }
            }
        }
        wasAlone = allOthersAreSuspect();
    }

    /** Probes the suspect after that delay, unless an earlier probe is planned. */
    void planProbe(Suspicion suspicion, long delay, long now, Outbox out) {
        suspicion.planProbe(now + delay);
        out.schedule(delay, timer(suspicion));
    }

    /** Lets the suspicion end as if it had all its confirmations. */
    void waiveConfirmations(Suspicion suspicion, long now, Outbox out) {
        if (suspicion.waiveConfirmations(now)) {
            schedule(suspicion, now, out);
        }
    }

    /** Counts a suspect's refusal. Until the process counts as gone, plans another probe, because it may be restarting. */
    void onRefusal(Member member, long at, long now, Outbox out) {
        Suspicion suspicion = doubts.suspicion(member.name());
        if (suspicion == null) {
            return;
        }
        suspicion.refused(at, now);
        if (!suspicion.gone(config.goneTimeoutNanos())) {
            planProbe(suspicion, Math.max(0, suspicion.nextConnection(config.goneTimeoutNanos()) - now), now, out);
        }
        schedule(suspicion, now, out);
    }

    private static Timer timer(Suspicion suspicion) {
        return new Timer.SuspicionTimeout(suspicion.member(), suspicion.incarnation());
    }

    // ---- when a timer fires

    void onTimeout(Timer.SuspicionTimeout timer, long now, Outbox out) {
        Suspicion suspicion = doubts.suspicion(timer.node());
        Member member = node.table().find(timer.node());
        if (suspicion == null || member == null || suspicion.incarnation() != timer.incarnation()) {
            return;
        }
        if (suspicion.takePlannedProbe(now)) {
            probeUnlessPaused(member, suspicion, now, out);
        }
        long deadlineOfSilence = suspicion.deadlineOfSilence();
        if (now < deadline(suspicion)) {
            remindIfDue(member, suspicion, now, out);
        } else if (now < deadlineOfSilence) {
            giveVerdict(suspicion, now, out);
        } else if (node.health().away(deadlineOfSilence, now, out)) {
            // The refutation may be among the packets that this node has not read yet.
            suspicion.repeatLastLook();
            postpone(suspicion, 1, now, out);
        } else if (suspicion.takeLastLook()) {
            prober.get().probe(member, now, out);
            // A probe takes one period, and one more for each point of poor health.
            postpone(suspicion, 1 + node.health().score(), now, out);
        } else {
            giveVerdict(suspicion, now, out);
        }
    }

    /** Right after a pause, the detector would discard any failed probe, except a further refusal. */
    private void probeUnlessPaused(Member member, Suspicion suspicion, long now, Outbox out) {
        if (node.health().hasJustResumed(now) && !suspicion.wasRefused()) {
            suspicion.skipProbe();
        } else {
            prober.get().probe(member, now, out);
        }
    }

    private void remindIfDue(Member member, Suspicion suspicion, long now, Outbox out) {
        boolean lastPeriod = now >= deadline(suspicion) - config.protocolPeriodNanos();
        if (lastPeriod && sendsReminder(suspicion) && suspicion.takeReminder()) {
            prober.get().remind(member, now, out);
        }
    }

    private boolean sendsReminder(Suspicion suspicion) {
        return config.secondOpinions() > 0 && !suspicion.accusedBy(node.name());
    }

    private void postpone(Suspicion suspicion, int periods, long now, Outbox out) {
        suspicion.notBefore(now + periods * config.protocolPeriodNanos());
        schedule(suspicion, now, out);
    }

    private void giveVerdict(Suspicion suspicion, long now, Outbox out) {
        Message.Dead verdict = new Message.Dead(suspicion.member(), suspicion.incarnation(), node.name());
        verdicts.onDead(verdict, now, out);
        if (doubts.suspicion(suspicion.member()) != null) {
            // The verdict was ignored, because this node has been wrong too often or the member is restarting.
            // Neither lasts, so try again.
            out.schedule(config.protocolPeriodNanos() * config.suspicionMult(), timer(suspicion));
        } else if (suspicion.gone(config.goneTimeoutNanos())) {
            // Few members have seen the refusals. The others would wait for their own, later deadlines.
            rumors.mail(verdict);
            if (Suspicion.confirmationsWanted(
                            config.confirmations(), node.table().live())
                    == 0) {
                // The last member that could have confirmed is gone.
                doubts.suspicions().forEach(other -> waiveConfirmations(other, now, out));
            }
        }
    }
}
