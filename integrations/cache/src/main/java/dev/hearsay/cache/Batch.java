package dev.hearsay.cache;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive invalidations of one session. docs/internals/wire.md has the format.
 *
 * @param start the position before the first invalidation
 */
record Batch(Position start, List<Invalidation> invalidations) {
    /** Returns the number of the last invalidation. */
    long end() {
        return start.sequence() + invalidations.size();
    }

    /** Returns the invalidations whose numbers are above {@code after} and at most {@code last}. */
    List<Invalidation> between(long after, long last) {
        return invalidations.subList(index(Math.min(after, last)), index(last));
    }

    private int index(long number) {
        return (int) Math.max(0, Math.min(invalidations.size(), number - start.sequence()));
    }

    byte[] encode() {
        ByteBuffer out =
                ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES + Invalidation.BYTES * invalidations.size());
        out.putLong(start.session()).putLong(start.sequence()).putInt(invalidations.size());
        invalidations.forEach(each -> out.putInt(each.cache()).putLong(each.key()));
        return out.array();
    }

    /** Returns null if the bytes are cut short. */
    static @Nullable Batch decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            Position start = new Position(in.getLong(), in.getLong());
            List<Invalidation> invalidations = new ArrayList<>();
            for (int left = in.getInt(); left > 0; left--) {
                invalidations.add(new Invalidation(in.getInt(), in.getLong()));
            }
            return new Batch(start, invalidations);
        } catch (BufferUnderflowException cutShort) {
            return null;
        }
    }
}
