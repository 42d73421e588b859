package dev.hearsay.core;

import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.WorkBudget.Work;
import dev.hearsay.core.dissemination.Waves;
import dev.hearsay.core.membership.Intents;

/** Routes each packet and timer to its component, and decides nothing itself. */
final class Router implements Message.Receiver, Timer.Handler {
    private final Node node;

    Router(Node node) {
        this.node = node;
    }

    /** Lets the components react to what an input has changed. */
    void afterInput(long now, Outbox out) {
        node.waves.afterInput();
        node.queries.afterInput(out);
        node.forwarding.afterInput(node.health.budget().wouldAllow(Work.FORWARDING, now), now, out);
        node.gossip.tickIfNews(now, out);
        node.reconnects.afterInput(out);
    }

    @Override
    public void onPing(Address from, Message.Ping ping, long now, Outbox out) {
        node.responder.onPing(from, ping, node.reconnects.verdictOnPinger(from, ping), out);
        node.pingers.onPing(from, ping, now, out);
        node.state.sources().onPing(from, ping);
    }

    @Override
    public void onIndirectPing(Address from, Message.IndirectPing request, long now, Outbox out) {
        node.responder.onIndirectPing(from, request, out);
    }

    @Override
    public void onAck(Address from, Message.Ack ack, long now, Outbox out) {
        if (node.reconnects.onAck(ack, out) || node.state.sources().onAck(from, ack)) {
            return;
        }
        if (ack.compact() && node.detector.awaits(ack.sequence())) {
            node.state.onHint(from, ack.stateSum(), now, out);
        }
        node.detector.onAck(from, ack, now, out);
    }

    @Override
    public void onNack(Address from, Message.Nack nack, long now, Outbox out) {
        node.detector.onNack(nack, now, out);
    }

    @Override
    public void onSuspect(Address from, Message.Suspect suspect, long now, Outbox out) {
        node.suspicions.onSuspect(suspect, now, out);
    }

    @Override
    public void onAlive(Address from, Message.Alive alive, long now, Outbox out) {
        if (!node.pingers.intercepts(from, alive, now, out)) {
            node.membership.onAlive(from, alive, now, out);
        }
    }

    @Override
    public void onDead(Address from, Message.Dead dead, long now, Outbox out) {
        node.suspicions.onDead(dead, now, out);
    }

    @Override
    public void onCompound(Address from, Message.Compound compound, long now, Outbox out) {
        for (Message part : compound.parts()) {
            part.deliver(from, this, now, out);
            if (part instanceof Message.Ping ping
                    && (node.responder.isMisdirected(ping)
                            || node.membership.strangers().isStranger(from, ping))) {
                // The rest was meant for an earlier owner of this address, perhaps of another cluster.
                return;
            }
        }
    }

    @Override
    public void onLeaveIntent(Address from, Message.LeaveIntent intent, long now, Outbox out) {
        node.intents.onLeave(new Message.BoundLeaveIntent(intent, Intents.UNBOUND, false), node.membership, now, out);
    }

    @Override
    public void onBoundLeaveIntent(Address from, Message.BoundLeaveIntent bound, long now, Outbox out) {
        node.intents.onLeave(bound, node.membership, now, out);
    }

    @Override
    public void onJoinIntent(Address from, Message.JoinIntent intent, long now, Outbox out) {
        node.intents.onJoin(intent, node.membership, out);
    }

    @Override
    public void onUserEvent(Address from, Message.UserEvent event, long now, Outbox out) {
        node.userEvents.onEvent(event, out);
    }

    @Override
    public void onQuery(Address from, Message.Query query, long now, Outbox out) {
        node.replies.onQuery(query, now, out);
    }

    @Override
    public void onQueryAnswer(Address from, Message.QueryAnswer answer, long now, Outbox out) {
        node.queries.onAnswer(answer, out);
    }

    @Override
    public void onRelay(Address from, Message.Relay relay, long now, Outbox out) {
        node.replies.onRelay(relay, out);
    }

    @Override
    public void onUser(Address from, Message.User message, long now, Outbox out) {
        node.userMessages.onMessage(message, out);
    }

