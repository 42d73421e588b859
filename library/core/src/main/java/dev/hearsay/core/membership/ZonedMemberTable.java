package dev.hearsay.core.membership;

import dev.hearsay.core.Address;
import org.jspecify.annotations.Nullable;

/** Keeps the zones of a {@link MemberTable}, whatever the members are stored in: subclasses only exchange two of them. */
public abstract class ZonedMemberTable implements MemberTable {
    private static final int LIVE = 0;
    private static final int FAILED = 1;
    private static final int LEFT = 2;

    // Where each zone ends.
    private int liveEnd;
    private int failedEnd;
    private int size;

    /** Exchanges the members at two indexes, whatever their zones. */
    protected abstract void exchange(int first, int second);

    @Override
    public final int size() {
        return size;
    }

    @Override
    public final int live() {
        return liveEnd;
    }

    @Override
    public final int failed() {
        return failedEnd - liveEnd;
    }

    /** Scans all members. A subclass may have a faster way. */
    @Override
    public @Nullable Member find(Address address) {
        for (int i = 0; i < size(); i++) {
            Member member = at(i);
            if (member.address().equals(address)) {
                return member;
            }
        }
        return null;
    }

    @Override
    public final void swap(int first, int second) {
        if (zoneAt(first) != zoneAt(second)) {
            throw new IllegalArgumentException("members " + first + " and " + second + " are in different zones");
        }
        exchange(first, second);
    }

    /** Counts a member that was stored at the index {@code size()}, and moves it to its zone. */
    protected final void entered(MemberState state) {
        size++;
        moved(size() - 1, MemberState.LEFT, state);
    }

    /** Counts that many live members, which were stored in an empty table from index 0. */
    protected final void filled(int live) {
        liveEnd = live;
        failedEnd = live;
        size = live;
    }

    /** Moves a member whose state has changed to its zone, and returns its new index. */
    protected final int moved(int index, MemberState before, MemberState after) {
        int at = index;
        int to = zone(after);
        for (int zone = zone(before); zone > to; zone--) {
            int first = zone == LEFT ? failedEnd++ : liveEnd++;
            exchange(at, first);
            at = first;
        }
        for (int zone = zone(before); zone < to; zone++) {
            int last = zone == LIVE ? --liveEnd : --failedEnd;
            exchange(at, last);
            at = last;
        }
        return at;
    }

    /** Moves a member that is being removed to the last index, and shrinks the table by one. */
    protected final void leaves(int index, MemberState state) {
        int at = moved(index, state, MemberState.LEFT);
        exchange(at, size() - 1);
        size--;
    }

    private int zoneAt(int index) {
        if (index < 0 || index >= size()) {
            throw new IndexOutOfBoundsException("index " + index + " of " + size() + " members");
        }
        return index < liveEnd ? LIVE : index < failedEnd ? FAILED : LEFT;
    }

    private static int zone(MemberState state) {
        return state.live() ? LIVE : state == MemberState.DEAD ? FAILED : LEFT;
    }
}
