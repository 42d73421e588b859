package dev.hearsay.sim;

import dev.hearsay.core.Address;
import dev.hearsay.core.membership.Claim;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.SummedTable;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes of a simulation believe of members, each different belief once, and the numbers that {@link SharedTable}
 * has in its place. A belief is forgotten, and its number given to another, when no table holds it any more; so there are
 * never more than the nodes together hold at one moment. Names keep their numbers.
 */
final class Beliefs {
    /** In place of the number of a name: more than one member may have the address. */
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
    // By number of the name: the belief that somebody came to last. Nearly always the next one comes to the same.
    private int[] latest = new int[FIRST_CAPACITY];

    /** Addresses are also equal where they differ in width, but a node passes on what it heard: hence the width. */
    private record Belief(Claim claim, boolean leaving, boolean damped, int width) {
        Belief(Member member) {
            this(
                    member.claim(),
                    member.leaving(),
                    member.damped(),
                    member.address().ipLength());
        }
    }

    /** How many different beliefs some table holds. */
    int size() {
        return byValue.size();
    }

    /** How many names have a number. */
    int names() {
        return names.size();
    }

    /** The number of the only member that may be believed to be at that address; -1 if there is none, or {@link #SEVERAL}. */
    int resident(Address address) {
        return residents.get(slot(address)) - 1;
    }

    /** Machines have a slot each. Other addresses may share one, which only makes their search slower. */
    private static int slot(Address address) {
        return Addresses.index(address) & (ADDRESS_SLOTS - 1);
    }

    /** The {@link SummedTable#hash} of that belief. */
    long hash(int belief) {
        return hashes[belief];
    }

    /** The number of the name, from 0; -1 if it has none. */
    int number(String name) {
        return names.number(name);
    }

    /** The number of the name, which gets one if it has none. */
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

    /** The number of the belief about the member with that number; one table more holds it. */
    int hold(int number, Member member) {
        int last = latest[number];
        if (last == NONE || !is(last, member)) {
            last = find(member);
            latest[number] = last;
        }
        holders[last]++;
        return last;
    }

    /** One table more holds the first belief about each member. In a warm start it has the number of the name. */
    void holdFirst() {
        int members = names();
        for (int belief = 0; belief < members; belief++) {
            holders[belief]++;
        }
    }

    /** Whether any table holds a belief that passes the test. The member's time is 0. */
    boolean anyMatch(Predicate<Member> test) {
        for (int belief = 0; belief < made; belief++) {
            if (holders[belief] > 0 && test.test(member(belief, 0))) {
                return true;
            }
        }
        return false;
    }

    /** One table less holds that belief. */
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

    /** The member as whoever holds that belief sees it, who came to it at that time. */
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
