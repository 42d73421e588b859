package dev.hearsay.core.detector;

import dev.hearsay.core.Address;
import dev.hearsay.core.Config;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.LocalHealth;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Reach;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.Timer;
import dev.hearsay.core.coordinate.Coordinates;
import dev.hearsay.core.dissemination.Gossip;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.Membership;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Suspicions;
import java.util.List;

/**
 * Probes one member each protocol period (SWIM, section 3.1): pings it; if it stays silent, asks k others to ping it and
 * tries a stream; if the period ends without any answer, tells the {@link Suspicions}. Members are taken in a shuffled round, so
 * that each is reached within 2n - 1 periods (section 4.3).
 *
 * <pre>
 *   this            target          helpers
 *    |--- ping -------&gt;|               |      at 0
 *    |&lt;-- ack ---------|               |
 *    |--- indirectPing ---------------&gt;|      at probeTimeout, if silent
 *    |                 |&lt;---- ping ----|
 *    |                 |----- ack ----&gt;|
 *    |&lt;-------------------- ack, nack --|
 *    |=== ping over a stream =&gt;|              at the same time
 * </pre>
 *
 * <p>Members that somebody doubts are probed besides, with ping and stream at once ({@link #probe}). Whose turn it is says {@link ProbeTargets}.
 */
public final class FailureDetector implements Suspicions.Prober {
    /** Marks the numbers of the detector's streams, so that nobody else's can be meant. */
    private static final long STREAMS = 1L << 32;

    private static final int NACK_SINCE_PROTOCOL = 4;
    private static final int STREAM_PING_SINCE_PROTOCOL = 3;

    private final NodeContext node;
    private final Config config;
    private final LocalHealth health;
    private final Counters counters;
    private final Membership membership;
    private final Suspicions suspicions;
    private final Gossip gossip;
    private final PingResponder responder;
    private final RoundTrips roundTrips;
    private final Coordinates coordinates;
    private final Probes probes;
    private final HelperSelection helpers;
    private final ProbeTargets targets;
    private final ReachMonitor reach;

    /** Makes a detector; {@link #start} begins probing. Whom the heartbeats judge need not be probed in turn. */
    public FailureDetector(
            NodeContext node,
            Membership membership,
            Gossip gossip,
            PingResponder responder,
            Coordinates coordinates,
            Heartbeats heartbeats) {
        this.node = node;
        this.config = node.config();
        this.health = node.health();
        this.counters = node.counters();
        this.membership = membership;
        this.suspicions = membership.suspicions();
        this.gossip = gossip;
        this.responder = responder;
        this.roundTrips = responder.roundTrips();
        this.coordinates = coordinates;
        this.probes = new Probes(counters);
        this.helpers = new HelperSelection(node, coordinates);
        this.targets = new ProbeTargets(node, membership.restarts(), probes, heartbeats::judges);
        this.reach = new ReachMonitor(node, membership, targets);
    }

    /** The first period begins at a random phase. */
    public void start(long now, Outbox out) {
        targets.start(now);
        reach.start(now);
        out.schedule(node.random().delayBelow(config.protocolPeriodNanos()), new Timer.ProtocolPeriod());
    }

    /** Begins the next probe of the round. */
    public void onProtocolPeriod(long now, Outbox out) {
        health.advance(now);
        reach.onPeriod(now, out);
        List<Member> turns = targets.next(now);
        int slowness = turns.size() == 1 ? health.score() + 1 : 1;
        turns.forEach(member -> probeInTurn(member, now, out));
        out.schedule(config.protocolPeriodNanos() * slowness, new Timer.ProtocolPeriod());
    }

    private void probeInTurn(Member target, long now, Outbox out) {
        Probe probe = new Probe(target, responder.nextPing(), Probe.Reason.ROUND, now);
        if (probes.begin(probe)) {
            send(probe, now, out);
        }
    }

    /** How this node stands with the others, as far as it can tell. */
    public Reach reach() {
        return reach.verdict();
    }

    /** After each timer: whether anybody is there. */
    public void look(long now, Outbox out) {
        reach.look(now, out);
    }

    /**
     * There is reason to doubt that this member lives: probes it, by ping and stream at once. No effect if it is not
     * live, or if so many are being verified already that it must wait for its turn. The probe is sent by a timer that is
     * due at once, and not as an answer to the packet that raised the doubt: no packet may cause more bytes than it has.
     */
    @Override
    public void probe(Member member, long now, Outbox out) {
        Member known = node.table().find(member.name());
        if (known != null
                && known.claimed().live()
                && !node.isSelf(known)
                && !membership.restarts().awaited(known, now)) {
            Probe probe = new Probe(known, responder.nextPing(), Probe.Reason.DOUBT, now);
            if (probes.begin(probe)) {
                out.schedule(0, new Timer.Verification(probe.number()));
            }
        }
    }

