package dev.hearsay.core.detector;

import dev.hearsay.core.WorkBudget.Work;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.NodeContext;
import dev.hearsay.core.membership.Sampling;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds the members that have failed together, as when a zone loses power. Regular probes find them one by one, and
 * ever more slowly: many helpers are dead too, and their missing nacks lower the prober's health.
 *
 * <p>So a member that sees many suspects pings up to {@value #MAX_MEMBERS} members at once. The members that answer become
 * the helpers for the silent ones. A silent member is accused only after a helper's nack, so a member that is cut off or
 * loses packets accuses nobody. For the same reason, these probes neither lower the member's health nor wait longer in
 * poor health.
 *
 * <p>The next roll call waits one period for each member pinged, so roll calls at most double a member's pings.
 */
final class RollCall {
    /** Enough that each failed member gets several accusers, even if only a third of a large cluster survives. */
    private static final int MAX_MEMBERS = 32;

    private static final int MIN_SUSPECTS = 2;

    /** One member in this many must be suspect, because a large cluster often has a few suspects. A guess. */
    private static final int MEMBERS_PER_SUSPECT = 20;

    private final NodeContext node;

    /** The members that have answered the last roll call directly, the fastest first. */
    private final List<Member> present = new ArrayList<>();

    private long nextAt;
    private int nextHelper;

    RollCall(NodeContext node) {
        this.node = node;
    }

    void start(long now) {
        nextAt = now;
    }

    /** Returns whether that many suspects call for a roll call. */
    boolean isDue(int suspects, long now) {
        int members = node.table().live();
        return suspects >= Math.max(MIN_SUSPECTS, members / MEMBERS_PER_SUSPECT)
                && suspects < members - 1
                && now - nextAt >= 0;
    }

    /** Begins a roll call, and returns the members to ping. */
    List<Member> begin(Predicate<Member> eligible, long now) {
        List<Member> members = new ArrayList<>(Sampling.pickLive(
                node.table(), MAX_MEMBERS, node.random(), eligible.and(member -> !node.isSelf(member))));
        members.removeIf(member -> !node.affords(Work.EXTRA_PROBE, now));
        present.clear();
        nextAt = now + members.size() * node.config().protocolPeriodNanos();
        return members;
    }

    void onAnswer(Member member) {
        present.add(member);
    }

    /** Returns up to {@code indirectProbes} of the members that have answered, taking them in turn. */
    List<Member> nextHelpers() {
        List<Member> helpers = new ArrayList<>();
        while (helpers.size() < Math.min(node.config().indirectProbes(), present.size())) {
            nextHelper = (nextHelper + 1) % present.size();
            helpers.add(present.get(nextHelper));
        }
        return helpers;
    }
}
