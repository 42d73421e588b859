package dev.hearsay.sim.time;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The queue of future occurrences: a hierarchical timing wheel (Varghese and Lauck, SOSP 1987) over virtual
 * nanoseconds.
 *
 * <p>Time is cut into ticks of 2^{@value #TICK_BITS} ns. An occurrence lies in the level of the highest digit (base
 * 256) in which its tick differs from the current one, so that it moves at most once per level on its way down and no
 * level ever wraps. Adding costs O(1), whatever the number of occurrences; only those of one tick are sorted. Anything
 * that is added for the current tick goes through a small heap, so that the exact order of {@link Occurrence} holds
 * throughout.
 */
public final class TimingWheel {
    static final int TICK_BITS = 16;

    private static final int DIGIT_BITS = 8;
    private static final int SLOTS = 1 << DIGIT_BITS;
    private static final int WORDS = SLOTS / Long.SIZE;
    // Together with the tick this covers all 63 bits of a time: nothing overflows.
    private static final int LEVELS = 6;

    /** A slot that has held more gives its memory back. */
    private static final int KEPT_CAPACITY = 1024;

    /** Arrays and not linked lists: the processor fetches the occurrences of a slot from memory side by side. */
    private final List<List<Occurrence>> slots = new ArrayList<>();

    private final long[][] occupied = new long[LEVELS][WORDS];
    private final PriorityQueue<Occurrence> late = new PriorityQueue<>();

    /** The ticks of the occurrences that are being distributed. */
    private final long[] ticks = new long[128];

    // The occurrences of the current tick, sorted; those before `batchNext` have been taken.
    private @Nullable Occurrence[] batch = new @Nullable Occurrence[64];
    private int batchNext;
    private int batchEnd;
    private long tick;

    public TimingWheel() {
        for (int i = 0; i < LEVELS * SLOTS; i++) {
            slots.add(new ArrayList<>());
        }
    }

    /** Adds an occurrence; its time must not lie before the last one taken, nor before the last limit asked for. */
    public void add(Occurrence occurrence) {
        long at = occurrence.time >>> TICK_BITS;
        if (at <= tick) {
            late.add(occurrence);
        } else {
            place(occurrence, at);
        }
    }

    /** Takes the first occurrence, if it happens at {@code until} or before; otherwise null. */
    public @Nullable Occurrence poll(long until) {
        if (batchNext == batchEnd && late.isEmpty() && !advance(until >>> TICK_BITS)) {
            return null;
        }
        Occurrence sorted = batchNext < batchEnd ? batch[batchNext] : null;
        Occurrence added = late.peek();
        boolean fromBatch = added == null || (sorted != null && sorted.compareTo(added) < 0);
        Occurrence first = fromBatch ? sorted : added;
        if (first == null || first.time > until) {
            return null;
        }
        if (fromBatch) {
            batch[batchNext++] = null;
        } else {
            late.poll();
        }
        return first;
    }

    /** Removes and returns all matching occurrences, in no particular order. It scans the whole wheel. */
    public List<Occurrence> take(Predicate<Occurrence> which) {
        List<Occurrence> taken = new ArrayList<>();
        // A slot that becomes empty is noticed when its time comes.
        for (List<Occurrence> slot : slots) {
            slot.removeIf(each -> which.test(each) && taken.add(each));
        }
        int kept = batchNext;
        for (int i = batchNext; i < batchEnd; i++) {
            Occurrence each = batch[i];
            batch[i] = null;
            if (each != null && which.test(each)) {
                taken.add(each);
            } else {
                batch[kept++] = each;
            }
        }
        batchEnd = kept;
        late.removeIf(each -> which.test(each) && taken.add(each));
        return taken;
    }

    private void place(Occurrence occurrence, long at) {
        int level = (Long.SIZE - 1 - Long.numberOfLeadingZeros(at ^ tick)) / DIGIT_BITS;
        int slot = digit(at, level);
        slots.get(level * SLOTS + slot).add(occurrence);
        occupied[level][slot >> 6] |= 1L << slot;
    }

    /** Moves on to the next tick in which anything happens, unless it lies beyond the last tick allowed. */
    private boolean advance(long last) {
        batchNext = 0;
        batchEnd = 0;
        int level = 0;
        while (level < LEVELS) {
            int slot = nextOccupied(level, digit(tick, level) + 1);
            if (slot < 0) {
                level++;
                continue;
            }
            int above = (level + 1) * DIGIT_BITS;
            long start = ((tick >>> above) << above) | ((long) slot << (level * DIGIT_BITS));
            if (start > last) {
                return false;
            }
            tick = start;
            spill(level, slot);
            if (batchEnd > 0) {
                Arrays.sort(batch, 0, batchEnd);
                return true;
            }
            level = 0;
        }
        return false;
    }

    /** Distributes a slot whose time has begun: into the batch what happens in this tick, the rest to lower levels. */
    private void spill(int level, int slot) {
        List<Occurrence> due = slots.get(level * SLOTS + slot);
        occupied[level][slot >> 6] &= ~(1L << slot);
        for (int first = 0; first < due.size(); first += ticks.length) {
            distribute(due, first, Math.min(ticks.length, due.size() - first));
        }
        if (due.size() > KEPT_CAPACITY) {
            slots.set(level * SLOTS + slot, new ArrayList<>());
        } else {
            due.clear();
        }
    }

    private void distribute(List<Occurrence> due, int first, int count) {
        // A loop that only reads lets the processor wait for many cache misses at once.
        for (int i = 0; i < count; i++) {
            ticks[i] = due.get(first + i).time >>> TICK_BITS;
        }
        for (int i = 0; i < count; i++) {
            Occurrence each = due.get(first + i);
            long at = ticks[i];
            if (at == tick) {
                if (batchEnd == batch.length) {
                    batch = Arrays.copyOf(batch, batchEnd * 2);
                }
                batch[batchEnd++] = each;
            } else {
                place(each, at);
            }
        }
    }

    private int nextOccupied(int level, int from) {
        for (int word = from >> 6, first = from; word < WORDS; word++, first = 0) {
            long bits = occupied[level][word] & (-1L << first);
            if (bits != 0) {
                return (word << 6) | Long.numberOfTrailingZeros(bits);
            }
        }
        return -1;
    }

    private static int digit(long at, int level) {
        return (int) (at >>> (level * DIGIT_BITS)) & (SLOTS - 1);
    }
}
