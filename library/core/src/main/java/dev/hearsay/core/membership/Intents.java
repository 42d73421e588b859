package dev.hearsay.core.membership;

import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.LamportClock;
import dev.hearsay.core.Message;
import dev.hearsay.core.Message.BoundLeaveIntent;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.StreamMessage.SerfState;
import dev.hearsay.core.StreamMessage.StatusTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Serf's intents: who means to leave and who means to stay, ordered by Lamport time.
 *
 * <p>memberlist knows that a member is gone; the intent tells that it meant to go. A Serf agent shows a member as left
 * only after a leave intent, otherwise as failed, so the intent must travel first.
 *
 * <p>Lamport times cannot tell two processes of one name apart, so a leave intent is bound to an incarnation and never
 * marks a later one. Ours name it, and only a later incarnation takes such a mark back: a join intent may be the next
 * process's. One from Serf is bound to the incarnation known when it arrives, and a join intent ends it.
 * A join intent ends any mark of a member without a {@link ProcessId}: each process of a Serf agent starts at incarnation 1.
 */
public final class Intents {
    /** Most intents kept for members that are not known yet; the oldest makes room (Serf keeps any number for 5 min). */
    public static final int MAX_WAITING = 1024;

    /** Stands for the incarnation of an intent that names none. No member has this one. */
    public static final long UNBOUND = 0;

    /** The protocol periods after which all members have normally heard that this node is back. */
    private static final int REPEAT_JOIN_AFTER = 5;

    /** More than the exchanges of that time add to the Lamport time of a leave. A guess. */
    private static final int JOIN_LEAD = 16;

    private final NodeContext node;
    private final MemberTable table;
    private final Rumors rumors;
    private final boolean serf;

    /** Newest Lamport time heard per member; only members in the table have an entry. */
    private final Map<String, Long> statusTimes = new HashMap<>();

    /** The incarnation that means to leave, by member; only members in the table have an entry. */
    private final Map<String, Leaver> leavers = new HashMap<>();

    /** What is known of the process behind earlier incarnations; only members with ids that have renewed have an entry. */
    private final Map<String, Start> starts = new HashMap<>();

    private final Map<String, Waiting> waiting = new LinkedHashMap<>();
    private final LamportClock clock;

    /** The protocol periods until the join intent is repeated; 0 if none is due. */
    private int repeatJoinIn;

    /** A member's process as it was first seen, and whether it replaced another one then. */
    private record Start(ProcessId first, boolean replaced) {}

    /** An incarnation that means to leave, and whether the intent named it. */
    private record Leaver(long incarnation, boolean named) {}

    /** An intent about a member that is not known yet, with the incarnation that leaves or {@link #UNBOUND}. */
    private record Waiting(long time, long leaver, boolean leaves) {}

    /** The newest intents of some members, and which of them have left or are leaving. */
    public record Known(List<StatusTime> times, List<String> left) {}

    /**
     * Makes the intents of a node; its clock starts at 1.
     *
     * @param serf whether to tell others; without Serf above, nobody would understand
     */
    public Intents(NodeContext node, Rumors rumors, boolean serf) {
        this.node = node;
        this.table = node.table();
        this.rumors = rumors;
        this.serf = serf;
        this.clock = new LamportClock(node.counters());
    }

    /** Lamport time of intents. */
    public long time() {
        return clock.time();
    }

    /** Continues after the time that an earlier process of this node had reached. */
    public void restore(long time) {
        clock.witness(time);
    }

    /** Handles a leave intent from a member or an operator, and repeats it if it is new. */
    public void onLeave(BoundLeaveIntent bound, Membership membership, long now, Outbox out) {
        if (acceptLeave(bound, membership, now, out)) {
            tellLeave(bound);
        }
    }

    /** Handles a join intent, and repeats it if it is new. */
    public void onJoin(Message.JoinIntent intent, Membership membership, Outbox out) {
        if (acceptJoin(intent, membership, out)) {
            tell(intent.node(), intent);
        }
    }

    /**
     * Announces that this node leaves its address, without marking it in its own table. {@link #announceJoin} follows.
     */
    public void announceMove(String self) {
        long time = clock.tick();
        statusTimes.put(self, time);
        tellLeave(new BoundLeaveIntent(new Message.LeaveIntent(time, self, false), incarnation(self), false));
        // A member that learns of the leave from an exchange stores a time one higher (see merge).
        clock.tick();
    }

    /** Announces that this node stays, with a time later than any of its earlier intents. */
    public void announceJoin(String self) {
        tellJoin(self);
        repeatJoinIn = REPEAT_JOIN_AFTER;
    }

    /**
     * Repeats a join intent for Serf, with a later time. Serf raises the time of a leave in each exchange with a member that has
     * not heard of the return. If that reaches the time of the join, it shows this node as leaving for good.
     */
    public void onProtocolPeriod(Membership membership) {
        if (repeatJoinIn > 0 && --repeatJoinIn == 0 && !membership.leaving() && hasSerfMember()) {
            clock.witness(clock.time() + JOIN_LEAD);
            tellJoin(membership.self().name());
        }
    }

