package dev.hearsay.core.detector;

import dev.hearsay.core.Address;
import dev.hearsay.core.AnswerBudget;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.Timer;
import dev.hearsay.core.dissemination.BusyMembers;
import dev.hearsay.core.dissemination.Gossip;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.Membership;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Peers.Ability;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The other side of probing: answers the pings of others, and pings on their behalf (SWIM, section 3.1). What it sends in
 * answer to a packet stays within the {@link AnswerBudget}.
 */
public final class PingResponder {
    /** Most pings in flight on behalf of others. A further request is dropped, and its sender sees silence. A guess. */
    static final int MAX_RELAYS = 1024;

    /** How long an ack with a verdict may be in spite of the budget: less than one with a coordinate. */
    private static final int MAX_VERDICT_BYTES = 128;

    private final NodeContext node;
    private final Membership membership;
    private final Gossip gossip;
    private final AnswerBudget answers;
    private final ProbePayloads payloads;
    private final Counters counters;
    private final RoundTrips roundTrips;

    /** Pings on behalf of others in flight, by their number: memberlist's ack carries nothing else. */
    private final Map<Integer, Relay> relays = new HashMap<>();

    private int lastPing;

    /** Whom to tell, under which number, and how long the answer may be. */
    private record Relay(Address requester, int sequence, boolean nack, int answerBytes) {}

    /**
     * Makes the answering side.
     *
     * @param lastPing a random start for the numbers of this node's pings, so that a replayed ack from before a restart
     *     matches none
     */
    public PingResponder(
            NodeContext node,
            Membership membership,
            Gossip gossip,
            AnswerBudget answers,
            ProbePayloads payloads,
            int lastPing) {
        this.node = node;
        this.membership = membership;
        this.gossip = gossip;
        this.answers = answers;
        this.payloads = payloads;
        this.counters = node.counters();
        this.lastPing = lastPing;
        this.roundTrips = new RoundTrips(node.config());
    }

    /** Returns whether a ping names another member than this node. */
    public boolean isMisdirected(Message.Ping ping) {
        return !ping.target().isEmpty()
                && !ping.target().equals(membership.self().name());
    }

    /** Answers a ping. A verdict on the pinger, which it should refute, takes the place of the coordinate. */
    public void onPing(Address from, Message.Ping ping, Message.@Nullable Suspect verdict, Outbox out) {
        if (isMisdirected(ping)) {
            counters.count(Counter.PINGS_MISDIRECTED);
            return;
        }
        // This node may receive its own ping, if another member announces the same address. That does not count.
        counters.add(
                Counter.PINGS_RECEIVED, ping.source().equals(membership.self().name()) ? 0 : 1);
        Address pinger = orElse(ping.sourceAddress(), from);
        Message.Ack ack = payloads.ack(ping);
        if (verdict != null && answerWithVerdict(pinger, ack, verdict, out)) {
            return;
        }
        Message full = owesNotice(pinger) ? new Message.Compound(List.of(BusyMembers.NOTICE, ack)) : ack;
        int bytes = gossip.bytes(full);
        if (bytes <= answers.left()) {
            answer(pinger, full, roomFor(full, from, ping.source()), out);
        } else if (answers.whole() && (ack.compact() || isMember(ping.source(), pinger))) {
            answer(pinger, full, bytes, out);
        } else {
            Message bare = new Message.Ack(ping.sequence(), null);
            answer(pinger, bare, roomFor(bare, from, ping.source()), out);
        }
    }

    /** The ack of a node that is behind may come too late. The notice beside it still shows that the node runs. */
    private boolean owesNotice(Address pinger) {
        Member member = node.health().isBehind() ? node.table().find(pinger) : null;
        return member != null && node.peers().can(member, Ability.BUSY_NOTICES);
    }

    /** Leaves no room for news in the answer to a stranger, which may belong to another cluster and would merge with this one. */
    private int roomFor(Message answer, Address from, String source) {
        return gossip.hasNews() && membership.strangers().isStranger(from, source)
                ? Math.min(gossip.bytes(answer), answers.left())
                : answers.left();
    }

    private boolean answerWithVerdict(Address pinger, Message.Ack ack, Message.Suspect verdict, Outbox out) {
        Message both = new Message.Compound(List.of(verdict, new Message.Ack(ack.sequence(), null)));
        int bytes = gossip.bytes(both);
        boolean fits = bytes <= answers.left() || (answers.whole() && bytes <= MAX_VERDICT_BYTES);
        return fits && answer(pinger, both, bytes, out);
    }

