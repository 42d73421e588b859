package dev.hearsay.core.detector;

import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Restarts;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Who is probed in a protocol period. As a rule it is one member: all live ones have their turn in a random order, then all in
 * another (SWIM, section 4.3). So each is reached within 2n - 1 turns.
 *
 * <p>But if {@value #SEVERAL} in a row do not answer, many may be gone, or this node is cut off: among hundreds, one at a time would
 * find that out in minutes, and the more fail, the rarer probes are, as the node doubts itself. So a burst begins: the next
 * {@value #BURST} members are probed at once, in each period anew, until one of them answers. Each is asked once. They are ordinary
 * probes, earlier than they would have been, and whoever is silent is suspected as ever. If all are there, a burst costs
 * {@value #BURST} pings and acks, once in {@value #BURST} periods at most: so where it is the network that loses packets, probes at
 * most double. Up to {@value #FEW} others have their turn soon enough without.
 */
final class ProbeTargets {
    /** So many members in a row have not answered when a burst begins. */
    static final int SEVERAL = 2;

    /** Members probed in one period of a burst. */
    static final int BURST = 32;

    /** Among so many others there are no bursts. */
    static final int FEW = 8;

    private final NodeContext node;
    private final MemberTable table;
    private final Restarts restarts;
    private final Probes probes;
    private final Predicate<Member> watched;
    private final long period;

    /** Those before it in the table had their turn in this round. */
    private int cursor;

    /** Turns in a row without an answer. */
    private int unanswered;

    private boolean bursting;

    private long answeredAt;

    /** No burst begins before, as one has just ended with an answer. */
    private long restsUntil;

    /** Whom somebody else watches has no turn. */
    ProbeTargets(NodeContext node, Restarts restarts, Probes probes, Predicate<Member> watched) {
        this.node = node;
        this.table = node.table();
        this.restarts = restarts;
        this.probes = probes;
        this.watched = watched;
        this.period = node.config().protocolPeriodNanos();
    }

    /** The node begins. */
    void start(long now) {
        answeredAt = now;
        restsUntil = now;
    }

    /** A member has answered a probe. */
    void onAnswer(long now) {
        unanswered = 0;
        answeredAt = now;
        if (bursting) {
            bursting = false;
            restsUntil = now + BURST * period;
        }
    }

    /** A probe was not answered. It counts if it began after the last answer, and was a turn: whoever is doubted is probed more than once. */
    void onSilence(Probe probe) {
        if (probe.reason() == Probe.Reason.ROUND && probe.begun() - answeredAt >= 0) {
            unanswered++;
        }
    }

    /** Whether {@value #SEVERAL} members in a row have not answered. */
    boolean severalSilent() {
        return unanswered >= SEVERAL;
    }

    /**
     * Whose turn it is in this period: one member's, several members' in a burst, or nobody's. Who has said that it restarts has
     * none until its time is over.
     */
    List<Member> next(long now) {
        Predicate<Member> due = member -> !watched.test(member) && !restarts.awaited(member, now);
        bursting = severalSilent() && now - restsUntil >= 0 && table.live() - 1 > FEW;
        if (!bursting) {
            return turn(due);
        }
        // Whoever has been asked has time to answer, and is suspect after that.
        Set<String> asked = probes.turns();
        Predicate<Member> unasked = due.and(member -> !asked.contains(member.name()));
        List<Member> several = new ArrayList<>();
        while (several.size() < BURST) {
            Member next = walk(unasked.and(member -> member.claimed() == MemberState.ALIVE));
            if (next == null) {
                break;
            }
            asked.add(next.name());
            several.add(next);
        }
        return several.isEmpty() ? turn(unasked) : several;
    }

    private List<Member> turn(Predicate<Member> wanted) {
        Member next = walk(wanted);
        return next == null ? List.of() : List.of(next);
    }

    /**
     * The next live member other than this node that is wanted; null if there is nobody. The order is drawn while walking, one member a
     * turn (Fisher and Yates). A newcomer stands behind the cursor, where all places are equally likely.
     */
    private @Nullable Member walk(Predicate<Member> wanted) {
        // In two rounds at most everybody is met. As a rule the first or second look finds somebody.
        for (int looks = Math.max(3, 2 * table.live()); looks > 0 && table.live() > 0; looks--) {
            if (cursor >= table.live()) {
                cursor = 0;
            }
            table.swap(cursor, cursor + node.random().below(table.live() - cursor));
            Member member = table.at(cursor++);
            if (!node.isSelf(member) && wanted.test(member)) {
                return member;
            }
        }
        return null;
    }
}