    private boolean hasSerfMember() {
        return IntStream.range(0, table.size())
                .mapToObj(table::at)
                .anyMatch(member -> !node.peers().can(member, Peers.Ability.DIFFERENCES));
    }

    private void tellJoin(String self) {
        long time = clock.tick();
        statusTimes.put(self, time);
        tell(self, new Message.JoinIntent(time, self));
    }

    /** Says that this node leaves, or that another should be regarded as having left. Returns whether it is known. */
    public boolean announceLeave(String node, boolean prune, Membership membership, long now, Outbox out) {
        Member member = table.find(node);
        // Another member that lives contradicts with a join intent, which has to count.
        long incarnation = member == null || (member.claimed().live() && !this.node.isSelf(member))
                ? UNBOUND
                : member.incarnation();
        long time = clock.tick();
        // A member that learned of the leave from an exchange has stored a time one higher (see merge).
        Message.LeaveIntent intent = new Message.LeaveIntent(prune ? clock.tick() : time, node, prune);
        BoundLeaveIntent bound = new BoundLeaveIntent(intent, incarnation, member != null && !this.node.isSelf(member));
        acceptLeave(bound, membership, now, out);
        tellLeave(bound);
        return member != null;
    }

    private long incarnation(String name) {
        Member member = table.find(name);
        return member == null ? UNBOUND : member.incarnation();
    }

    private void tellLeave(BoundLeaveIntent bound) {
        tell(bound.intent().node(), bound.incarnation() == UNBOUND ? bound.intent() : bound);
    }

    private void tell(String node, Message.Upper intent) {
        if (serf) {
            rumors.spreadIntent(node, intent);
        }
    }

    /** Returns the intents of the selected members. Members without one are left out. */
    public Known known(Predicate<Member> about) {
        List<StatusTime> times = new ArrayList<>();
        List<String> left = new ArrayList<>();
        for (int i = 0; i < table.size(); i++) {
            Member member = table.at(i);
            if (!about.test(member)) {
                continue;
            }
            Long at = statusTimes.get(member.name());
            boolean leaves = member.claimed().live() && isNamed(member.name(), member.incarnation());
            if (at != null) {
                // The reader adds one, and must arrive at the intent's time: Serf passes a later one on as a join.
                times.add(new StatusTime(member.name(), leaves ? at - 1 : at));
            }
            if (leaves || member.claimed() == MemberState.LEFT) {
                left.add(member.name());
            }
        }
        return new Known(List.copyOf(times), List.copyOf(left));
    }

    /**
     * Merges Serf's half of a push/pull. Members that left come first, as leave intents one later than their status
     * time, so that they win over the joins that follow (Serf {@code MergeRemoteState}). Nothing is repeated, because
     * the exchanges reach everybody in time.
     */
    public void merge(SerfState remote, List<MemberClaim> claims, Membership membership, long now, Outbox out) {
        hear(remote.time());
        Map<String, Long> times = new HashMap<>();
        for (StatusTime status : remote.statusTimes()) {
            times.put(status.node(), status.time());
        }
        Map<String, Long> left = new HashMap<>();
        Map<String, Long> live = new HashMap<>();
        for (MemberClaim claim : claims) {
            if (claim.state() != MemberState.DEAD) {
                (claim.state().live() ? live : left).put(claim.node(), claim.incarnation());
            }
        }
        for (String name : remote.left()) {
            Member member = table.find(name);
            // Only a member that has not left has a join to win over. Otherwise each exchange would raise the time.
            boolean joined = member != null && member.claimed() != MemberState.LEFT;
            long at = times.getOrDefault(name, 0L) + (joined ? 1 : 0);
            times.remove(name);
            // The claims were merged before: if only this node lists the member as live, it has come back since, and
            // its own join intent may be late. Marking it would leave it marked for good.
            if (member == null || node.isSelf(member) || !member.claimed().live() || live.containsKey(name)) {
                Message.LeaveIntent intent = new Message.LeaveIntent(at, name, false);
                long incarnation = live.getOrDefault(name, left.getOrDefault(name, UNBOUND));
                acceptLeave(new BoundLeaveIntent(intent, incarnation, false), membership, now, out);
            }
        }
        String self = membership.self().name();
        long remembered = times.getOrDefault(self, 0L);
        if (!membership.leaving() && remembered > statusTimes.getOrDefault(self, 0L) && clock.witness(remembered)) {
            // Others remember an intent of an earlier process with this name, so override it.
            announceJoin(self);
        }
        for (StatusTime status : remote.statusTimes()) {
            if (times.containsKey(status.node())) {
                acceptJoin(new Message.JoinIntent(status.time(), status.node()), membership, out);
            }
        }
    }

    /** Witnesses another node's clock. */
    public void hear(long time) {
        clock.witnessClock(time);
    }

    /** Enters the intent that has waited for this member, which has just become known. */
    void arrived(String node) {
        Waiting intent = waiting.remove(node);
        if (intent != null) {
            statusTimes.put(node, intent.time());
            if (intent.leaver() != UNBOUND) {
                leavers.put(node, new Leaver(intent.leaver(), true));
            }
        }
    }

