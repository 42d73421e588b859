package dev.hearsay.cache;

import static dev.hearsay.wire.binary.Width.I32;

import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive invalidations of one session. library/wire/design/wire-format.md has the format.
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
        BinaryWriter out = new BinaryWriter().i64(start.session(), start.sequence());
        return out.list(I32, invalidations, each -> each.write(out)).toArray();
    }

    /** Returns null if the bytes are malformed. */
    static @Nullable Batch decode(byte[] bytes) {
        return BinaryReader.readOrNull(bytes, Batch::read);
    }

    static Batch read(BinaryReader in) {
        return new Batch(new Position(in.i64(), in.i64()), in.list(I32, () -> Invalidation.read(in)));
    }
}
