package dev.hearsay.core.membership;

import dev.hearsay.core.Config;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.LocalHealth;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Suspected;
import dev.hearsay.core.Timer;
import org.jspecify.annotations.Nullable;

/**
 * The life of a suspicion, from the accusation to the verdict (SWIM, section 4.2; Lifeguard, section IV; memberlist's
 * {@code suspectNode}, {@code suspicion} and {@code deadNode}).
 *
 * <pre>{@code
 *     +-----------------------+- alive, under a higher incarnation --+
 *     |                       |                                      |
 *     v  accused              |   deadline                           |
 *   ALIVE ---------------> SUSPECT -------------------------------> DEAD
 *     |                    confirmed: less time                      ^
 *     |                    answers: more time                        |
 *     +-- said to be dead, but never suspect here: probed, silent ---+
 * }</pre>
 *
 * <p>The failure detectors only report what they see: {@link #onSilence}, {@link #onRefusal}, {@link #onAnswer}. Other
 * members accuse, too: {@link #onSuspect}, {@link #onDead}, {@link #onRemoteSuspicion}. {@link Suspicion} decides how
 * long a member has to refute, {@link Precedence} which of two claims wins, and {@link Reputation} whose accusations
 * count. {@link SecondOpinions} speed the verdict up, and {@link CatchUp} recovers what this node has missed.
 */
public final class Suspicions {
    private final NodeContext node;
    private final Config config;
    private final MemberTable table;
    private final LocalHealth health;
    private final Counters counters;
    private final Membership membership;
    private final FlapDamping damping;
    private final Restarts restarts;
    private final Rumors rumors;
    private final Doubts doubts = new Doubts();
    private final CatchUp catchUp;

    @SuppressWarnings("NullAway.Init") // Set by lookWith().
    private Prober prober;

    @SuppressWarnings("NullAway.Init") // Set by lookWith().
    private SecondOpinions opinions;

    /** Probes members on request. The failure detector implements it. */
    public interface Prober {
        /** Probes this member now, out of turn, and tells what it sees. */
        void probe(Member member, long now, Outbox out);

        /** Reminds the member that it is accused. An answer shows that it is alive, but silence is no evidence. */
        void remind(Member member, long now, Outbox out);

        /** Reports a new suspicion, so that the prober can look for members that have failed at the same time. */
        default void onNewSuspect(long now, Outbox out) {}
    }

    Suspicions(NodeContext node, Membership membership, FlapDamping damping, Restarts restarts, Rumors rumors) {
        this.node = node;
        this.config = node.config();
        this.table = node.table();
        this.health = node.health();
        this.counters = node.counters();
        this.membership = membership;
        this.damping = damping;
        this.restarts = restarts;
        this.rumors = rumors;
        this.catchUp = new CatchUp(node, doubts);
    }

    /** Sets the prober. Call it before the node starts. */
    public void lookWith(Prober detector) {
        prober = detector;
        opinions = SecondOpinions.of(node, doubts, detector);
    }

    /** Returns the part that decides when this node needs another member's list. */
    public CatchUp catchUp() {
        return catchUp;
    }

    /** Number of suspicions in force. */
    public int size() {
        return doubts.suspects();
    }

    /** Returns the suspicion of the member of that name; null if there is none. */
    public @Nullable Suspected find(String member, long now) {
        Suspicion suspicion = doubts.suspicion(member);
        return suspicion == null
                ? null
                : new Suspected(
                        member, suspicion.accusers(), now - suspicion.since(), Math.max(0, deadline(suspicion) - now));
    }

    /** Returns whether the member is suspect, and has answered a probe without refuting. */
    public boolean answersOnly(Member member) {
        Suspicion suspicion = doubts.suspicion(member.name());
        return suspicion != null && suspicion.hasAnswered();
    }

    // ---- Evidence: what this node sees itself

    /** Probes a member that there is reason to doubt, and accuses it if it does not answer. */
    public void check(Member member, long now, Outbox out) {
        prober.probe(member, now, out);
    }

