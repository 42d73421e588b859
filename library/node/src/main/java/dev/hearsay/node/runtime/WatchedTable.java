package dev.hearsay.node.runtime;

import dev.hearsay.core.membership.ForwardingMemberTable;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberTable;

/**
 * A member table that remembers whether it has changed, so that the driver publishes only news. A change of order does
 * not count: that concerns only the failure detector.
 */
public final class WatchedTable extends ForwardingMemberTable {
    private boolean changed = true;

    public WatchedTable(MemberTable table) {
        super(table);
    }

    /** Returns whether a member was added, replaced or removed since the last {@link #takeChanged}. */
    public boolean changed() {
        return changed;
    }

    /** Returns whether a member was added, replaced or removed since the last call. */
    public boolean takeChanged() {
        boolean result = changed;
        changed = false;
        return result;
    }

    @Override
    public void put(Member member) {
        changed = true;
        super.put(member);
    }

    @Override
    public void remove(String name) {
        changed = true;
        super.remove(name);
    }
}
