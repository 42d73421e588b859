package dev.hearsay.core.state;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.LongPredicate;

/** A list of hashes without boxing. It is read-only through {@link List}. */
public final class Hashes extends AbstractList<Long> implements RandomAccess {
    private static final long[] NONE = {};
    private static final int FIRST_ROOM = 8;

    private long[] hashes;
    private int size;

    public Hashes() {
        hashes = NONE;
    }

    /** Takes the array over without a copy. */
    public Hashes(long[] hashes) {
        this.hashes = hashes;
        this.size = hashes.length;
    }

    /** Returns the list itself if it is a {@code Hashes}, and otherwise a copy. */
    public static Hashes of(List<Long> list) {
        if (list instanceof Hashes same) {
            return same;
        }
        Hashes copy = new Hashes();
        list.forEach(copy::append);
        return copy;
    }

    public void append(long hash) {
        if (size == hashes.length) {
            hashes = Arrays.copyOf(hashes, Math.max(FIRST_ROOM, 2 * size));
        }
        hashes[size++] = hash;
    }

    /** Returns a copy of a range. */
    public Hashes slice(int from, int to) {
        return new Hashes(Arrays.copyOfRange(hashes, from, Math.min(to, size)));
    }

    /** Drops the hashes that fail the test. */
    public void retain(LongPredicate test) {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (test.test(hashes[i])) {
                hashes[kept++] = hashes[i];
            }
        }
        size = kept;
    }

    /** Returns a hash without boxing it. */
    public long at(int index) {
        return hashes[Objects.checkIndex(index, size)];
    }

    @Override
    public Long get(int index) {
        return at(index);
    }

    @Override
    public int size() {
        return size;
    }
}