    /** Somebody was doubted a moment ago. */
    public void onVerification(Timer.Verification timer, long now, Outbox out) {
        Probe probe = probes.find(timer.sequence());
        if (probe != null) {
            send(probe, now, out);
            openStream(probe, out);
        }
    }

    /**
     * The member is about to be given up, and this node relies on what others say: a ping tells it once more that it is
     * accused. If it answers, it lives.
     */
    @Override
    public void remind(Member member, long now, Outbox out) {
        Probe probe = new Probe(member, responder.nextPing(), Probe.Reason.REMINDER, now);
        if (probes.begin(probe)) {
            send(probe, now, out);
        }
    }

    private void send(Probe probe, long now, Outbox out) {
        Member target = probe.target();
        int slowness = health.score() + 1;
        probe.begin(now, config.protocolPeriodNanos() * slowness, roundTrips.timeout(target) * slowness);
        Message.Ping ping = responder.payloads().shorten(pingOf(probe), target);
        if (config.buddySystem() && target.claimed() == MemberState.SUSPECT) {
            // Whoever is accused must hear of it first (Lifeguard's buddy system, section IV-C).
            Message.Suspect accusation = new Message.Suspect(
                    target.name(), target.incarnation(), membership.self().name());
            out.send(target.address(), new Message.Compound(List.of(ping, accusation)));
        } else {
            gossip.sendWithNews(target.address(), ping, out);
        }
        out.schedule(probe.pingTime(), new Timer.ProbeTimeout(probe.number()));
        out.schedule(probe.due() - now, new Timer.ProbeEnd(probe.number()));
    }

    private Message.Ping pingOf(Probe probe) {
        Member self = membership.self();
        return new Message.Ping(probe.number(), probe.target().name(), self.name(), self.address());
    }

    /** The direct ping has had its chance: ask others, and try a stream. */
    public void onProbeTimeout(Timer.ProbeTimeout timer, long now, Outbox out) {
        Probe probe = probes.find(timer.sequence());
        if (probe == null || probe.helpersAsked() || probe.reason() == Probe.Reason.REMINDER) {
            return;
        }
        if (probe.refused()) {
            concludeRefused(probe, now, out);
            return;
        }
        roundTrips.unanswered(probe.target());
        askOthers(probe, now, out);
    }

    /**
     * A packet to that address did not leave this machine: whoever is probed there cannot answer it, so the rest is tried at
     * once. If the packets to the helpers fail as well, their nacks are missing, which is evidence against this node.
     */
    public void onSendFailed(Address to, long now, Outbox out) {
        Probe probe = probes.unaskedAt(to);
        if (probe != null) {
            counters.count(Counter.PINGS_UNSENT);
            askOthers(probe, now, out);
        }
    }

    /** Helpers and a stream, beside the ping. */
    private void askOthers(Probe probe, long now, Outbox out) {
        askHelpers(probe, out);
        if (!probe.streamOpened()) {
            openStream(probe, out);
        }
        // A stream takes two round trips. Who is silent for less than the whole probe timeout need not be suspected.
        long share = (probe.due() - probe.begun()) / config.protocolPeriodNanos() * config.probeTimeoutNanos();
        long ripe = Math.max(now + 2 * probe.pingTime(), probe.begun() + share);
        if (ripe < probe.due()) {
            out.schedule(ripe - now, new Timer.ProbeEnd(probe.number()));
        }
    }

    private void askHelpers(Probe probe, Outbox out) {
        Member target = probe.target();
        Member self = membership.self();
        probe.askHelpers();
        for (Member helper : helpers.choose(target)) {
            boolean nack = helper.versions().protocolMax() >= NACK_SINCE_PROTOCOL;
            probe.expectHelper(nack);
            gossip.sendWithNews(
                    helper.address(),
                    new Message.IndirectPing(
                            probe.number(), target.name(), target.address(), nack, self.name(), self.address()),
                    out);
        }
    }

    private void openStream(Probe probe, Outbox out) {
        if (config.streamProbes() && probe.target().versions().protocolMax() >= STREAM_PING_SINCE_PROTOCOL) {
            probe.openStream();
            out.open(
                    STREAMS | (probe.number() & 0xFFFF_FFFFL),
                    probe.target().address(),
                    new StreamMessage.StreamPing(pingOf(probe)));
        }
    }

    /** An answer: to this node's own probe, or to a ping on somebody's behalf. */
    public void onAck(Address from, Message.Ack ack, long now, Outbox out) {
        counters.count(Counter.ACKS_RECEIVED);
        if (responder.onAck(ack, out)) {
            return;
        }
        Probe probe = probes.find(ack.sequence());
        // What a helper passes on has the same number: it says nothing about the time to the member.
        if (probe != null
                && (!probe.helpersAsked() || from.equals(probe.target().address()))) {
            roundTrips.answered(probe.target(), now - probe.begun());
            coordinates.observe(probe.target(), ack.coordinate(), now - probe.begun());
        }
        answered(ack.sequence(), now, out);
    }