    /**
     * Returns whether a pinger is a live member. A member gets the coordinate even if that makes the ack longer than
     * its unauthenticated ping, or coordinates would need encryption. A forger gains those bytes once a packet, and
     * only against a member.
     */
    private boolean isMember(String name, Address address) {
        Member member = node.table().find(name);
        return member != null && member.state().live() && member.address().equals(address);
    }

    /** Answers a ping over a stream, unless it is for another member. */
    public void onStreamPing(long stream, Message.Ping ping, Outbox out) {
        if (isMisdirected(ping)
                || (ping.sourceAddress() != null && membership.strangers().isForeign(ping.sourceAddress()))) {
            counters.count(Counter.PINGS_MISDIRECTED);
            return;
        }
        counters.count(Counter.STREAM_PINGS_RECEIVED);
        out.reply(stream, new StreamMessage.StreamAck(ping.sequence()));
    }

    /** Pings a third member on the requester's behalf. */
    public void onIndirectPing(Address from, Message.IndirectPing request, Outbox out) {
        Address requester = orElse(request.sourceAddress(), from);
        Member target = node.table().find(request.target());
        if (target == null || !target.address().equals(request.targetAddress()) || requester.equals(target.address())) {
            // A target that is no member may be the victim of a forged request. The nack shows the requester that this
            // node is alive.
            counters.count(Counter.RELAYS_REFUSED);
            if (request.nack()) {
                Message nack = new Message.Nack(request.sequence());
                answer(requester, nack, roomFor(nack, from, request.source()), out);
            }
            return;
        }
        Message.Ack later = new Message.Ack(request.sequence(), null);
        int own = nextPing();
        // Target and requester are different members, so each may get the whole remaining budget.
        int most = answers.left();
        int reserved = answers.reserve(gossip.bytes(later));
        if (relays.size() >= MAX_RELAYS) {
            counters.count(Counter.RELAYS_DROPPED);
            return;
        }
        relays.put(own, new Relay(requester, request.sequence(), request.nack(), reserved));
        if (reserved > 0 && answer(target.address(), pingFor(target, own, most), most, out)) {
            out.schedule(roundTrips.relayTimeout(target), new Timer.RelayTimeout(own));
            return;
        }
        relays.remove(own);
        if (request.nack()) {
            answer(requester, new Message.Nack(request.sequence()), Math.max(reserved, answers.left()), out);
        }
    }

    /** Returns the ping for a relay. It leaves out this node's name if that would make it longer than the request. */
    private Message.Ping pingFor(Member target, int number, int most) {
        Member self = membership.self();
        Message.Ping ping = new Message.Ping(number, target.name(), self.name(), self.address());
        return gossip.bytes(ping) <= most ? ping : new Message.Ping(number, target.name(), "", null);
    }

    /** Sends an answer of at most {@code most} bytes, with any news that fits. Returns false if it may not be sent. */
    private boolean answer(Address to, Message message, int most, Outbox out) {
        if (!node.admission().reaches(to)) {
            counters.count(Counter.ANSWERS_REFUSED);
            return false;
        }
        int sent = gossip.answer(to, message, most, out);
        if (sent == 0) {
            counters.count(Counter.ANSWERS_WITHHELD);
            return false;
        }
        answers.spend(sent);
        return true;
    }

    ProbePayloads payloads() {
        return payloads;
    }

    /** Returns the measured round trips, which the failure detector shares. */
    RoundTrips roundTrips() {
        return roundTrips;
    }

    /** Returns the number of this node's next ping, its own or one on behalf of others. */
    int nextPing() {
        return ++lastPing;
    }

    /** Relays an ack to the member that requested the ping. Returns false if nobody did. */
    boolean onAck(Message.Ack ack, Outbox out) {
        Relay relay = relays.remove(ack.sequence());
        if (relay == null) {
            return false;
        }
        answer(relay.requester(), new Message.Ack(relay.sequence(), null), relay.answerBytes(), out);
        return true;
    }

    /** Sends the requester a nack, if it wants one, after a relayed ping has timed out. */
    public void onRelayTimeout(Timer.RelayTimeout timer, Outbox out) {
        Relay relay = relays.remove(timer.sequence());
        if (relay != null && relay.nack()) {
            answer(relay.requester(), new Message.Nack(relay.sequence()), relay.answerBytes(), out);
        }
    }

    private static Address orElse(@Nullable Address stated, Address from) {
        return stated == null ? from : stated;
    }
}
