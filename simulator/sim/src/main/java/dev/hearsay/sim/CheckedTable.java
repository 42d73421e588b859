package dev.hearsay.sim;

import dev.hearsay.core.membership.ForwardingMemberTable;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberTable;
import org.jspecify.annotations.Nullable;

/** A member table that shows every change to the {@link Invariants}, and keeps its own counts. */
final class CheckedTable extends ForwardingMemberTable {
    private final SimNode owner;
    private final Invariants invariants;
    private int size;
    private int live;

    CheckedTable(MemberTable table, SimNode owner, Invariants invariants) {
        super(table);
        this.owner = owner;
        this.invariants = invariants;
    }

    /** Returns how many members there must be, from the changes alone. */
    int countedSize() {
        return size;
    }

    /** Returns how many live members there must be, from the changes alone. */
    int countedLive() {
        return live;
    }

    /** Notes that the wrapped table was filled with that many live members, which were checked in another table. */
    void filled(int members) {
        size += members;
        live += members;
    }

    @Override
    public void put(Member member) {
        Member before = find(member.name());
        invariants.changed(owner, before, member);
        count(before, -1);
        count(member, 1);
        super.put(member);
    }

    @Override
    public void remove(String name) {
        Member before = find(name);
        invariants.removed(name, before);
        count(before, -1);
        super.remove(name);
    }

    private void count(@Nullable Member member, int by) {
        if (member != null) {
            size += by;
            live += member.state().live() ? by : 0;
        }
    }
}