    /**
     * Probes a member that another list has as dead, or whose name a later process claims. If the member stays silent,
     * that news stands in for confirmations and for this node's reputation. After a split, this node may have neither:
     * the others have given the member up already, and have just refuted all other accusations of this node.
     */
    void challenge(Member member, long now, Outbox out) {
        doubts.challenge(member.name());
        check(member, now, out);
    }

    /**
     * Accuses a member that has not answered a probe or whose heartbeats have stopped, or confirms the accusation of
     * others.
     *
     * @param waited how long the probe has waited for this incarnation, in nanoseconds; 0 without a probe
     */
    public void onSilence(Member member, long waited, long now, Outbox out) {
        Message.Dead verdict = waitingVerdict(member, now);
        doubts.dropVerdict(member.name());
        if (verdict != null && member.claimed() == MemberState.ALIVE) {
            accept(member, verdict, now, out);
        } else {
            accuse(new Message.Suspect(member.name(), member.incarnation(), node.name()), waited, now, out);
        }
        Suspicion suspicion = doubts.suspicion(member.name());
        if (suspicion != null && doubts.isChallenged(member.name())) {
            waiveConfirmations(suspicion, now, out);
        }
    }

    /**
     * Accuses a member whose machine has refused a stream, or closed it twice. That shows that the process is gone,
     * however slow or deaf this node may be. The node connects twice more, in case the process is only restarting. The
     * evidence stays local, as memberlist's {@code suspect} has no room for it.
     *
     * @param at when the stream was refused
     */
    public void onRefusal(Member member, long at, long now, Outbox out) {
        Message.Dead verdict = waitingVerdict(member, now);
        if (verdict != null && config.goneTimeoutNanos() > 0) {
            accept(member, verdict, now, out);
            return;
        }
        onSilence(member, 0, now, out);
        Suspicion suspicion = doubts.suspicion(member.name());
        if (suspicion == null || config.goneTimeoutNanos() == 0) {
            return;
        }
        suspicion.refused(at, now);
        if (!suspicion.gone(config.goneTimeoutNanos())) {
            long next = suspicion.nextConnection(config.goneTimeoutNanos());
            suspicion.probeIn(Math.max(0, next - now), now, out);
        }
        schedule(suspicion, now, out);
    }

    /**
     * Returns whether a refusal would only confirm an earlier refusal or another member's verdict. Such a refusal counts
     * even if this node was away. Otherwise one pause would leave a killed process listed for a whole suspicion.
     */
    public boolean expectsRefusal(Member member, long now) {
        return wasRefused(member) || (config.goneTimeoutNanos() > 0 && waitingVerdict(member, now) != null);
    }

    /**
     * Returns whether one more refusal shows that the process is gone. Its ping need not time out, because two pings have,
     * or those of the member whose verdict is waiting.
     */
    public boolean awaitsLastRefusal(Member member, long now) {
        Suspicion suspicion = doubts.suspicion(member.name());
        return suspicion != null
                && expectsRefusal(member, now)
                && (suspicion.awaitsLastRefusal(config.goneTimeoutNanos(), now)
                        || (waitingVerdict(member, now) != null && !suspicion.hasAnswered()));
    }

    private boolean wasRefused(Member member) {
        Suspicion suspicion = doubts.suspicion(member.name());
        return suspicion != null && suspicion.wasRefused();
    }

    /**
     * Notes an answer or a heartbeat. A suspect is then alive, and the ping has told it of the accusation, so it gets
     * the shortest timeout again to refute.
     */
    public void onAnswer(String member, long now, Outbox out) {
        doubts.endChallenge(member);
        Suspicion suspicion = doubts.suspicion(member);
        if (suspicion != null) {
            suspicion.answered(now);
            schedule(suspicion, now, out);
        }
    }

    // ---- Accusation and confirmation: what members say

