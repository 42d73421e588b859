package dev.hearsay.sim.table;

import dev.hearsay.core.Address;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.ZonedMemberTable;
import java.util.BitSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The member table of a simulated node. What nodes believe of each other is nearly the same everywhere, so the beliefs
 * themselves are kept once for all nodes, in {@link Beliefs}, and a table holds numbers. It does exactly what the table
 * of production does.
 *
 * <p>The numbers are stored as differences from those of a warm start: the first belief about each member, the node
 * itself in front, and the others in the order of their numbers. So an entry costs one bit until it changes or moves. A
 * table with many changes costs 12 bytes an entry, and 8 more where entries have times of their own.
 */
public final class SharedTable extends ZonedMemberTable {
    private final Beliefs beliefs;
    // By number of the name: whether the member is known, what is believed of it, and where it stands in the order.
    private final BitSet known = new BitSet();
    private final CompactInts belief = new CompactInts();
    private final CompactInts place = new CompactInts();
    private final CompactTimes since = new CompactTimes();
    // By place: the number of the name.
    private final CompactInts order = new CompactInts();
    /** The number of the member that entered the empty table: the node itself. */
    private int own;

    public SharedTable(Beliefs beliefs) {
        this.beliefs = beliefs;
    }

    /**
     * Fills the empty table with the first belief about each member. These must be live, and still held by another table.
     *
     * @param self the member that stands first
     */
    public void fill(String self, long now) {
        int members = beliefs.names();
        own = beliefs.number(self);
        beliefs.holdFirst();
        known.set(0, members);
        // Nothing differs from a warm start. Setting the last entry tells each column its length.
        since.set(members - 1, now);
        belief.set(members - 1, 0);
        place.set(members - 1, 0);
        order.set(members - 1, 0);
        filled(members);
    }

    @Override
    public Member at(int index) {
        return member(numberAt(Objects.checkIndex(index, size())));
    }

    @Override
    public long hashAt(int index) {
        return beliefs.hash(beliefOf(numberAt(Objects.checkIndex(index, size()))));
    }

    @Override
    public @Nullable Member find(String name) {
        int number = beliefs.number(name);
        return knows(number) ? member(number) : null;
    }

    @Override
    public @Nullable Member find(Address address) {
        int number = beliefs.resident(address);
        if (number == Beliefs.SEVERAL) {
            return super.find(address);
        }
        Member member = knows(number) ? member(number) : null;
        return member != null && member.address().equals(address) ? member : null;
    }

    @Override
    public void put(Member member) {
        int number = beliefs.add(member.name());
        int held = beliefOf(number);
        belief.set(number, beliefs.hold(number, member) - number);
        since.set(number, member.since());
        if (knows(number)) {
            MemberState before = beliefs.member(held, 0).state();
            beliefs.release(held);
            moved(placeOf(number), before, member.state());
            return;
        }
        if (size() == 0) {
            own = number;
        }
        known.set(number);
        stand(number, size());
        entered(member.state());
    }

    @Override
    public void remove(String name) {
        int number = beliefs.number(name);
        if (knows(number)) {
            leaves(placeOf(number), member(number).state());
            beliefs.release(beliefOf(number));
            known.clear(number);
        }
    }

    @Override
    protected void exchange(int first, int second) {
        if (first != second) {
            int displaced = numberAt(first);
            stand(numberAt(second), first);
            stand(displaced, second);
        }
    }

    /** Releases the table's beliefs, so that those which only it held are forgotten. */
    public void close() {
        while (size() > 0) {
            remove(at(size() - 1).name());
        }
    }

    private boolean knows(int number) {
        // Most tables know everybody, and need not wait for the bit to come from memory.
        return number >= 0 && (size() == beliefs.names() || known.get(number));
    }

    private Member member(int number) {
        return beliefs.member(beliefOf(number), since.get(number));
    }

    private int beliefOf(int number) {
        return number + belief.get(number);
    }

    private int numberAt(int index) {
        return warmNumber(index) + order.get(index);
    }

    private int placeOf(int number) {
        return warmPlace(number) + place.get(number);
    }

    private void stand(int number, int index) {
        order.set(index, number - warmNumber(index));
        place.set(number, index - warmPlace(number));
    }

    private int warmNumber(int index) {
        return index == 0 ? own : index <= own ? index - 1 : index;
    }

    private int warmPlace(int number) {
        return number == own ? 0 : number < own ? number + 1 : number;
    }
}