    @Override
    public void onExtension(Address from, Message.Extension frame, long now, Outbox out) {
        if (frame.equals(Waves.MARK)) {
            node.waves.expectMail();
        } else {
            node.counters.count(Counter.EXTENSIONS_UNKNOWN);
        }
    }

    @Override
    public void onHeartbeats(Address from, Message.Heartbeats heartbeats, long now, Outbox out) {
        node.heartbeats.onHeartbeats(heartbeats, now, out);
    }

    @Override
    public void onHeartbeatTick(long now, Outbox out) {
        node.heartbeats.onTick(now, out);
    }

    @Override
    public void onState(Address from, Message.State state, long now, Outbox out) {
        node.state.onPacket(from, state.frame(), now, out);
    }

    @Override
    public void onStateRound(Timer.StateRound timer, long now, Outbox out) {
        node.state.onRound(timer, now, out);
    }

    @Override
    public void onStateExchangeTick(long now, Outbox out) {
        node.state.onExchangeTick(now, out);
    }

    @Override
    public void onStateHandoffTick(long now, Outbox out) {
        node.state.onHandoffTick(now, out);
    }

    @Override
    public void onProtocolPeriod(long now, Outbox out) {
        node.detector.onProtocolPeriod(now, out);
        node.membership.tendDamped(now, out);
        node.intents.onProtocolPeriod(node.membership);
        node.listRepair.onProtocolPeriod(now, out);
    }

    @Override
    public void onVerification(Timer.Verification timer, long now, Outbox out) {
        node.detector.onVerification(timer, now, out);
    }

    @Override
    public void onProbeTimeout(Timer.ProbeTimeout timer, long now, Outbox out) {
        node.detector.onProbeTimeout(timer, now, out);
    }

    @Override
    public void onProbeEnd(Timer.ProbeEnd timer, long now, Outbox out) {
        node.detector.onProbeEnd(timer, now, out);
    }

    @Override
    public void onRelayTimeout(Timer.RelayTimeout timer, long now, Outbox out) {
        node.responder.onRelayTimeout(timer, out);
    }

    @Override
    public void onSuspicionTimeout(Timer.SuspicionTimeout timer, long now, Outbox out) {
        node.suspicions.onTimeout(timer, now, out);
        // Timers pile up during a pause. The first one that finds the catch-up due runs or postpones it.
        onCatchUp(now, out);
    }

    @Override
    public void onCatchUp(long now, Outbox out) {
        if (node.suspicions.catchUp().takeDuePushPull(now, out) && node.affords(Work.COMPARISON, now)) {
            node.antiEntropy.catchUp(out);
        }
    }

    @Override
    public void onGossipTick(long now, Outbox out) {
        node.gossip.onTick(now, out);
        node.departure.onGossiped(now, out);
    }

    @Override
    public void onMail(Timer.Mail timer, long now, Outbox out) {
        node.mailBatch.onTimer(timer, now, out);
    }

    @Override
    public void onForward(Timer.Forward timer, long now, Outbox out) {
        if (node.forwarding.takeDueRound(timer) && node.affords(Work.FORWARDING, now)) {
            node.forwarding.sendRound(now, out);
        }
    }

    @Override
    public void onGuardTick(long now, Outbox out) {
        node.guards.onTick(now, out);
    }

    @Override
    public void onPushPullTick(long now, Outbox out) {
        node.antiEntropy.onPushPullTick(out);
    }

    @Override
    public void onReconnectTick(long now, Outbox out) {
        node.antiEntropy.onReconnectTick(out);
    }

    @Override
    public void onReconnectPing(long now, Outbox out) {
        node.reconnects.onTimer(now, out);
    }

    @Override
    public void onReapTick(long now, Outbox out) {
        node.reaper.reap(now, out);
        node.membership.forgetFlaps(now);
        out.schedule(Node.REAP_INTERVAL_NANOS, new Timer.ReapTick());
    }

    @Override
    public void onLeaveTimeout(Timer.LeaveTimeout timer, long now, Outbox out) {
        node.departure.onTimeout(timer, now, out);
    }

    @Override
    public void onQueryDeadline(Timer.QueryDeadline timer, long now, Outbox out) {
        node.queries.onDeadline(timer, out);
    }
}