    /** Handles an accusation by any member, including this node (memberlist's {@code suspectNode}). */
    public void onSuspect(Message.Suspect news, long now, Outbox out) {
        accuse(news, 0, now, out);
    }

    private void accuse(Message.Suspect news, long waited, long now, Outbox out) {
        Member known = table.find(news.node());
        if (known != null && node.isSelf(known)) {
            membership.defend(news.incarnation());
        } else if (known == null || excused(known, news.incarnation(), now)) {
            counters.count(Counter.NEWS_STALE);
        } else if (Precedence.overrides(
                MemberState.SUSPECT, news.incarnation(), known.claimed(), known.incarnation())) {
            if (credible(news.accuser(), news.node(), now)) {
                suspect(known, news, waited, now, out);
            }
        } else if (known.claimed() == MemberState.SUSPECT && news.incarnation() == known.incarnation()) {
            if (credible(news.accuser(), news.node(), now)) {
                confirm(news, now, out);
            }
        } else {
            counters.count(Counter.NEWS_STALE);
        }
    }

    private void suspect(Member known, Message.Suspect news, long waited, long now, Outbox out) {
        Member suspect = become(known, MemberState.SUSPECT, news.incarnation(), now);
        damping.accused(news.node(), news.accuser(), now);
        rumors.spread(news);
        membership.replace(known, suspect, news.accuser(), out);
        int n = table.live();
        long min = Suspicion.minTimeout(config.suspicionMult(), n, config.protocolPeriodNanos());
        Suspicion suspicion = new Suspicion(
                news.node(),
                news.incarnation(),
                news.accuser(),
                now,
                opinions.shortestTimeout(min, waited),
                min * config.suspicionMaxMult(),
                Suspicion.confirmationsWanted(config.confirmations(), n));
        doubts.suspect(suspicion);
        catchUp.planIfPaused(now, out);
        schedule(suspicion, now, out);
        if (!news.accuser().equals(node.name())) {
            opinions.onAccusation(suspicion, now, out);
        }
        shortenUnanimous(now, out);
        opinions.lookForOthers(now, out);
    }

    private void shortenUnanimous(long now, Outbox out) {
        for (Suspicion suspicion : opinions.unanimous()) {
            waiveConfirmations(suspicion, now, out);
        }
    }

    private void waiveConfirmations(Suspicion suspicion, long now, Outbox out) {
        if (suspicion.waiveConfirmations(now)) {
            schedule(suspicion, now, out);
        }
    }

    private void confirm(Message.Suspect news, long now, Outbox out) {
        damping.accused(news.node(), news.accuser(), now);
        Suspicion suspicion = doubts.suspicion(news.node());
        if (suspicion != null && suspicion.confirm(news.accuser(), now)) {
            schedule(suspicion, now, out);
            rumors.spread(news);
            shortenUnanimous(now, out);
        } else {
            counters.count(Counter.NEWS_STALE);
        }
    }

    /**
     * Handles a push/pull that lists a member as suspect or dead. This node neither spreads nor confirms that, because
     * the other side may be alone in its view or may have missed the refutation. It tells the member, so that it
     * refutes, and probes it. Only silence leads to an accusation.
     *
     * <p>Nobody would confirm a suspicion of a member that all others have given up, so a death in the list is a
     * {@link #challenge}. After a long pause, it stands for the verdict that this node has missed.
     */
    void onRemoteSuspicion(Claim claim, long now, Outbox out) {
        Member known = table.find(claim.node());
        MemberState said = opinions.countAs(claim.state());
        if (known != null && node.isSelf(known)) {
            membership.defend(claim.incarnation());
        } else if (claim.state() == MemberState.DEAD && health.isCatchingUp(now) && !health.away(now, now, out)) {
            doubts.dropVerdict(claim.node());
            onDead(new Message.Dead(claim.node(), claim.incarnation(), node.name()), now, out);
        } else if (known != null
                && known.claimed().live()
                && !excused(known, claim.incarnation(), now)
                && Precedence.overrides(said, claim.incarnation(), known.claimed(), known.incarnation())) {
            out.send(known.address(), new Message.Suspect(claim.node(), claim.incarnation(), node.name()));
            if (said == MemberState.DEAD) {
                challenge(known, now, out);
            } else {
                check(known, now, out);
            }
        } else {
            counters.count(Counter.NEWS_STALE);
        }
    }

