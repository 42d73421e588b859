package dev.hearsay.core.detector;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.HeartbeatConfig;
import dev.hearsay.core.LocalHealth;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;
import dev.hearsay.core.dissemination.Gossip;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.core.membership.Membership;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Peers;
import dev.hearsay.core.membership.Sampling;
import dev.hearsay.core.membership.Suspicions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * Suspects members whose heartbeats stop (van Renesse, Minsky, Hayden, Middleware 1998): each interval a node raises
 * its own counter, and sends the counters it knows to a few random members. A counter that is newer than the one known
 * is a heartbeat of its member, at the time it arrives. {@link PhiAccrual} and {@link HeartbeatRate}, or a fixed
 * timeout, decide how much silence is too much.
 *
 * <p>The paper sends all counters, so that the load of each member grows with the cluster. Here a packet has at most
 * {@link HeartbeatConfig#subsetBytes()} of them: its sender's own, and those of others in turn, in a random order that
 * is drawn fresh each round. While a packet has room for all, heartbeats come about once an interval; above, they come
 * later in proportion to the cluster.
 *
 * <p>It judges only members that announced to take part ({@link Peers.Ability#HEARTBEATS}). The others are left to
 * {@link FailureDetector}, which also probes any member that is in doubt.
 */
public final class Heartbeats {
    /**
     * Most members suspected in one interval; the rest follow in the next. A node that finds all silent may be deaf. A
     * guess.
     */
    static final int MAX_ACCUSATIONS = 32;

    private final NodeContext node;
    private final int packetBytes;
    private final HeartbeatConfig settings;
    private final MemberTable table;
    private final Membership membership;
    private final Suspicions suspicions;
    private final Gossip gossip;
    private final LocalHealth health;
    private final Counters counters;
    private @Nullable HeartbeatRate rate;

    /** All live and damped members but this node, by name: never more than the table has. */
    private final Map<String, HeartbeatState> states = new HashMap<>();

    /** The same states, by {@link HeartbeatState#key}. */
    private final Map<Long, HeartbeatState> byKey = new HashMap<>();

    /** The same states in sending order. Those before {@link #turn} have had their turn in this round. */
    private final List<HeartbeatState> turns = new ArrayList<>();

    private int turn;
    private int own;
    private long ticks;
    private long due;
    private long lastHeard;
    private int participants;

    /** Makes a component that does nothing unless it is {@linkplain HeartbeatConfig#selected() selected}. */
    public Heartbeats(NodeContext node, Membership membership, Gossip gossip) {
        this.node = node;
        this.packetBytes = node.config().filledBytes();
        this.settings = node.config().heartbeats();
        this.table = node.table();
        this.membership = membership;
        this.suspicions = membership.suspicions();
        this.gossip = gossip;
        this.health = node.health();
        this.counters = node.counters();
    }

    /** Made on first use, because most members probe instead. */
    private HeartbeatRate rate() {
        if (rate == null) {
            rate = new HeartbeatRate(settings);
        }
        return rate;
    }

    /** Schedules the first interval at a random phase. */
    public void start(long now, Outbox out) {
        if (settings.selected()) {
            lastHeard = now;
            schedule(node.random().delayBelow(rate().interval()), now, out);
        }
    }

    private void schedule(long delay, long now, Outbox out) {
        due = now + delay;
        out.schedule(delay, new Timer.HeartbeatTick());
    }

    /** Returns whether the member is judged here, so that it need not be probed. */
    public boolean judges(Member member) {
        HeartbeatState state = states.get(member.name());
        return state != null && state.arrivals != null && !state.damped;
    }

    /**
     * Returns how suspicious the member's silence is at this moment ({@link HeartbeatRate#phi}); empty if it is not
     * judged here.
     */
    public OptionalDouble phi(String member, long now) {
        HeartbeatState state = states.get(member);
        PhiAccrual arrivals = state == null ? null : state.arrivals;
        Member known = table.find(member);
        if (state == null
                || arrivals == null
                || state.damped
                || known == null
                || !known.claimed().live()) {
            return OptionalDouble.empty();
        }
        // A member that has come back or refuted since the last tick starts afresh.
        boolean fresh = known.incarnation() != state.claim.incarnation();
        return OptionalDouble.of(rate().phi(arrivals, fresh ? 0 : now - state.last));
    }

    /** Ends an interval: judges the silent members, and sends counters. */
    public void onTick(long now, Outbox out) {
        boolean away = health.away(due, now, out);
        health.advance(now);
        ticks++;
        own++;
        lookAtMembers(now);
        if (rate().next(participants, !away)) {
            health.add(-1);
        }
        judge(away, now, out);
        if (membership.self().state().live()) {
            send(out);
        }
        schedule(rate().interval(), now, out);
    }

    /** Handles a packet of counters, which may include this node's own. */
    public void onHeartbeats(Message.Heartbeats message, long now, Outbox out) {
        // Heartbeats that waited during a pause of this node say nothing about the members.
        boolean counts = !health.hasJustResumed(now);
        lastHeard = now;
        rate().packet(message.beats().size() - 1);
        long self = HeartbeatState.key(membership.self());
        for (int i = 0; i < message.beats().size(); i++) {
            Message.Beat beat = message.beats().get(i);
            HeartbeatState state = byKey.get(beat.member());
            if (state == null) {
                counters.add(Counter.HEARTBEATS_UNKNOWN, beat.member() == self ? 0 : 1);
            } else if (state.isNewer(beat.counter())) {
                counters.count(Counter.HEARTBEATS);
                state.beat(beat.counter(), counts, now);
                suspicions.onAnswer(state.name, now, out);
            }
        }
    }

    // ---- members

    /** Updates the states for members that have come, changed or gone. */
    private void lookAtMembers(long now) {
        participants = 0;
        for (int i = 0; i < table.size(); i++) {
            Member member = table.at(i);
            if (node.isSelf(member) || !member.claimed().live()) {
                continue;
            }
            HeartbeatState state = states.get(member.name());
            if (state == null) {
                state = new HeartbeatState(member, arrivals(member, null), now);
                states.put(member.name(), state);
                byKey.put(state.key, state);
                turns.add(state);
            } else if (!state.claim.equals(member.claim())) {
                byKey.remove(state.key);
                state.become(member, arrivals(member, state.arrivals), now);
                byKey.put(state.key, state);
            }
            state.seenAt = ticks;
            state.damped = !member.state().live();
            participants += state.arrivals == null || state.damped ? 0 : 1;
        }
        forgetTheGone();
    }

    private @Nullable PhiAccrual arrivals(Member member, @Nullable PhiAccrual before) {
        if (!node.peers().can(member, Peers.Ability.HEARTBEATS)) {
            return null;
        }
        return before == null ? rate().arrivals() : before;
    }

    private void forgetTheGone() {
        int kept = 0;
        int had = 0;
        for (int i = 0; i < turns.size(); i++) {
            HeartbeatState state = turns.get(i);
            if (state.seenAt == ticks) {
                had += i < turn ? 1 : 0;
                turns.set(kept++, state);
            } else {
                states.remove(state.name);
                byKey.remove(state.key);
            }
        }
        turns.subList(kept, turns.size()).clear();
        turn = had;
    }

    // ---- judging

    /** Accuses nobody if this node was away itself: the heartbeats may be among the packets it has not read yet. */
    private void judge(boolean away, long now, Outbox out) {
        int slowness = health.score() + 1;
        int accusations = 0;
        boolean deaf = false;
        for (int i = 0; i < turns.size() && accusations < MAX_ACCUSATIONS; i++) {
            HeartbeatState state = turns.get(i);
            PhiAccrual arrivals = state.arrivals;
            long silence = now - state.last;
            if (arrivals == null
                    || state.damped
                    || silence / slowness < rate().limit(arrivals)
                    || restarts(state, now)) {
                continue;
            }
            if (state.accused) {
                insist(state, now, out);
                continue;
            }
            if (away) {
                counters.count(Counter.ACCUSATIONS_WITHHELD);
                health.add(1);
                return;
            }
            accusations++;
            deaf |= lastHeard - state.last <= 0;
            accuse(state, now, out);
        }
        // Nobody else was heard either, so this node may be deaf (Lifeguard, section IV-A).
        if (deaf) {
            health.add(1);
            rate().outage();
        }
    }

    /** Returns whether the member has announced a restart. */
    private boolean restarts(HeartbeatState state, long now) {
        Member known = table.find(state.name);
        return known != null && membership.restarts().awaited(known, now);
    }

    /** The accusation may have been ignored, and no further heartbeat of a dead member would prompt another. */
    private void insist(HeartbeatState state, long now, Outbox out) {
        Member known = table.find(state.name);
        if (known != null) {
            suspicions.onLastingSilence(known, now, out);
        }
    }

    private void accuse(HeartbeatState state, long now, Outbox out) {
        state.accused = true;
        Member known = table.find(state.name);
        if (known != null && known.claimed().live()) {
            counters.count(Counter.HEARTBEATS_MISSED);
            suspicions.onSilence(known, 0, now, out);
        }
    }

    // ---- sending

    private void send(Outbox out) {
        List<Member> to = Sampling.pickLive(table, settings.fanout(), node.random(), this::judges);
        if (to.isEmpty()) {
            return;
        }
        Message.Heartbeats message = message();
        for (Member member : to) {
            gossip.sendWithNews(member.address(), message, out);
        }
    }

    /** Returns a message with this node's own counter, and as many others in turn as fit. */
    private Message.Heartbeats message() {
        List<Message.Beat> beats = new ArrayList<>();
        beats.add(new Message.Beat(HeartbeatState.key(membership.self()), own));
        int most = rate().subset();
        for (int looks = turns.size(); looks > 0 && beats.size() <= most; looks--) {
            if (turn >= turns.size()) {
                turn = 0;
            }
            Collections.swap(turns, turn, turn + node.random().below(turns.size() - turn));
            HeartbeatState state = turns.get(turn++);
            if (state.heard && state.arrivals != null && state.sentAt != ticks) {
                state.sentAt = ticks;
                beats.add(new Message.Beat(state.key, state.counter));
            }
        }
        Message.Heartbeats whole = new Message.Heartbeats(List.copyOf(beats));
        int over = gossip.bytes(whole) - packetBytes;
        if (over <= 0) {
            return whole;
        }
        int fit = beats.size() - (over + Message.Beat.BYTES - 1) / Message.Beat.BYTES;
        return new Message.Heartbeats(List.copyOf(beats.subList(0, Math.max(1, fit))));
    }
}
