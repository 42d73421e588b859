package dev.hearsay.core.state;

import dev.hearsay.core.Prng;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first cells of an endless code over a set of hashes (rateless invertible Bloom lookup table: Yang, Gilad,
 * Alizadeh, SIGCOMM 2024). Subtracting another node's cells leaves the cells of the difference. That can be decoded
 * with about 1.4 to 1.8 cells for each hash in it, however many hashes both share. So nobody has to guess the size of
 * the difference in advance.
 *
 * <p>Each hash falls into the first cell, and ever more rarely into later ones: into cell i with probability 1 / (1 + i
 * / 2).
 */
public final class Sketch {
    /** In earlier cells, {@link #next} is too far from the exact probabilities for an estimate. */
    private static final int FIRST_REGULAR_CELL = 4;

    /** Cells that decode a large difference, for each hash in it. */
    private static final double CELLS_PER_HASH = 1.4;

    private final long[] sums;
    private final int[] checks;
    private final int[] counts;

    /** Creates the sketch of an empty set. */
    public Sketch(int cells) {
        sums = new long[cells];
        checks = new int[cells];
        counts = new int[cells];
    }

    /** The hashes that only this set has, and those that only the other has. */
    public record Difference(List<Long> here, List<Long> there) {}

    /** Puts a hash into the set, or takes it out, and notes which cells that changed. */
    private void toggle(long hash, int sign, @Nullable Deque<Integer> changed) {
        int check = check(hash);
        long state = hash;
        for (int cell = 0; cell < sums.length; cell = next(cell, state)) {
            sums[cell] ^= hash;
            checks[cell] ^= check;
            counts[cell] += sign;
            if (changed != null) {
                changed.push(cell);
            }
            state = Prng.mix(state + 0x9E3779B97F4A7C15L);
        }
    }

    /** Puts a hash into the set. */
    public void add(long hash) {
        toggle(hash, 1, null);
    }

    /** Takes a hash out of the set. */
    public void remove(long hash) {
        toggle(hash, -1, null);
    }

    /**
     * Returns the next cell that a hash falls into. It turns random bits into a step, so that cell j is hit with
     * probability 2 / (j + 2). The probability of skipping g cells is (i + 1)(i + 2) / ((i + g + 1)(i + g + 2)). That
     * is nearly a square, and square roots are exact on every platform.
     */
    private int next(int cell, long random) {
        double uniform = ((random >>> 11) + 1) * 0x1.0p-53;
        double step = Math.ceil((cell + 1.5) * (1 / Math.sqrt(uniform) - 1));
        return step < sums.length ? cell + Math.max(1, (int) step) : sums.length;
    }

    private static int check(long hash) {
        return (int) (Prng.mix(hash ^ 0x5851F42D4C957F2DL) >>> 32);
    }

    /** Returns the number of cells. */
    public int size() {
        return sums.length;
    }

    /** Returns the first {@code count} cells. */
    public List<StateFrame.Cell> cells(int count) {
        List<StateFrame.Cell> cells = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            cells.add(new StateFrame.Cell(sums[i], checks[i], counts[i]));
        }
        return cells;
    }

    /**
     * Decodes the difference between this set and another; null if the cells are too few.
     *
     * @param there cells of the other set, at most as many as here
     */
    public @Nullable Difference minus(List<StateFrame.Cell> there) {
        Sketch rest = new Sketch(there.size());
        for (int i = 0; i < there.size(); i++) {
            StateFrame.Cell cell = there.get(i);
            rest.sums[i] = sums[i] ^ cell.sum();
            rest.checks[i] = checks[i] ^ cell.check();
            rest.counts[i] = counts[i] - cell.count();
        }
        return rest.peel();
    }

    /**
     * Estimates from too few cells how many would decode the difference, with a margin of two standard errors. Each of
     * d differing hashes adds 1 or -1 to the difference of a cell's counts with probability p, so its variance is
     * d p (1 - p).
     *
     * @param there cells of the other set, at least one, and at most as many as here
     */
    public double needed(List<StateFrame.Cell> there) {
        double net = (double) counts[0] - there.get(0).count();
        double sum = 0;
        for (int i = FIRST_REGULAR_CELL; i < there.size(); i++) {
            double p = 2.0 / (i + 2);
            double deviation = (double) counts[i] - there.get(i).count() - net * p;
            sum += deviation * deviation / (p * (1 - p));
        }
        double different = Math.max(Math.abs(net), sum / Math.max(1, there.size() - FIRST_REGULAR_CELL));
        return CELLS_PER_HASH * different * (1 + 2 * Math.sqrt(2.0 / there.size()));
    }

    /** Removes each hash that is alone in a cell, until the cells are empty. Returns null if that gets stuck. */
    private @Nullable Difference peel() {
        Deque<Integer> alone = new ArrayDeque<>();
        for (int i = sums.length - 1; i >= 0; i--) {
            alone.push(i);
        }
        Difference found = new Difference(new ArrayList<>(), new ArrayList<>());
        // Forged cells could keep this loop running for ever. Honest ones yield at most one hash each.
        int left = sums.length;
        while (!alone.isEmpty()) {
            int cell = alone.pop();
            int sign = counts[cell];
            long hash = sums[cell];
            if ((sign != 1 && sign != -1) || check(hash) != checks[cell]) {
                continue;
            }
            if (left-- == 0) {
                return null;
            }
            (sign == 1 ? found.here : found.there).add(hash);
            toggle(hash, -sign, alone);
        }
        for (int i = 0; i < sums.length; i++) {
            if (sums[i] != 0 || checks[i] != 0 || counts[i] != 0) {
                return null;
            }
        }
        return found;
    }
}
