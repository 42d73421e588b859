package dev.hearsay.core.membership;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Identity;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies what is heard about members to what is known of them, defends this node against false rumors, and passes on
 * what was new (SWIM, section 4.2; memberlist's {@code aliveNode} and {@code mergeState}). {@link Suspicions} handles
 * accusations.
 *
 * <p>The rule is {@link Precedence}; this class adds what surrounds it: unknown members, this node itself, names
 * claimed twice, impossible or incompatible versions.
 */
public final class Membership {
    /**
     * Most arrivals that a node repeats from the first list it gets. The pool knows its own members, except perhaps the
     * newest, which stand last. Real news would wait for seconds behind the repetitions of a long list.
     */
    static final int MAX_REPEATED_AT_JOIN = 64;

    /** How often an arrival is passed on. */
    private enum Repeat {
        NEVER,
        BRIEFLY,
        FULLY
    }

    private final NodeContext node;
    private final MemberTable table;
    private final Counters counters;
    private final Rumors rumors;
    private final Intents intents;
    final PendingNameClaims conflicts = new PendingNameClaims();
    final FlapDamping damping;
    private Consumer<Member> onForgotten = member -> {};
    private final Suspicions suspicions;
    private final AnnouncedRestarts restarts;
    private final ClusterBoundary boundary;
    private MergeRule mergeRule = MergeRule.ANY_CLUSTER;
    private final Strangers strangers;

    private Member self;
    /**
     * This node's farewell from its last address. A member that missed it refuses the new address until it hears this.
     */
    private @Nullable MemberClaim former;

    private boolean leaving;
    private boolean young = true;
    private boolean hasMerged;

    /** Makes the membership of a node; {@link #start} enters the node itself. */
    public Membership(NodeContext node, Identity identity, Rumors rumors, Intents intents) {
        this.node = node;
        this.table = node.table();
        this.counters = node.counters();
        this.damping = new FlapDamping(node.config());
        this.restarts = new AnnouncedRestarts(node.peers());
        this.boundary = new ClusterBoundary(node);
        this.strangers = new Strangers(node, this);
        this.suspicions = new Suspicions(node, this, rumors);
        this.rumors = rumors;
        this.intents = intents;
        this.self = alive(identity.toAlive(), false, 0);
    }

    /**
     * Enters this node, and then the members that it already knows. If there are any, they know this node too, and
     * nothing is spread.
     */
    public void start(List<MemberClaim> known, long now, Outbox out) {
        self = alive(self.toAlive(), false, now);
        table.put(self);
        out.emit(new Event.MemberJoined(self));
        if (known.isEmpty()) {
            rumors.spread(self.toAlive());
        }
        for (MemberClaim claim : known) {
            if (table.find(claim.node()) == null && table.size() < node.config().maxMembers()) {
                Member member = Member.remembered(claim, now);
                table.put(member);
                restarts.heard(member, now);
                if (member.state().live()) {
                    out.emit(new Event.MemberJoined(member));
                }
            }
        }
    }

    /** Returns this node as a member. */
    public Member self() {
        return self;
    }

    /**
     * Ends this node's youth. A young node repeats the arrivals in a list only briefly, because most are news only to that
     * node. It repeats a rumor in full: in a quick deploy, hardly any old member is left to do so.
     */
    public void growUp() {
        young = false;
    }

    /** Returns whether the next list is this node's first. Gossip can overtake a seed's reply, so it may know some members. */
    public boolean awaitsFirstList() {
        return table.size() == 1 || (young && !hasMerged);
    }

    /** Returns the component that handles accusations. */
    public Suspicions suspicions() {
        return suspicions;
    }

    /** Returns what tells this cluster from others. */
    public ClusterBoundary boundary() {
        return boundary;
    }

    public MergeRule mergeRule() {
        return mergeRule;
    }

    public void mergeBy(MergeRule rule) {
        mergeRule = rule;
    }

    /** Returns what keeps the packets of other clusters out. */
    public Strangers strangers() {
        return strangers;
    }

    /** Returns the record of announced restarts. */
    public AnnouncedRestarts restarts() {
        return restarts;
    }

    /** Returns whether this node has begun to leave, and so no longer refutes accusations. */
    public boolean leaving() {
        return leaving;
    }

    /** Returns one claim for each member. If this node has moved, the farewell from its former address comes first. */
    public List<MemberClaim> claims() {
        List<MemberClaim> claims = new ArrayList<>(former == null ? List.of() : List.of(former));
        for (int i = 0; i < table.size(); i++) {
            claims.add(table.at(i).claim());
        }
        return List.copyOf(claims);
    }

    /** Handles news that a member is alive. */
    public void onAlive(Message.Alive news, long now, Outbox out) {
        onAlive(news, Repeat.FULLY, false, now, out);
    }

    /** Handles such news in a packet. */
    public void onAlive(Address from, Message.Alive news, long now, Outbox out) {
        Event.MergeRefused foreign =
                node.peers().datacenter(news.meta()).isEmpty() ? null : boundary.checkDatacenter(List.of(claim(news)));
        if (foreign != null) {
            counters.count(Counter.ADMISSIONS_REFUSED);
            out.emit(foreign);
            return;
        }
        onAlive(news, Repeat.FULLY, from.equals(news.address()), now, out);
    }

    private void onAlive(Message.Alive news, Repeat repeatArrival, boolean firstHand, long now, Outbox out) {
        Member known = table.find(news.node());
        if (!self.versions().compatible(news.versions()) && !news.node().equals(self.name())) {
            counters.count(Counter.VERSIONS_REJECTED);
        } else if (known == null) {
            arrive(news, repeatArrival, now, out);
        } else if (!known.address().equals(news.address()) && known.claimed().live() && !freed(known, news)) {
            nameConflict(known, news, now, out);
        } else if (node.isSelf(known)) {
            aliveSelf(news);
        } else if (!Precedence.overrides(MemberState.ALIVE, news.incarnation(), known.claimed(), known.incarnation())) {
            counters.count(Counter.NEWS_STALE);
        } else {
            renew(known, news, firstHand, now, out);
        }
    }

    /**
     * Returns whether the name is free because its holder has announced a restart. For this node's own name, that is
     * its previous process.
     */
    private boolean freed(Member known, Message.Alive news) {
        return restarts.announced(node.isSelf(known) ? news.meta() : known.meta());
    }

    /** Outbids news about this node that it never sent, or that an earlier process sent. */
    private void aliveSelf(Message.Alive news) {
        boolean same = news.incarnation() == self.incarnation()
                && news.meta().equals(self.meta())
                && news.versions().equals(self.versions());
        if (leaving || same || Incarnation.newer(self.incarnation(), news.incarnation())) {
            counters.count(Counter.NEWS_STALE);
        } else {
            refute(news.incarnation());
        }
    }

    private void arrive(Message.Alive news, Repeat repeat, long now, Outbox out) {
        if (refused(news)) {
            return;
        }
        if (table.size() >= node.config().maxMembers() && !makeRoom(out)) {
            counters.count(Counter.MEMBERS_REJECTED);
            return;
        }
        intents.arrived(news.node());
        Member member = alive(news, intents.leaving(news.node(), news.incarnation()), now);
        table.put(member);
        restarts.heard(member, now);
        if (repeat == Repeat.BRIEFLY) {
            rumors.spreadBriefly(news);
        } else if (repeat == Repeat.FULLY) {
            rumors.spreadChange(news, false);
        }
        out.emit(new Event.MemberJoined(member));
    }

    /**
     * Forgets a member that is gone. Those are kept only so that late news cannot revive them, which matters less than
     * a newcomer.
     */
    private boolean makeRoom(Outbox out) {
        Member gone = Sampling.longestGone(table, node.random(), self);
        if (gone == null) {
            return false;
        }
        counters.count(Counter.MEMBERS_DISPLACED);
        forget(gone, out);
        return true;
    }

    private void renew(Member known, Message.Alive news, boolean firstHand, long now, Outbox out) {
        boolean back = !known.claimed().live();
        boolean changed = !known.meta().equals(news.meta()) || !known.address().equals(news.address());
        if ((back || changed) && refused(news)) {
            return;
        }
        if (back && !known.address().equals(news.address())) {
            // A successor on another machine does not prove the verdict wrong.
            damping.joined(known);
        }
        ProcessId before = ProcessId.of(known.claim(), node.peers());
        ProcessId process = ProcessId.of(claim(news), node.peers());
        boolean restarted = known.claimed() == MemberState.LEFT || process.restartedSince(before);
        intents.renewed(known.name(), before, process);
        suspicions.forget(known.name());
        if (back) {
            damping.returned(known.name(), restarted, now);
        } else if (known.claimed() == MemberState.SUSPECT) {
            damping.refuted(known.name(), restarted, now);
        }
        boolean damped = damping.judge(known, restarted, table.live(), now);
        counters.add(Counter.MEMBERS_DAMPED, damped && !known.damped() ? 1 : 0);
        boolean leaving = intents.leaving(news.node(), news.incarnation());
        Member member = known.next(claim(news), leaving, damped, now);
        restarts.heard(member, now);
        conflicts.outbid(news.node(), news.incarnation());
        boolean updated = changed && known.claimed() == MemberState.ALIVE;
        if (updated || restarted) {
            rumors.spreadChange(news, firstHand && updated);
        } else {
            rumors.spread(news);
        }
        replace(known, member, self.name(), out);
    }

    private boolean refused(Message.Alive news) {
        boolean refused = node.admission().refuse(claim(news)) != null;
        counters.add(Counter.ADMISSIONS_REFUSED, refused ? 1 : 0);
        return refused;
    }

    private static Member alive(Message.Alive news, boolean leaving, long since) {
        return new Member(claim(news), leaving, since);
    }

    private static MemberClaim claim(Message.Alive news) {
        return new MemberClaim(
                news.node(), news.incarnation(), news.address(), news.meta(), news.versions(), MemberState.ALIVE);
    }

    /**
     * Handles a claim to a live member's name from another address. A restart there looks the same as a second process
     * that took the name, so the holder is probed. If it answers, it keeps the name. Otherwise it is given up, and the
     * waiting claim wins. A claim to this node's own name needs no probe.
     */
    private void nameConflict(Member known, Message.Alive news, long now, Outbox out) {
        if (Incarnation.newer(known.incarnation(), news.incarnation())) {
            counters.count(Counter.NEWS_STALE);
            return;
        }
        counters.count(Counter.NAME_CONFLICTS);
        // A restart always has a newer incarnation.
        if (Incarnation.newer(news.incarnation(), known.incarnation())) {
            conflicts.claimed(news, now);
            if (!node.isSelf(known) && conflicts.worthProbing(known.name(), now)) {
                suspicions.challenge(known, now, out);
            }
        }
        if (conflicts.worthTelling(known.name(), now)) {
            out.emit(new Event.NameConflict(known, news.address()));
        }
    }

    /** Returns whether this member is young, and lists a later process at another address under the seed's name. */
    public boolean listsRivalOf(MemberClaim seed) {
        Member known = table.find(seed.node());
        return young
                && known != null
                && !node.isSelf(known)
                && known.state() == MemberState.ALIVE
                && !known.address().equals(seed.address())
                && Incarnation.newer(known.incarnation(), seed.incarnation())
                && !restarts.announced(seed.meta());
    }

    /**
     * Takes the claim of a seed that runs beside its {@linkplain #listsRivalOf rival}. A holder that answers keeps its name,
     * but a young member may have heard of the rival first. It then lists the holder, as the other members do, and the
     * rival's claim waits.
     */
    public void restoreHolder(MemberClaim seed, long now, Outbox out) {
        Member rival = table.find(seed.node());
        Member holder = new Member(seed, false, now);
        if (rival != null && listsRivalOf(seed) && !refused(holder.toAlive())) {
            replace(rival, holder, self.name(), out);
            nameConflict(holder, rival.toAlive(), now, out);
        }
    }

    /** Outbids a second process of this node's name, which ignores older claims as its predecessor's. */
    public void outbidNamesake(long now) {
        Message.Alive claim = conflicts.take(self.name(), now);
        if (claim != null) {
            defend(claim.incarnation());
        }
    }

    /** Returns the process that waits at another address for a member's name; null if there is none. */
    public @Nullable Member successor(Member member, long now) {
        Message.Alive claimant = conflicts.find(member.name(), now);
        return claimant == null ? null : new Member(claim(claimant), false, now);
    }

    /** Gives the name of a member that is gone to the claim that has waited for it, if any. */
    void passOnName(String name, long now, Outbox out) {
        Message.Alive claimant = conflicts.take(name, now);
        if (claimant != null) {
            onAlive(claimant, now, out);
        }
    }

    /**
     * Called each protocol period: shows the damped members whose hold is over, and probes the others. They have no turn in
     * the round, so each node probes them by chance, and all together about once a period.
     */
    public void tendDamped(long now, Outbox out) {
        for (Member member : damping.damped(table)) {
            if (damping.release(member, now)) {
                replace(member, member.withDamped(false, now), self.name(), out);
            } else if (damping.onProbation(member, now) && node.random().below(Math.max(1, table.live() - 1)) == 0) {
                suspicions.probe(member, now, out);
            }
        }
    }

    /** Sets what drops the higher components' records of a member that has left the table. */
    public void onForgotten(Consumer<Member> action) {
        onForgotten = action;
    }

    /** Forgets flaps and accusations that have faded. */
    public void forgetFlaps(long now) {
        damping.sweep(now);
    }

    /**
     * Takes over what the other side of a push/pull believes of members (memberlist {@code mergeState}). For a suspect or dead
     * member, see {@link Suspicions#onListed}. An unknown suspect is added first, because it is still a member, and may hold
     * partitions or subscribe to topics.
     */
    public void merge(List<MemberClaim> claims, long now, Outbox out) {
        boolean first = awaitsFirstList();
        hasMerged |= claims.size() > 1;
        long unrepeated =
                first ? claims.stream().filter(claim -> claim.state().live()).count() - MAX_REPEATED_AT_JOIN : 0;
        // A lone claim is a new member's own, which nobody else is spreading yet.
        Repeat others = young && claims.size() > 1 ? Repeat.BRIEFLY : Repeat.FULLY;
        for (MemberClaim claim : claims) {
            Repeat repeat = unrepeated-- > 0 ? Repeat.NEVER : others;
            if (believed(claim)) {
                counters.count(Counter.NEWS_STALE);
                continue;
            }
            if (claim.state() == MemberState.SUSPECT && table.find(claim.node()) == null) {
                onAlive(new Member(claim, false, now).toAlive(), Repeat.NEVER, false, now, out);
            }
            switch (claim.state()) {
                case ALIVE -> onAlive(new Member(claim, false, now).toAlive(), repeat, false, now, out);
                case LEFT ->
                    suspicions.onDead(new Message.Dead(claim.node(), claim.incarnation(), claim.node()), now, out);
                case SUSPECT, DEAD -> suspicions.onListed(claim, now, out);
            }
        }
    }

    /**
     * Returns whether this node already believes exactly this. That settles most of a push/pull with one lookup each.
     */
    private boolean believed(MemberClaim claim) {
        Member known = table.find(claim.node());
        return known != null
                && claim.incarnation() == known.incarnation()
                && claim.state() == known.claimed()
                && claim.address().equals(known.address())
                && !node.isSelf(known);
    }

    /** Announces new metadata under a new incarnation. */
    public void updateMeta(Bytes meta, Outbox out) {
        announce(self.address(), meta, out);
    }

    /** Announces this node at another address, under a new incarnation. */
    public void arrive(Address address, Outbox out) {
        leaving = false;
        Member gone = self.become(MemberState.LEFT, self.incarnation(), self.since());
        former = table.size() > 1 ? gone.claim() : null;
        announce(address, self.meta(), out);
    }

    /**
     * Announces this node's address in the width in which a member of memberlist lists it. That member compares raw bytes,
     * and ignores all news in the other width. The record of a failed predecessor counts only in the first list: it is soon
     * forgotten, and others may have taken the present width by now.
     */
    public void takeListedWidth(List<MemberClaim> claims) {
        for (MemberClaim claim : claims) {
            if (!leaving
                    && claim.node().equals(self.name())
                    && claim.address().equals(self.address())
                    && claim.address().ipLength() != self.address().ipLength()
                    && (claim.state().live() || (claim.state() == MemberState.DEAD && awaitsFirstList()))) {
                long incarnation = Incarnation.outbid(self.incarnation(), claim.incarnation());
                MemberClaim next = new MemberClaim(
                        self.name(), incarnation, claim.address(), self.meta(), self.versions(), self.state());
                become(new Member(next, self.leaving(), self.since()));
                rumors.spread(self.toAlive());
            }
        }
    }

    private void announce(Address address, Bytes meta, Outbox out) {
        long incarnation = Incarnation.outbid(self.incarnation(), self.incarnation());
        MemberClaim next = new MemberClaim(self.name(), incarnation, address, meta, self.versions(), self.state());
        become(new Member(next, self.leaving(), self.since()));
        if (!leaving) {
            rumors.spread(self.toAlive());
        }
        out.emit(new Event.MemberUpdated(self));
    }

    /** Stops refuting the news that this node is gone. */
    public void beginLeave() {
        leaving = true;
    }

    /** Says goodbye: this node has left. */
    public void sayGoodbye(long now, Outbox out) {
        become(self.become(MemberState.LEFT, self.incarnation(), now));
        spreadGoodbye();
        out.emit(new Event.MemberLeft(self));
    }

    /** Tells the others that this node has left, without changing its own table. */
    public void spreadGoodbye() {
        rumors.spread(new Message.Dead(self.name(), self.incarnation(), self.name()));
    }

    /** Returns whether the member means to leave in that incarnation, which may be later than the known one. */
    boolean leaves(Member known, long incarnation) {
        return incarnation == known.incarnation() ? known.leaving() : intents.leaving(known.name(), incarnation);
    }

    /**
     * Returns whether an accuser's accusations and verdicts count. They do not if it has a bad {@link Reputation}, or has
     * failed or left: a member that receives nothing takes everybody for dead.
     *
     * @param challenged whether this node has {@linkplain Suspicions#challenge challenged} the accused, and so trusts itself
     */
    boolean trusts(String accuser, boolean challenged, long now) {
        if (accuser.equals(self.name())) {
            return challenged || damping.credible(accuser, now);
        }
        Member known = table.find(accuser);
        return (known == null || known.state().live()) && damping.credible(accuser, now);
    }

    /** Lists a member as suspect, dead or left. The incarnation may be that of a later process, which is not leaving. */
    void declare(Member known, MemberState next, long incarnation, String accuser, long now, Outbox out) {
        replace(known, known.become(next, incarnation, now).withLeaving(leaves(known, incarnation)), accuser, out);
    }

    /** Marks a live member as about to leave, or takes the mark back. */
    void markLeaving(Member member, boolean mark, Outbox out) {
        Member marked = member.withLeaving(mark);
        become(marked);
        out.emit(mark ? new Event.MemberLeaving(marked) : new Event.MemberUpdated(marked));
    }

    /** Marks a failed member as left. */
    void markLeft(Member member, long now, Outbox out) {
        replace(member, member.become(MemberState.LEFT, member.incarnation(), now), self.name(), out);
    }

    /** Forgets a member. */
    void forget(Member member, Outbox out) {
        table.remove(member.name());
        suspicions.forget(member.name());
        intents.forgotten(member.name());
        conflicts.forgotten(member.name());
        damping.forgotten(member.name());
        onForgotten.accept(member);
        restarts.over(member.name());
        out.emit(new Event.MemberReaped(member));
    }

    void defend(long accusedIncarnation) {
        if (leaving) {
            counters.count(Counter.NEWS_STALE);
        } else if (Incarnation.newer(self.incarnation(), accusedIncarnation)) {
            // It was refuted before, but the accusation is still travelling, so the refutation must too.
            counters.count(Counter.NEWS_STALE);
            rumors.spread(self.toAlive());
        } else {
            refute(accusedIncarnation);
        }
    }

    private void refute(long accused) {
        become(self.become(self.state(), Incarnation.outbid(self.incarnation(), accused), self.since()));
        counters.count(Counter.REFUTATIONS);
        // A hint that this node is slow itself (Lifeguard, section IV-A).
        node.health().add(1);
        rumors.spread(self.toAlive());
        if (node.health().isBehind()) {
            // Gossip leaves on a timer, which may wait for longer than the suspicion lasts.
            rumors.mail(self.toAlive());
        }
    }

    /** Stores a changed member, and tells the application. {@code by} names the accuser, if there is one. */
    private void replace(Member before, Member after, String by, Outbox out) {
        become(after);
        boolean wasLive = before.state().live();
        MemberState next = after.state();
        if (wasLive && next.live()) {
            tellLive(before, after, by, out);
        } else if (next.live()) {
            out.emit(new Event.MemberJoined(after));
        } else if (next == MemberState.LEFT && before.state() != MemberState.LEFT) {
            out.emit(new Event.MemberLeft(after));
        } else if (next == MemberState.DEAD && before.state() != MemberState.DEAD) {
            out.emit(new Event.MemberFailed(after, by));
        }
        if (after.damped()
                && next == MemberState.DEAD
                && (before.claimed().live() != after.claimed().live() || !before.damped() || updated(before, after))) {
            out.emit(new Event.MemberDamped(after));
        }
    }

    private static boolean updated(Member before, Member after) {
        return !before.meta().equals(after.meta())
                || !before.address().equals(after.address())
                || !before.versions().equals(after.versions());
    }

    private static void tellLive(Member before, Member after, String by, Outbox out) {
        if (before.state() == MemberState.SUSPECT && after.state() == MemberState.ALIVE) {
            out.emit(new Event.MemberRefuted(after));
        } else if (before.state() == MemberState.ALIVE && after.state() == MemberState.SUSPECT) {
            out.emit(new Event.MemberSuspected(after, by));
        }
        if (after.leaving() && !before.leaving()) {
            out.emit(new Event.MemberLeaving(after));
        }
        if (updated(before, after) || (before.leaving() && !after.leaving())) {
            out.emit(new Event.MemberUpdated(after));
        }
    }

    private void become(Member member) {
        if (node.isSelf(member)) {
            self = member;
        }
        table.put(member);
    }
}
