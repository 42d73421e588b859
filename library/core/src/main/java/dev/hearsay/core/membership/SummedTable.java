package dev.hearsay.core.membership;

import dev.hearsay.core.Fnv;
import dev.hearsay.core.Prng;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A member table that keeps the sum of a hash of each member, so that two nodes can compare their lists in eight bytes.
 * The sum and those of its parts are computed when they are first needed, and then updated with each change.
 */
public final class SummedTable extends ForwardingMemberTable {
    private static final int LEAVING = 4;

    private long sum;
    private boolean summed;
    private long gone;

    /** The sums of the most parts that have been asked for. */
    private int[] finest = new int[0];

    private @Nullable Consumer<Member> watcher;

    /** Wraps a table, which from then on may be changed only through this one. */
    public SummedTable(MemberTable table) {
        super(table);
    }

    /** Sets who sees each member that is stored from now on. */
    public void onPut(Consumer<Member> action) {
        watcher = action;
    }

    /** Returns a count that grows whenever a member fails, leaves or is forgotten. */
    public long gone() {
        return gone;
    }

    /** Returns the sum of {@link #hash} over all members; 0 if there are none. */
    public long sum() {
        if (!summed) {
            summed = true;
            for (int i = 0; i < size(); i++) {
                sum += hashAt(i);
            }
        }
        return sum;
    }

    /**
     * Splits the members into parts by name, and returns the sum of each part.
     *
     * @param parts how many: a power of two
     */
    public int[] sums(int parts) {
        if (finest.length < parts) {
            sum();
            finest = new int[parts];
            for (int i = 0; i < size(); i++) {
                finest[part(at(i).name(), parts)] += (int) hashAt(i);
            }
        }
        int[] sums = new int[parts];
        for (int i = 0; i < finest.length; i++) {
            sums[i & (parts - 1)] += finest[i];
        }
        return sums;
    }

    /** Returns the part that a member of that name belongs to. */
    public static int part(String name, int parts) {
        return (int) mixed(Fnv.text(Fnv.START, name)) & (parts - 1);
    }

    /**
     * Returns a hash of a member's name and incarnation, which tells its processes and refutations apart in eight
     * bytes.
     */
    public static long identity(String name, long incarnation) {
        return mixed(Fnv.number(Fnv.text(Fnv.START, name), incarnation, Integer.BYTES));
    }

    @Override
    public void put(Member member) {
        if (summed) {
            add(member.name(), hash(member) - hashOf(member.name()));
        }
        gone += member.state().live() ? 0 : 1;
        super.put(member);
        if (watcher != null) {
            watcher.accept(member);
        }
    }

    @Override
    public void remove(String name) {
        if (summed) {
            add(name, -hashOf(name));
        }
        gone++;
        super.remove(name);
    }

    private void add(String name, long change) {
        sum += change;
        if (finest.length > 0) {
            finest[part(name, finest.length)] += (int) change;
        }
    }

    private long hashOf(String name) {
        Member known = find(name);
        return known == null ? 0 : hash(known);
    }

    /**
     * Returns a hash of what is believed about a member, the same on every machine. It is 0 for a member that has left,
     * because later arrivals have never heard of it and need not.
     */
    public static long hash(Member member) {
        MemberState state = member.claimed();
        if (state == MemberState.LEFT) {
            return 0;
        }
        long hash = Fnv.number(Fnv.text(Fnv.START, member.name()), member.incarnation(), Integer.BYTES);
        hash = Fnv.octet(hash, state.ordinal() + (member.leaving() && state.live() ? LEAVING : 0));
        // All releases hash the uncompressed form, or their sums would differ.
        String ip = IpText.inFull(member.address().ip());
        hash = Fnv.number(Fnv.text(hash, ip), member.address().port(), Short.BYTES);
        return mixed(Fnv.bytes(hash, member.meta()));
    }

    /** Spreads every bit over all, so that sums of hashes of similar members do not cancel out. */
    private static long mixed(long hash) {
        return Prng.mix(hash);
    }
}
