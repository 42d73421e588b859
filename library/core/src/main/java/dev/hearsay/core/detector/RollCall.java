package dev.hearsay.core.detector;

import dev.hearsay.core.WorkBudget.Work;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Sampling;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the members that have failed together, as when a zone loses power. Regular probes find them one by one, and
 * ever more slowly: many helpers are dead too, and their missing nacks lower the prober's health.
 *
 * <p>So a member that sees many suspects pings {@value #AT_ONCE} members at once. The members that answer become the
 * helpers for the silent ones. A silent member is accused only after a helper's nack, so a member that is cut off or
 * loses packets accuses nobody. For the same reason, these probes neither lower the member's health nor wait longer in
 * poor health.
 *
 * <p>The roll call goes on until {@value #ANSWERS} members have answered, or all have been pinged. So each failed member
 * gets about that many accusers, however few survive.
 *
 * <p>The next roll call waits one period for each member pinged, so roll calls at most double a member's pings.
 */
final class RollCall {
    /** The most pings in flight. */
    private static final int AT_ONCE = 32;

    /** Twice the accusers that the shortest suspicion needs by default. */
    private static final int ANSWERS = 8;

    private static final int MIN_SUSPECTS = 2;

    /** One member in this many must be suspect, because a large cluster often has a few suspects. A guess. */
    private static final int MEMBERS_PER_SUSPECT = 20;

    private final NodeContext node;

    /** The members that have answered the last roll call directly, the fastest first. */
    private final List<Member> present = new ArrayList<>();

    /** The members whose ping is in flight. */
    private final Set<String> awaited = new HashSet<>();

    /** The members that have answered, or whose silence has counted. The member table bounds it. */
    private final Set<String> settled = new HashSet<>();

    /** The members that are not pinged again for now. The member table bounds it. */
    private final Set<String> called = new HashSet<>();

    /** Whether a ping that is in flight, or was sent with those, has settled a member. */
    private boolean progresses;

    /** Whether this node has lagged, or lacked the budget for a ping. It would only add to an overload, so it ends the call. */
    private boolean isLate;

    private long nextAt;
    private int nextHelper;

    RollCall(NodeContext node) {
        this.node = node;
    }

    void start(long now) {
        nextAt = now;
    }

    /**
     * Returns whether that many suspects call for a roll call.
     *
     * @param severalSilent whether this node's last regular probes have all failed
     */
    boolean isDue(int suspects, boolean severalSilent, long now) {
        int members = node.table().live();
        return suspects >= MIN_SUSPECTS
                && (severalSilent || suspects >= members / MEMBERS_PER_SUSPECT)
                && suspects < members - 1
                && awaited.isEmpty()
                && now - nextAt >= 0;
    }

    /** Begins a roll call, and returns the members to ping. */
    List<Member> begin(Predicate<Member> eligible, long now) {
        present.clear();
        settled.clear();
        called.clear();
        nextAt = now;
        return call(eligible, now);
    }

    /** Notes that a probe has ended. After the last one, returns the members to ping next. */
    List<Member> onEnd(Probe probe, Predicate<Member> eligible, long now) {
        awaited.remove(probe.target.name());
        if (probe.silenceCounts() || probe.refused) {
            settle(probe.target);
        }
        isLate |= node.health().isLate();
        return awaited.isEmpty() && present.size() < ANSWERS && !isLate ? call(eligible, now) : List.of();
    }

    private List<Member> call(Predicate<Member> eligible, long now) {
        if (progresses) {
            // There is a helper now, or its nack was lost.
            called.retainAll(settled);
            progresses = false;
        }
        List<Member> members = new ArrayList<>(Sampling.pickLive(
                node.table(),
                AT_ONCE,
                node.random(),
                eligible.and(member -> !node.isSelf(member) && !called.contains(member.name()))));
        isLate = members.removeIf(member -> !node.affords(Work.EXTRA_PROBE, now));
        members.forEach(member -> awaited.add(member.name()));
        called.addAll(awaited);
        nextAt += members.size() * node.config().protocolPeriodNanos();
        return members;
    }

    void onAnswer(Member member) {
        present.add(member);
        settle(member);
    }

    private void settle(Member member) {
        settled.add(member.name());
        progresses = true;
    }

    /** Returns up to {@code indirectProbes} of the members that have answered, taking them in turn. */
    List<Member> nextHelpers() {
        return next(Math.min(node.config().indirectProbes(), present.size()));
    }

    /** Returns whom to tell of an accusation. If few have answered, they get several copies, because nobody else tells them. */
    List<Member> nextToTell() {
        return next(present.isEmpty() ? 0 : node.config().indirectProbes());
    }

    private List<Member> next(int count) {
        List<Member> members = new ArrayList<>();
        while (members.size() < count) {
            nextHelper = (nextHelper + 1) % present.size();
            members.add(present.get(nextHelper));
        }
        return members;
    }
}
