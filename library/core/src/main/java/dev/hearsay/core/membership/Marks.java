package dev.hearsay.core.membership;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * A bounded set of random numbers or hashes. It keeps the least ones, so two sets that are mostly the same still overlap.
 *
 * @param values ascending
 */
record Marks(List<Long> values) {
    static final int MAX = 16;
    static final Marks NONE = new Marks(List.of());

    static Marks of(Collection<Long> values) {
        return new Marks(new TreeSet<>(values).stream().limit(MAX).toList());
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    Marks union(Marks other) {
        List<Long> all = new ArrayList<>(values);
        all.addAll(other.values);
        return of(all);
    }

    boolean overlaps(Marks other) {
        return values.stream().anyMatch(other.values::contains);
    }

    int bytes() {
        return 1 + values.size() * Long.BYTES;
    }

    void write(ByteBuffer out) {
        out.put((byte) values.size());
        values.forEach(out::putLong);
    }

    /** @throws java.nio.BufferUnderflowException if the bytes end early */
    static Marks read(ByteBuffer in) {
        List<Long> values = new ArrayList<>();
        for (int count = in.get() & 0xFF; count > 0; count--) {
            values.add(in.getLong());
        }
        return of(values);
    }
}