    /** A helper is there and says that the target did not answer it. */
    public void onNack(Message.Nack nack, long now, Outbox out) {
        counters.count(Counter.ACKS_RECEIVED);
        Probe probe = probes.find(nack.sequence());
        if (probe == null) {
            counters.count(Counter.ACKS_STALE);
            return;
        }
        probe.nack();
        concludeIfExhausted(probe, now, out);
    }

    /** Whether the probe with that number is in flight. */
    public boolean awaits(int sequence) {
        return probes.find(sequence) != null;
    }

    /** Whether a stream with that number was opened here. */
    public boolean owns(long stream) {
        return (stream & STREAMS) != 0;
    }

    /** The target answered over the stream: packets do not get through, but it lives. */
    public void onStreamAck(StreamMessage.StreamAck ack, long now, Outbox out) {
        answered(ack.sequence(), now, out);
    }

    /**
     * If nobody listens at the target's address, its machine refuses the stream; if the process dies meanwhile, the stream
     * breaks, and a second one is refused. Once the ping has had its chance, too (a firewall may refuse streams, and let
     * packets pass), waiting for the rest of the period would add nothing.
     */
    public void onStreamFailed(long stream, StreamFailure failure, long now, Outbox out) {
        Probe probe = probes.find((int) stream);
        if (probe == null) {
            return;
        }
        if (failure == StreamFailure.CLOSED && !probe.broken()) {
            openStream(probe, out);
        } else if (failure == StreamFailure.REFUSED || failure == StreamFailure.CLOSED) {
            probe.refuse(now);
            // The refusal took a round trip, so the ping is not given more than the least that pings are given.
            long chance = Math.min(probe.pingTime(), roundTrips.least() * (health.score() + 1));
            if (probe.helpersAsked()
                    || now - probe.begun() >= chance
                    || suspicions.awaitsLastRefusal(probe.target().name(), now)) {
                concludeRefused(probe, now, out);
            } else {
                out.schedule(probe.begun() + chance - now, new Timer.ProbeTimeout(probe.number()));
            }
        }
    }

    private void answered(int number, long now, Outbox out) {
        Probe probe = probes.end(number);
        if (probe != null) {
            counters.count(Counter.PROBES_ANSWERED);
            targets.onAnswer(now);
            suspicions.onAnswer(probe.target().name(), now, out);
            health.add(-1);
        } else {
            counters.count(Counter.ACKS_STALE);
        }
    }

    /** The probe's time is over, or all that a stream needs. */
    public void onProbeEnd(Timer.ProbeEnd timer, long now, Outbox out) {
        Probe probe = probes.find(timer.sequence());
        if (probe != null && now < probe.due()) {
            probe.ripen();
            concludeIfExhausted(probe, now, out);
        } else if (probe != null) {
            concludeUnanswered(probe, now, out);
        }
    }

    private void concludeIfExhausted(Probe probe, long now, Outbox out) {
        if (probe.exhausted()) {
            concludeUnanswered(probe, now, out);
        }
    }

    /** Accuses nobody if this node was away itself: the answers may be among the packets it has not read yet. */
    private void concludeUnanswered(Probe probe, long now, Outbox out) {
        probes.end(probe.number());
        if (probe.reason() == Probe.Reason.REMINDER) {
            return;
        }
        if (withheld(probe.due(), now, out)) {
            return;
        }
        health.add(probe.evidenceAgainstSelf());
        report(probe, false, now, out);
    }

    /** The refusal is true however late it is heard, but the ping's silence is part of the evidence. */
    private void concludeRefused(Probe probe, long now, Outbox out) {
        probes.end(probe.number());
        long due = probe.helpersAsked() ? now : probe.begun() + probe.pingTime();
        if (!withheld(due, now, out)) {
            report(probe, true, now, out);
        }
    }

    /** Whether this node was away when an answer was due: then it accuses nobody of silence. */
    private boolean withheld(long due, long now, Outbox out) {
        boolean away = health.away(due, now, out);
        if (away) {
            counters.count(Counter.ACCUSATIONS_WITHHELD);
            health.add(1);
        }
        return away;
    }

    private void report(Probe probe, boolean refused, long now, Outbox out) {
        targets.onSilence(probe);
        Member known = node.table().find(probe.target().name());
        // Whoever has moved meanwhile was not asked.
        boolean asked = known != null && known.address().equals(probe.target().address());
        if (known != null && asked && known.claimed().live()) {
            counters.count(Counter.PROBES_FAILED);
            boolean spokeMeanwhile = known.incarnation() != probe.target().incarnation();
            if (refused && spokeMeanwhile) {
                // The refusal may be older than a restart, and says nothing about the new process.
                probe(known, now, out);
            } else if (refused) {
                suspicions.onRefusal(known, probe.refusedAt(), now, out);
            } else {
                suspicions.onSilence(known, spokeMeanwhile ? 0 : now - probe.begun(), now, out);
            }
        }
    }
}
