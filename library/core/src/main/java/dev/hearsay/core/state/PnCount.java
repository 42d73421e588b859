package dev.hearsay.core.state;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.BytesAccess;
import java.nio.ByteBuffer;

/**
 * The count of one of a counter's entries. It is stored as two big-endian numbers of eight bytes.
 *
 * @param added the sum of all increments
 * @param taken the sum of all decrements
 */
public record PnCount(long added, long taken) {
    public static final int BYTES = 2 * Long.BYTES;

    public static final PnCount NOTHING = new PnCount(0, 0);

    /** Decodes a value. One of the wrong length counts as zero. */
    public static PnCount of(Bytes value) {
        ByteBuffer in = ByteBuffer.wrap(BytesAccess.array(value));
        return value.length() == BYTES ? new PnCount(in.getLong(), in.getLong()) : NOTHING;
    }

    public long value() {
        return added - taken;
    }

    /** Returns whether further additions or subtractions lead from the other count to this one. */
    public boolean isAheadOf(PnCount other) {
        return Long.compareUnsigned(added + taken, other.added + other.taken) > 0;
    }

    public PnCount plus(long amount) {
        return amount >= 0 ? new PnCount(added + amount, taken) : new PnCount(added, taken - amount);
    }

    PnCount plus(PnCount other) {
        return new PnCount(added + other.added, taken + other.taken);
    }

    PnCount minus(PnCount other) {
        return new PnCount(added - other.added, taken - other.taken);
    }

    PnCount max(PnCount other) {
        return other.isAheadOf(this) ? other : this;
    }

    public Bytes bytes() {
        return Bytes.adopt(
                ByteBuffer.allocate(BYTES).putLong(added).putLong(taken).array());
    }
}
