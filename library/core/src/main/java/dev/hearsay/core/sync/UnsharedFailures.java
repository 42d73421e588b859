package dev.hearsay.core.sync;

import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.core.membership.SummedTable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Recognizes the sums of member lists that differ from this node's only in failed members. A newcomer never learns of
 * members that failed before it came. So the lists differ until those are reaped, and no exchange would change that.
 *
 * <p>Each list that this node merges shows by how much the other side's failed members change the sum. That offset stays
 * the same when members join, change or fail on both sides.
 *
 * <p>A member that has left adds nothing to a sum, like an unknown one. So a node that lists a member as failed may
 * wrongly agree with a node that knows better. The latter never agrees, and repairs the difference when it is asked.
 */
final class UnsharedFailures {
    /** One offset serves all members that have joined between the same two failures. The oldest offset makes room. */
    private static final int MAX_OFFSETS = 64;

    private final MemberTable table;
    private final Deque<Long> offsets = new ArrayDeque<>(1);

    UnsharedFailures(MemberTable table) {
        this.table = table;
    }

    /**
     * Remembers the offset of a list that this node has just merged.
     *
     * @param covered selects the members that the list is about
     */
    void learn(List<MemberClaim> claims, Predicate<Member> covered) {
        long offset = 0;
        for (MemberClaim claim : claims) {
            if (claim.state() == MemberState.DEAD && isUnknownOrFailed(claim.node())) {
                offset += SummedTable.hash(new Member(claim, false, 0));
            }
        }
        for (int i = table.live(); i < table.live() + table.failed(); i++) {
            Member member = table.at(i);
            if (member.claimed() == MemberState.DEAD && covered.test(member)) {
                offset -= table.hashAt(i);
            }
        }
        if (offset != 0) {
            offsets.remove(offset);
            offsets.addLast(offset);
            if (offsets.size() > MAX_OFFSETS) {
                offsets.removeFirst();
            }
        }
    }

    private boolean isUnknownOrFailed(String name) {
        Member known = table.find(name);
        return known == null || known.claimed() == MemberState.DEAD;
    }

    /** Returns whether failed members alone explain why another list's sum exceeds this node's by that much. */
    boolean explains(long offset) {
        return offsets.contains(offset);
    }
}
