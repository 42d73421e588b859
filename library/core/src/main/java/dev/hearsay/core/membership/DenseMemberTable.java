package dev.hearsay.core.membership;

import dev.hearsay.core.Address;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The member table of a node in production: an array of members, and a hash table from names to their positions. A
 * member costs 14 to 24 bytes besides its own record.
 */
public final class DenseMemberTable extends ZonedMemberTable {
    private static final int FIRST_CAPACITY = 8;
    private static final int FREE = -1;
    private static final long FACTOR = 0x9E3779B97F4A7C15L;

    private final long seed;
    private @Nullable Member[] order = new Member[FIRST_CAPACITY];

    /**
     * The hash code of the address at each place. A search reads 4 bytes a member in sequence. Unlike a hash table, this
     * does not slow down when a sender gives many members one address.
     */
    private int[] addresses = new int[FIRST_CAPACITY];

    /** A hash table with linear probing. Each slot holds a member's position in {@link #order}, or {@link #FREE}. */
    private int[] slots = free(FIRST_CAPACITY * 2);

    /** Creates an empty table without a secret seed, for trusted names. */
    public DenseMemberTable() {
        this(0);
    }

    /**
     * Creates an empty table.
     *
     * @param seed a secret. An attacker who knows it could invent names that all hash to one slot, and so turn each
     *     lookup into a scan. It does not affect the table's behaviour
     */
    public DenseMemberTable(long seed) {
        this.seed = seed;
    }

    @Override
    public Member at(int index) {
        return Objects.requireNonNull(order[Objects.checkIndex(index, size())]);
    }

    @Override
    public @Nullable Member find(String name) {
        int place = slots[slotOf(name)];
        return place == FREE ? null : order[place];
    }

    @Override
    public @Nullable Member find(Address address) {
        int hash = address.hashCode();
        for (int place = 0, size = size(); place < size; place++) {
            if (addresses[place] == hash && at(place).address().equals(address)) {
                return at(place);
            }
        }
        return null;
    }

    @Override
    public void put(Member member) {
        int slot = slotOf(member.name());
        int place = slots[slot];
        if (place != FREE) {
            Member known = at(place);
            store(place, member);
            moved(place, known.state(), member.state());
            return;
        }
        store(size(), member);
        slots[slot] = size();
        entered(member.state());
        if (size() == order.length) {
            order = Arrays.copyOf(order, size() + (size() >> 1));
            addresses = Arrays.copyOf(addresses, order.length);
        }
        // At most two of three slots are taken.
        if (size() * 3 > slots.length * 2) {
            rehash();
        }
    }

    @Override
    public void remove(String name) {
        int place = slots[slotOf(name)];
        if (place == FREE) {
            return;
        }
        leaves(place, at(place).state());
        release(slotOf(name));
        order[size()] = null;
    }

    @Override
    protected void exchange(int first, int second) {
        Member a = Objects.requireNonNull(order[first]);
        Member b = Objects.requireNonNull(order[second]);
        int slotOfA = slotOf(a.name());
        int slotOfB = slotOf(b.name());
        store(first, b);
        store(second, a);
        slots[slotOfA] = second;
        slots[slotOfB] = first;
    }

    private void store(int place, Member member) {
        order[place] = member;
        addresses[place] = member.address().hashCode();
    }

    /** Returns the slot of a name, or the free slot where it would go. */
    private int slotOf(String name) {
        int slot = home(name);
        for (int place = slots[slot]; place != FREE; place = slots[slot]) {
            Member member = order[place];
            if (member != null && member.name().equals(name)) {
                return slot;
            }
            slot = after(slot);
        }
        return slot;
    }

    /** Frees a slot, and moves up later entries that a search would otherwise miss. */
    private void release(int released) {
        int hole = released;
        for (int slot = after(hole); slots[slot] != FREE; slot = after(slot)) {
            int home = home(Objects.requireNonNull(order[slots[slot]]).name());
            boolean reachable = hole <= slot ? hole < home && home <= slot : hole < home || home <= slot;
            if (!reachable) {
                slots[hole] = slots[slot];
                hole = slot;
            }
        }
        slots[hole] = FREE;
    }

    private void rehash() {
        slots = free(slots.length * 2);
        for (int place = 0; place < size(); place++) {
            int slot = home(at(place).name());
            while (slots[slot] != FREE) {
                slot = after(slot);
            }
            slots[slot] = place;
        }
    }

    private int home(String name) {
        long hash = seed;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * FACTOR;
            hash ^= hash >>> 32;
        }
        return (int) hash & (slots.length - 1);
    }

    private int after(int slot) {
        return slot + 1 & (slots.length - 1);
    }

    private static int[] free(int length) {
        int[] slots = new int[length];
        Arrays.fill(slots, FREE);
        return slots;
    }
}