    /**
     * Returns whether the member has announced a {@linkplain Restarts restart}. That does not excuse a later
     * incarnation.
     */
    private boolean excused(Member known, long accused, long now) {
        return restarts.awaited(known, now) && !Incarnation.newer(accused, known.incarnation());
    }

    /**
     * Returns whether an accusation counts. It does not if the accuser has mostly been wrong, or is gone itself: it may
     * be deaf, and take everybody for dead.
     */
    private boolean credible(String accuser, String accused, long now) {
        if (accuser.equals(node.name()) && doubts.isChallenged(accused)) {
            return true;
        }
        Member known = table.find(accuser);
        boolean gone = known != null && !node.isSelf(known) && !known.state().live();
        if (gone || !damping.credible(accuser, now)) {
            counters.count(Counter.ACCUSATIONS_IGNORED);
            return false;
        }
        return true;
    }

    // ---- Deadline

    private long deadline(Suspicion suspicion) {
        boolean alone = table.live() - 1 <= doubts.suspects();
        return suspicion.deadline(config.goneTimeoutNanos(), node.name(), alone);
    }

    /** Sets the timers for a deadline that is new or may have moved. */
    private void schedule(Suspicion suspicion, long now, Outbox out) {
        long delay = Math.max(0, deadline(suspicion) - now);
        if (delay > config.protocolPeriodNanos()) {
            if (suspicion.accusedBy(node.name())) {
                // An accuser probes again before the end, because it may have missed the refutation. The others rely on
                // it.
                suspicion.probeIn(delay - config.protocolPeriodNanos(), now, out);
            } else {
                opinions.planReminder(suspicion, delay, out);
            }
        }
        out.schedule(delay, suspicion.timer());
    }

    /**
     * Gives the member up if its time is over, or probes it if a planned probe is due. If this node was away itself
     * until a moment ago, the refutation may be among the packets it has not read yet, so a silent member gets one more
     * period.
     */
    public void onTimeout(Timer.SuspicionTimeout timer, long now, Outbox out) {
        Suspicion suspicion = doubts.suspicion(timer.node());
        Member member = table.find(timer.node());
        if (suspicion == null || member == null || suspicion.incarnation() != timer.incarnation()) {
            return;
        }
        if (suspicion.probeDue(now)) {
            if (health.away(now, now, out) && !suspicion.wasRefused()) {
                suspicion.skipProbe();
            } else {
                prober.probe(member, now, out);
            }
        }
        long deadline = deadline(suspicion);
        if (now < deadline) {
            if (now >= deadline - config.protocolPeriodNanos()) {
                opinions.remind(member, suspicion, now, out);
            }
        } else if (health.away(suspicion.deadline(), now, out) && now >= suspicion.deadline()) {
            suspicion.repeatLastLook();
            suspicion.notBefore(now + config.protocolPeriodNanos());
            schedule(suspicion, now, out);
        } else if (now >= suspicion.deadline() && suspicion.lastLook()) {
            prober.probe(member, now, out);
            suspicion.notBefore(now + config.protocolPeriodNanos() * (health.score() + 1));
            schedule(suspicion, now, out);
        } else {
            Message.Dead verdict = new Message.Dead(timer.node(), timer.incarnation(), node.name());
            onDead(verdict, now, out);
            if (doubts.suspicion(timer.node()) != null) {
                // This node has been wrong too often to trust its own verdict. That fades, and nothing else would end
                // the suspicion.
                out.schedule(config.protocolPeriodNanos() * config.suspicionMult(), timer);
            } else if (suspicion.gone(config.goneTimeoutNanos())) {
                // Only the few that watched the process know that it is gone. A silent member runs out of time
                // everywhere.
                rumors.mail(verdict);
            }
        }
    }

