package dev.hearsay.core.detector;

import dev.hearsay.core.Config;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.Timer;
import dev.hearsay.core.membership.Incarnation;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.Membership;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Peers;
import dev.hearsay.core.membership.Sampling;
import dev.hearsay.core.membership.SummedTable;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps idle streams to a few random members, and those that others keep here. When a process dies, its kernel closes
 * its connections, so the other ends know at once what a probe would tell them a second later. A full TCP mesh gives
 * the same, but at an unbounded cost.
 *
 * <p>A stream that breaks is no verdict. A firewall may have cut it, or the process was restarted: it only causes a
 * probe of that member. Both ends watch, so a member has about twice {@link Config#guards} watchers, of whom any two
 * can accuse it independently. Nothing is sent on a stream: a process that hangs and a machine without power keep
 * theirs, and probes find them.
 *
 * <p>Nobody proves the name at the other end. A stranger can hold a stream in a member's name and let it break. That
 * costs this node one probe, at most {@value #MAX_LOOKS} a protocol period.
 */
public final class Guards {
    /** Most streams that this node accepts from others. A member that is refused tries another. A guess. */
    public static final int MAX_WARDS = 64;

    /** Marks the numbers of guard streams. */
    private static final long STREAMS = 1L << 34;

    /**
     * Most members probed in one protocol period because their streams broke. Ordinary probes reach the rest. A guess.
     */
    private static final int MAX_LOOKS = 16;

    /** How long a stream outlasts its member's verdict, so that {@link #watches} can still tell a firewall from a crash. */
    private static final long LINGER_NANOS = 3_000_000_000L;

    /** After failures the pause doubles up to this many times. A guess. */
    private static final int MAX_DOUBLINGS = 6;

    private final NodeContext node;
    private final Config config;
    private final SummedTable table;
    private final Membership membership;

    /**
     * The streams of both directions by number, oldest first: at most {@link Config#guards} own ones and
     * {@link #MAX_WARDS} of others.
     */
    private final Map<Long, Watch> streams = new LinkedHashMap<>();

    private long lastStream;
    private int looks;
    private int failures;
    private long pausedUntil;

    /** Whether the last tick left nothing to close or open, and no stream has come or gone since. */
    private boolean complete;

    /** {@link SummedTable#gone} at the last tick. */
    private long goneBefore;

    /** Who is at the other end, since when, and whether this node opened the stream. */
    private record Watch(String name, long since, boolean own) {}

    public Guards(NodeContext node, Membership membership) {
        this.node = node;
        this.config = node.config();
        this.table = node.table();
        this.membership = membership;
    }

    /** Schedules the first tick at a random phase. */
    public void start(long now, Outbox out) {
        pausedUntil = now;
        out.schedule(node.random().delayBelow(config.protocolPeriodNanos()), new Timer.GuardTick());
    }

    /** Number of guard streams, opened here or by others. */
    public int size() {
        return streams.size();
    }

    /** Returns whether a stream with that number was opened here. */
    public boolean owns(long stream) {
        return (stream & STREAMS) != 0;
    }

    /** Closes useless streams, and opens missing ones. */
    public void onTick(long now, Outbox out) {
        looks = 0;
        if (!complete || goneBefore != table.gone()) {
            tend(now, out);
        }
        out.schedule(config.protocolPeriodNanos(), new Timer.GuardTick());
    }

    private void tend(long now, Outbox out) {
        boolean allLive = closeUseless(now, out);
        int missing = config.guards() - own();
        complete = allLive && missing <= 0;
        goneBefore = table.gone();
        if (membership.leaving() || missing <= 0) {
            failures = 0;
        } else {
            open(missing, now, out);
        }
    }

    private void open(int missing, long now, Outbox out) {
        if (now - pausedUntil < 0) {
            return;
        }
        Member self = membership.self();
        List<Member> chosen = Sampling.pick(table, missing, node.random(), this::eligible);
        for (Member member : chosen) {
            long stream = STREAMS | ++lastStream;
            streams.put(stream, new Watch(member.name(), now, true));
            out.open(stream, member.address(), new StreamMessage.Guard(self.name(), self.incarnation()));
        }
        if (chosen.isEmpty()) {
            failures = 0;
        }
    }

    /** One stream between two members is enough: it is watched from both ends. */
    private boolean eligible(Member member) {
        return member.state() == MemberState.ALIVE
                && !member.leaving()
                && !node.isSelf(member)
                && !watches(member.name())
                && node.peers().restartNanos(member.meta()) == 0
                && node.peers().can(member, Peers.Ability.GUARDS);
    }

    /**
     * Sends the farewell to the members that will see this node's streams end. Gossip alone sometimes misses one, which
     * would then accuse this node.
     */
    public void sayGoodbye(Outbox out) {
        Member self = membership.self();
        tell(new Message.Dead(self.name(), self.incarnation(), self.name()), out);
    }

    /** Sends a message to the members at the other ends of this node's streams. */
    public void tell(Message news, Outbox out) {
        for (Watch watch : streams.values()) {
            Member member = table.find(watch.name());
            if (member != null) {
                out.send(member.address(), news);
            }
        }
    }

    /**
     * Closes all streams after this node's address has changed, because they may never report an error. The next tick
     * opens new ones.
     */
    public void letGo(Outbox out) {
        streams.keySet().forEach(out::close);
        streams.clear();
        complete = false;
    }

    /**
     * Closes the streams to members that have left or failed, or are still unknown after a stream timeout, and all
     * streams once this node has left. The other end sees a break, and either probes this node or knows that it has
     * left.
     *
     * @return whether every stream led to a live member
     */
    private boolean closeUseless(long now, Outbox out) {
        boolean allLive = true;
        boolean gone = !membership.self().state().live();
        for (Iterator<Map.Entry<Long, Watch>> all = streams.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Long, Watch> each = all.next();
            Watch watch = each.getValue();
            Member member = table.find(watch.name());
            boolean live = member != null && member.state().live();
            allLive &= live;
            boolean lingers =
                    member != null && member.state() == MemberState.DEAD && now - member.since() < LINGER_NANOS;
            if (gone || (!live && !lingers && settled(watch, now))) {
                all.remove();
                out.close(each.getKey());
            }
        }
        return allLive;
    }

    /** Accepts or refuses another member's guard stream. */
    public void onRequest(long stream, StreamMessage.Guard guard, long now, Outbox out) {
        complete = false;
        Member known = table.find(guard.node());
        String objection = null;
        if (guard.node().equals(membership.self().name())) {
            objection = "this is " + guard.node();
        } else if (known != null && Incarnation.newer(known.incarnation(), guard.incarnation())) {
            objection = "a later process has the name " + guard.node();
        } else {
            closeWard(guard.node(), out);
            if (streams.size() - own() >= MAX_WARDS) {
                objection = "this member guards " + MAX_WARDS + " others";
            }
        }
        if (objection == null) {
            streams.put(stream, new Watch(guard.node(), now, false));
        } else {
            node.counters().count(Counter.WARDS_REFUSED);
            out.reply(stream, new StreamMessage.Refusal(objection));
        }
    }

    /** Closes the stream that a member opened earlier, which its new one replaces. */
    private void closeWard(String name, Outbox out) {
        for (Map.Entry<Long, Watch> each : streams.entrySet()) {
            if (!each.getValue().own() && each.getValue().name().equals(name)) {
                streams.remove(each.getKey());
                out.close(each.getKey());
                return;
            }
        }
    }

    /** Handles a guard stream that could not be opened. Only a refused connection says something about the member. */
    public void onFailed(long stream, StreamFailure failure, long now, Outbox out) {
        Watch watch = streams.remove(stream);
        if (watch != null) {
            complete = false;
            node.counters().count(Counter.GUARDS_FAILED);
            pause(now);
            if (failure == StreamFailure.REFUSED) {
                look(watch.name(), now, out);
            }
        }
    }

    /** Probes the member whose guard stream has broken. */
    public void onBroken(long stream, long now, Outbox out) {
        Watch watch = streams.remove(stream);
        if (watch != null) {
            complete = false;
            node.counters().count(Counter.GUARDS_BROKEN);
            if (watch.own() && !settled(watch, now)) {
                pause(now);
            }
            look(watch.name(), now, out);
        }
    }

    /** Probes a member, unless it is gone or leaving. */
    private void look(String name, long now, Outbox out) {
        Member member = table.find(name);
        boolean selfGone = !membership.self().state().live();
        if (selfGone || member == null || !member.state().live() || member.leaving()) {
            return;
        }
        if (looks == MAX_LOOKS) {
            node.counters().count(Counter.GUARD_LOOKS_DROPPED);
            return;
        }
        looks++;
        membership.suspicions().probe(member, now, out);
    }

    private void pause(long now) {
        failures = Math.min(failures + 1, MAX_DOUBLINGS);
        pausedUntil = now + (config.protocolPeriodNanos() << failures);
    }

    /** Returns whether the stream has lasted longer than opening one can take. */
    private boolean settled(Watch watch, long now) {
        return now - watch.since() > config.streamTimeoutNanos();
    }

    /** Returns whether a stream to the member is open. Its kernel would have closed it if the process had ended. */
    public boolean watches(String name) {
        for (Watch watch : streams.values()) {
            if (watch.name().equals(name)) {
                return true;
            }
        }
        return false;
    }

    private int own() {
        int own = 0;
        for (Watch watch : streams.values()) {
            own += watch.own() ? 1 : 0;
        }
        return own;
    }
}
