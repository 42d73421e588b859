package dev.hearsay.core.coordinate;

import dev.hearsay.core.SlotIndex;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The last coordinate of each member, as numbers in one array. Each ack replaces one and few are ever read, so objects would only
 * grow old and make work for the garbage collector.
 */
final class KnownCoordinates {
    private static final int FIRST_SLOTS = 2;

    // A record begins with the point.
    private static final int ERROR = Coordinate.DIMENSIONS;
    private static final int ADJUSTMENT = ERROR + 1;
    private static final int HEIGHT = ERROR + 2;
    /** How many coordinates were stored before this one. */
    private static final int ORDER = ERROR + 3;

    private static final int WIDTH = ORDER + 1;

    private final int most;
    private final SlotIndex index = new SlotIndex();
    private String[] names = new String[FIRST_SLOTS];
    private double[] records = new double[FIRST_SLOTS * WIDTH];
    private int size;
    private long stored;

    /** Creates a table for at most that many members. */
    KnownCoordinates(int most) {
        this.most = most;
    }

    @Nullable Coordinate get(String member) {
        int slot = find(member);
        if (slot == SlotIndex.NONE) {
            return null;
        }
        int at = slot * WIDTH;
        return new Coordinate(
                Arrays.copyOfRange(records, at, at + Coordinate.DIMENSIONS),
                records[at + ERROR],
                records[at + ADJUSTMENT],
                records[at + HEIGHT]);
    }

    /**
     * Stores a coordinate of {@value Coordinate#DIMENSIONS} dimensions. Without room, it takes the place of the oldest.
     *
     * @return the member that was forgotten, or null
     */
    @Nullable String put(String member, Coordinate coordinate) {
        String forgotten = null;
        int slot = find(member);
        if (slot == SlotIndex.NONE) {
            if (size < most) {
                slot = newSlot();
            } else {
                slot = oldest();
                forgotten = names[slot];
                index.remove(LatencyFilter.hash(forgotten), slot);
            }
            names[slot] = member;
            index.add(LatencyFilter.hash(member), slot);
        }
        int at = slot * WIDTH;
        for (int i = 0; i < Coordinate.DIMENSIONS; i++) {
            records[at + i] = coordinate.at(i);
        }
        records[at + ERROR] = coordinate.error();
        records[at + ADJUSTMENT] = coordinate.adjustment();
        records[at + HEIGHT] = coordinate.height();
        records[at + ORDER] = (double) stored++;
        return forgotten;
    }

    /** Removes a member's coordinate, if there is one. The last record takes its slot. */
    void remove(String member) {
        int slot = find(member);
        if (slot == SlotIndex.NONE) {
            return;
        }
        index.remove(LatencyFilter.hash(member), slot);
        int last = --size;
        if (slot != last) {
            names[slot] = names[last];
            System.arraycopy(records, last * WIDTH, records, slot * WIDTH, WIDTH);
            index.remove(LatencyFilter.hash(names[slot]), last);
            index.add(LatencyFilter.hash(names[slot]), slot);
        }
        names[last] = "";
    }

    private int find(String member) {
        for (int cell = index.first(LatencyFilter.hash(member)); cell != SlotIndex.NONE; cell = index.next(cell)) {
            if (names[index.slot(cell)].equals(member)) {
                return index.slot(cell);
            }
        }
        return SlotIndex.NONE;
    }

    private int newSlot() {
        if (size == names.length) {
            names = Arrays.copyOf(names, Math.min(most, 2 * size));
            records = Arrays.copyOf(records, names.length * WIDTH);
        }
        return size++;
    }

    /**
     * Scans for the oldest record. That happens once a probe and only in a full table, which is cheaper than a list
     * that each ack rearranges.
     */
    private int oldest() {
        int oldest = 0;
        for (int slot = 1; slot < size; slot++) {
            if (records[slot * WIDTH + ORDER] < records[oldest * WIDTH + ORDER]) {
                oldest = slot;
            }
        }
        return oldest;
    }
}
