package dev.hearsay.core;

import dev.hearsay.core.detector.Guards;
import dev.hearsay.core.dissemination.Dissemination;
import dev.hearsay.core.dissemination.Forwarding;
import dev.hearsay.core.dissemination.Gossip;
import dev.hearsay.core.dissemination.Waves;
import dev.hearsay.core.membership.Intents;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.Membership;
import dev.hearsay.core.membership.NodeContext;
import org.jspecify.annotations.Nullable;

/**
 * Takes this node out of the cluster in two steps: first Serf's leave intent, then memberlist's farewell. In the other
 * order, a Serf agent would show this node as failed. Each step ends when its message has been sent to the transmit
 * limit, or at a timeout. That message goes before all other news, and in a {@linkplain Waves wave} also by mail.
 *
 * <p>A node that only restarts announces that in a single step.
 *
 * <p>A node whose address has changed takes both steps, and then comes back at the new address. memberlist accepts a
 * new address only from a member that has left ({@code aliveNode}), and otherwise sees a conflict. In its own table the
 * node never leaves.
 */
final class Departure {
    private enum Step {
        STAYING,
        ANNOUNCING,
        FAREWELL,
        GONE
    }

    private final NodeContext node;
    private final Membership membership;
    private final Intents intents;
    private final Dissemination dissemination;
    private final Gossip gossip;
    private final Forwarding forwarding;
    private final Waves waves;
    private final Guards guards;

    private Step step = Step.STAYING;

    /** Counts the steps begun, to recognize the timer of an earlier one. */
    private int begun;

    /** The rounds of gossip that the farewell has taken, less the rounds waited since. */
    private int echoes;

    /** The new address at which this node comes back; null unless it is moving. */
    private @Nullable Address destination;

    Departure(
            NodeContext node,
            Membership membership,
            Intents intents,
            Dissemination dissemination,
            Gossip gossip,
            Forwarding forwarding,
            Waves waves,
            Guards guards) {
        this.node = node;
        this.membership = membership;
        this.intents = intents;
        this.dissemination = dissemination;
        this.gossip = gossip;
        this.forwarding = forwarding;
        this.waves = waves;
        this.guards = guards;
    }

    /** Begins to leave; no effect if already begun. */
    void begin(long now, Outbox out) {
        if (destination != null) {
            arrive(destination, out);
        }
        if (step != Step.STAYING) {
            return;
        }
        membership.beginLeave();
        intents.announceLeave(name(), false, membership, now, out);
        enter(Step.ANNOUNCING, now, out);
    }

    /** Announces new metadata. Metadata that announces a restart is sent like a farewell. */
    void updateMeta(Bytes meta, long now, Outbox out) {
        if (!membership.restarts().announced(meta)) {
            membership.updateMeta(meta, out);
            Member self = membership.self();
            if (!membership.leaving()
                    && !waves.mailIsTooCostly(self)
                    && !waves.mailInWave(self, self.toAlive(), now, out)) {
                forwarding.mailIfQuiet(self.toAlive(), now, out);
            }
            return;
        }
        if (destination != null) {
            arrive(destination, out);
        }
        if (step == Step.STAYING) {
            membership.updateMeta(meta, out);
            guards.tell(membership.self().toAlive(), out);
            // A member that gossip misses would suspect this node at its next probe.
            gossip.mailOwn(membership.self().toAlive(), out);
            enter(Step.FAREWELL, now, out);
        }
    }

    /** Moves this node to a new address, and tells the others. No effect on a node that is leaving. */
    void move(Address to, long now, Outbox out) {
        if (destination != null) {
            destination = to;
        } else if (step == Step.STAYING && !to.equals(membership.self().address())) {
            start(to, now, out);
        }
    }

    private void start(Address to, long now, Outbox out) {
        if (alone()) {
            membership.arrive(to, out);
            return;
        }
        destination = to;
        membership.beginLeave();
        intents.announceMove(name());
        enter(Step.ANNOUNCING, now, out);
    }

    private void arrive(Address at, Outbox out) {
        destination = null;
        step = Step.STAYING;
        guards.letGo(out);
        membership.arrive(at, out);
        intents.announceJoin(name());
    }

    /**
     * Goes on to the next step if the message of this one has been sent often enough. Called after each round of
     * gossip.
     */
    void onGossiped(long now, Outbox out) {
        if (step == Step.ANNOUNCING && (alone() || !dissemination.spreading(true, name()))) {
            sayGoodbye(now, out);
        } else if (step == Step.FAREWELL && !alone() && dissemination.spreading(false, name())) {
            echoes++;
        } else if (step == Step.FAREWELL && heard()) {
            complete(out);
        }
        if (step == Step.ANNOUNCING || step == Step.FAREWELL) {
            // The steps count rounds, also those in which nothing is left to send.
            gossip.tickAgain(now, out);
        }
    }

    /**
     * Returns whether the farewell has had time to spread. A moving node waits as many rounds again as it sent it,
     * because memberlist sees a conflict if the arrival overtakes the farewell.
     */
    private boolean heard() {
        return destination == null || node.table().live() <= 2 || --echoes < 0;
    }

    /** Ends a step that has timed out, without waiting for its message. */
    void onTimeout(Timer.LeaveTimeout timer, long now, Outbox out) {
        if (timer.step() != begun) {
            return;
        }
        if (step == Step.ANNOUNCING) {
            sayGoodbye(now, out);
        } else if (step == Step.FAREWELL) {
            complete(out);
        }
    }

    private void sayGoodbye(long now, Outbox out) {
        if (destination == null) {
            membership.sayGoodbye(now, out);
        } else {
            membership.spreadGoodbye();
        }
        guards.sayGoodbye(out);
        enter(Step.FAREWELL, now, out);
    }

    private void complete(Outbox out) {
        if (destination != null) {
            arrive(destination, out);
        } else {
            step = Step.GONE;
            out.emit(new Event.LeaveCompleted());
        }
    }

    private void enter(Step next, long now, Outbox out) {
        step = next;
        echoes = 0;
        out.schedule(node.config().leaveTimeoutNanos(), new Timer.LeaveTimeout(++begun));
        Message message = dissemination.hurry(next == Step.ANNOUNCING, name());
        if (message != null) {
            waves.mailInWave(membership.self(), message, now, out);
            if (next == Step.ANNOUNCING) {
                // The farewell can overtake the intent's gossip, and only Serf's agents take that for a failure.
                waves.mailToSerf(membership.self(), message, out);
            }
        }
        gossip.round(now, out);
        onGossiped(now, out);
    }

    private String name() {
        return membership.self().name();
    }

    private boolean alone() {
        int others = node.table().live() - (membership.self().state().live() ? 1 : 0);
        return others == 0;
    }
}