    /** Returns whether the newest intent about a member that is not in the table is a leave. */
    public boolean hasUnlistedLeft(String node) {
        Waiting intent = waiting.get(node);
        return intent != null && intent.leaves();
    }

    /** Returns whether this incarnation of the member means to leave. */
    boolean leaving(String node, long incarnation) {
        Leaver leaver = leavers.get(node);
        return leaver != null && !Incarnation.newer(incarnation, leaver.incarnation());
    }

    private boolean isNamed(String node, long incarnation) {
        Leaver leaver = leavers.get(node);
        return leaver != null && leaver.named() && leaving(node, incarnation);
    }

    /** Notes which process has announced a new incarnation. */
    void renewed(String node, ProcessId before, ProcessId process) {
        if (!process.isAnnounced()) {
            starts.remove(node);
        } else if (process.restartedSince(before)) {
            starts.put(node, new Start(process, true));
        } else {
            starts.putIfAbsent(node, new Start(before, false));
        }
    }

    /** Returns whether the member has restarted since it had that incarnation, which is all that an intent names. */
    private boolean restartedSince(Member member, long incarnation) {
        Start start = starts.getOrDefault(member.name(), new Start(ProcessId.of(member.claim(), node.peers()), false));
        return start.replaced()
                ? Incarnation.newer(start.first().incarnation(), incarnation)
                : start.first().restartedSince(new ProcessId(0, incarnation));
    }

    /** Forgets a member. */
    void forgotten(String node) {
        starts.remove(node);
        statusTimes.remove(node);
        leavers.remove(node);
    }

    private boolean acceptLeave(BoundLeaveIntent bound, Membership membership, long now, Outbox out) {
        Message.LeaveIntent intent = bound.intent();
        long incarnation = bound.incarnation();
        if (!clock.witness(intent.time())) {
            return false;
        }
        Member member = table.find(intent.node());
        if (member == null) {
            return keepWaiting(intent.node(), new Waiting(intent.time(), incarnation, true));
        }
        long newest = statusTimes.getOrDefault(member.name(), 0L);
        if (node.isSelf(member) && !membership.leaving() && intent.time() >= newest) {
            // This node did not send it, or an earlier process did. With the time of our join, it would win wherever it
            // arrived first.
            announceJoin(member.name());
            if (incarnation == member.incarnation()) {
                membership.defend(incarnation);
            }
            return false;
        }
        if (intent.time() <= newest) {
            return false;
        }
        statusTimes.put(member.name(), intent.time());
        long leaver = incarnation == UNBOUND ? member.incarnation() : incarnation;
        // An operator who removes a failed member may have missed its last refutations.
        boolean removal = bound.forced() && !member.claimed().live();
        if (removal
                ? restartedSince(member, leaver) && !intent.prune()
                : Incarnation.newer(member.incarnation(), leaver)) {
            return true;
        }
        leavers.put(member.name(), new Leaver(leaver, incarnation != UNBOUND || isNamed(member.name(), leaver)));
        if (member.claimed() == MemberState.DEAD || membership.restarts().awaited(member, now)) {
            membership.markLeft(member, now, out);
        } else if (member.claimed().live() && !member.leaving()) {
            membership.markLeaving(member, true, out);
        }
        Member after = table.find(member.name());
        // A node that has left is asked to forget many, and may be told to forget itself: it stays in its table.
        if (intent.prune() && after != null && !after.claimed().live() && !node.isSelf(after)) {
            membership.forget(after, out);
            // An older intent that is still in transit would otherwise look new, and replace this one while it spreads.
            keepWaiting(after.name(), new Waiting(intent.time(), UNBOUND, true));
        }
        return true;
    }

    private boolean acceptJoin(Message.JoinIntent intent, Membership membership, Outbox out) {
        // Nearly all intents are repeats. A member with a status time is in the table, so this needs no lookup there.
        if (!clock.witness(intent.time()) || intent.time() <= statusTimes.getOrDefault(intent.node(), 0L)) {
            return false;
        }
        Member member = table.find(intent.node());
        if (member == null) {
            return keepWaiting(intent.node(), new Waiting(intent.time(), UNBOUND, false));
        }
        statusTimes.put(member.name(), intent.time());
        if (!ProcessId.of(member.claim(), node.peers()).isAnnounced()) {
            membership.damping.joined(member);
        } else if (isNamed(member.name(), member.incarnation())) {
            return true;
        }
        leavers.remove(member.name());
        if (member.leaving() && member.claimed().live()) {
            membership.markLeaving(member, false, out);
        }
        return true;
    }

    private boolean keepWaiting(String name, Waiting intent) {
        Waiting older = waiting.get(name);
        if (older != null && older.time() >= intent.time()) {
            return false;
        }
        if (older == null && waiting.size() >= MAX_WAITING) {
            waiting.remove(waiting.keySet().iterator().next());
            node.counters().count(Counter.INTENTS_DROPPED);
        }
        waiting.put(name, intent);
        return true;
    }
}
