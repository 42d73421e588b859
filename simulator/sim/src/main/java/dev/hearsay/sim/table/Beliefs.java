package dev.hearsay.sim.table;

import dev.hearsay.core.Address;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.core.membership.SummedTable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stores each distinct belief about a member once, for all nodes of a simulation. A {@link SharedTable} holds only the
 * beliefs' numbers. When no table holds a belief any more, it is forgotten and its number reused, so memory follows
 * what the nodes believe at present. Names keep their numbers.
 */
public final class Beliefs {
    /** Stands for a name's number when more than one member may have the address. */
    static final int SEVERAL = -2;

    private static final int FIRST_CAPACITY = 64;
    private static final int ADDRESS_SLOTS = 1 << 17;
    private static final int NONE = -1;

    private final Names names = new Names();
    private final Map<Belief, Integer> byValue = new HashMap<>();

    /** By {@link #slot} of an address: its {@link #resident} plus 1. */
    private final CompactInts residents = new CompactInts();
    // By number of the belief.
    private @Nullable Belief[] beliefs = new Belief[FIRST_CAPACITY];
    private int[] holders = new int[FIRST_CAPACITY];
    private long[] hashes = new long[FIRST_CAPACITY];
    private int[] free = new int[FIRST_CAPACITY];
    private int freed;
    private int made;
    // By number of the name: the belief that was adopted last. The next table nearly always adopts the same.
    private int[] latest = new int[FIRST_CAPACITY];

    /** Includes the address's width: addresses of different widths may be equal, but a node passes on what it heard. */
    private record Belief(MemberClaim claim, boolean leaving, boolean damped, int width) {
        Belief(Member member) {
            this(
                    member.claim(),
                    member.leaving(),
                    member.damped(),
                    member.address().ipLength());
        }
    }

    /** Returns how many different beliefs some table holds. */
    int size() {
        return byValue.size();
    }

    /** Returns how many names have a number. */
    int names() {
        return names.size();
    }

    /**
     * Returns the number of the only member that may be believed to be at that address; -1 if there is none, or
     * {@link #SEVERAL}.
     */
    int resident(Address address) {
        return residents.get(slot(address)) - 1;
    }

    /** Machines have a slot each. Other addresses may share one, which only makes their search slower. */
    private static int slot(Address address) {
        return Addresses.index(address) & (ADDRESS_SLOTS - 1);
    }

    /** Returns the {@link SummedTable#hash} of that belief. */
    long hash(int belief) {
        return hashes[belief];
    }

    /** Returns the number of the name, from 0; -1 if it has none. */
    int number(String name) {
        return names.number(name);
    }

    /** Returns the name's number, and assigns one if it has none. */
    int add(String name) {
        int known = number(name);
        if (known >= 0) {
            return known;
        }
        int number = names.add(name);
        if (number == latest.length) {
            latest = Arrays.copyOf(latest, number * 2);
        }
        latest[number] = NONE;
        return number;
    }

    /** Adds a reference to that belief about the member, and returns the belief's number. */
    int hold(int number, Member member) {
        int last = latest[number];
        if (last == NONE || !is(last, member)) {
            last = find(member);
            latest[number] = last;
        }
        holders[last]++;
        return last;
    }

    /** Adds a reference to the first belief about each member. In a warm start, that has the number of the name. */
    void holdFirst() {
        int members = names();
        for (int belief = 0; belief < members; belief++) {
            holders[belief]++;
        }
    }

    /** Returns whether any table holds a belief that passes the test. The member's time is 0. */
    public boolean anyMatch(Predicate<Member> test) {
        for (int belief = 0; belief < made; belief++) {
            if (holders[belief] > 0 && test.test(member(belief, 0))) {
                return true;
            }
        }
        return false;
    }

    /** Removes a reference to a belief. */
    void release(int belief) {
        if (--holders[belief] > 0) {
            return;
        }
        Belief forgotten = Objects.requireNonNull(beliefs[belief]);
        byValue.remove(forgotten);
        beliefs[belief] = null;
        int member = number(forgotten.claim().node());
        if (latest[member] == belief) {
            latest[member] = NONE;
        }
        if (freed == free.length) {
            free = Arrays.copyOf(free, freed * 2);
        }
        free[freed++] = belief;
    }

    /** Returns the member as a node sees it that adopted the belief at that time. */
    Member member(int belief, long since) {
        Belief held = Objects.requireNonNull(beliefs[belief]);
        return new Member(held.claim, held.leaving, held.damped, since);
    }

    @SuppressWarnings("ReferenceEquality") // A shortcut that saves reading the address.
    private boolean is(int belief, Member member) {
        Belief known = Objects.requireNonNull(beliefs[belief]);
        boolean sameClaim = known.claim == member.claim()
                || (known.claim.equals(member.claim())
                        && known.width == member.address().ipLength());
        return sameClaim && known.leaving == member.leaving() && known.damped == member.damped();
    }

    private int find(Member member) {
        Belief belief = new Belief(member);
        Integer known = byValue.get(belief);
        if (known != null) {
            return known;
        }
        int number = freed > 0 ? free[--freed] : made++;
        if (number == beliefs.length) {
            beliefs = Arrays.copyOf(beliefs, number * 2);
            holders = Arrays.copyOf(holders, number * 2);
            hashes = Arrays.copyOf(hashes, number * 2);
        }
        beliefs[number] = belief;
        hashes[number] = SummedTable.hash(member);
        int name = number(member.name());
        int resident = resident(member.address());
        residents.set(slot(member.address()), 1 + (resident == NONE || resident == name ? name : SEVERAL));
        byValue.put(belief, number);
        return number;
    }
}