    // ---- Refutation

    /**
     * Ends the suspicion of a member that has announced a new incarnation. It counts as a flap or as the accuser's
     * mistake.
     */
    void refuted(Member known, boolean restarted, long now) {
        forgotten(known.name());
        if (!known.claimed().live()) {
            damping.returned(known.name(), restarted, now);
        } else if (known.claimed() == MemberState.SUSPECT) {
            damping.refuted(known.name(), restarted, now);
        }
    }

    /** Forgets what is held against a member. */
    void forgotten(String member) {
        doubts.forget(member);
    }

    // ---- Verdict

    /**
     * Handles a verdict by any member, or a member's own farewell (memberlist's {@code deadNode}). A member that was
     * never suspect here may have had no chance to refute, so it is probed first. Otherwise a node that was cut off,
     * has declared everybody dead and then recovers would get them all given up. The same holds after a pause of this
     * node, in which it may have missed the refutation.
     */
    public void onDead(Message.Dead news, long now, Outbox out) {
        Member known = table.find(news.node());
        if (known == null) {
            counters.count(Counter.NEWS_STALE);
            return;
        }
        if (node.isSelf(known)) {
            membership.defend(news.incarnation());
            return;
        }
        // A member that said it was leaving has left, whoever noticed first (Serf's handleNodeLeave).
        MemberState next =
                news.leaving() || membership.leaves(known, news.incarnation()) ? MemberState.LEFT : MemberState.DEAD;
        if ((!news.leaving() && excused(known, news.incarnation(), now))
                || !Precedence.overrides(next, news.incarnation(), known.claimed(), known.incarnation())) {
            counters.count(Counter.NEWS_STALE);
        } else if (news.leaving() || credible(news.accuser(), news.node(), now)) {
            if (next == MemberState.DEAD && mayBeAlive(known, now, out)) {
                probeFirst(known, news, now, out);
            } else {
                giveUp(known, news, next, now, out);
            }
        }
    }

    private boolean mayBeAlive(Member known, long now, Outbox out) {
        return known.claimed() == MemberState.ALIVE
                || (known.claimed() == MemberState.SUSPECT && health.away(now, now, out) && !wasRefused(known));
    }

    private void probeFirst(Member known, Message.Dead news, long now, Outbox out) {
        if (doubts.waitingVerdict(news.node(), news.incarnation(), now) != null) {
            counters.count(Counter.NEWS_STALE);
        } else {
            doubts.holdVerdict(news, now);
            check(known, now, out);
        }
    }

    private Message.@Nullable Dead waitingVerdict(Member member, long now) {
        return doubts.waitingVerdict(member.name(), member.incarnation(), now);
    }

    /** Gives a member up on a verdict that this node's probe has confirmed. */
    private void accept(Member member, Message.Dead verdict, long now, Outbox out) {
        damping.accused(member.name(), node.name(), now);
        giveUp(member, verdict, member.leaving() ? MemberState.LEFT : MemberState.DEAD, now, out);
    }

    private void giveUp(Member known, Message.Dead news, MemberState next, long now, Outbox out) {
        forgotten(news.node());
        restarts.over(news.node());
        if (next == MemberState.DEAD && known.claimed().live()) {
            damping.accused(news.node(), news.accuser(), now);
            damping.givenUp(news.node(), now);
        }
        rumors.spread(news);
        if (membership.successor(known, now) != null) {
            rumors.spreadVacancy(news);
        }
        membership.replace(known, become(known, next, news.incarnation(), now), news.accuser(), out);
        membership.passOnName(news.node(), now, out);
    }

    /** An accusation may be the first news of a later process, which does not inherit the leave intent. */
    private Member become(Member known, MemberState next, long incarnation, long now) {
        return known.become(next, incarnation, now).withLeaving(membership.leaves(known, incarnation));
    }
}
