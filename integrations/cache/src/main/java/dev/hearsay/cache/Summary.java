package dev.hearsay.cache;

import static dev.hearsay.wire.binary.Width.I32;
import static dev.hearsay.wire.binary.Width.U8;

import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import dev.hearsay.wire.binary.MalformedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Collector}'s answer: where each instance stood, and when. All times are on the collector's clock. library/wire/design/wire-format.md
 * has the format.
 *
 * @param epoch changes when versions and times cannot be compared with earlier ones. Never 0
 * @param punctualNanos the time of all rows that have none of their own, also of those in earlier summaries
 * @param accusers how many instances list the receiver as failed
 * @param complete whether the rows replace all earlier ones. Otherwise they are those that have changed
 * @param failed the hash codes of the names of suspect or failed instances that some instance awaits. Absent if there are none
 */
record Summary(
        long epoch,
        long version,
        long nowNanos,
        long punctualNanos,
        int accusers,
        boolean complete,
        List<Row> rows,
        List<Integer> failed) {
    /** @param lateNanos the time of the last report, if the next one is overdue */
    record Row(String member, Position position, @Nullable Long lateNanos) {}

    byte[] encode() {
        BinaryWriter out = new BinaryWriter().i64(epoch, version, nowNanos, punctualNanos);
        out.i32(accusers).flag(complete).list(I32, rows, row -> {
            out.text(row.member).i64(row.position.session(), row.position.sequence());
            out.optional(row.lateNanos, late -> out.i64(late));
        });
        if (!failed.isEmpty()) {
            out.list(U8, failed, out::i32);
        }
        return out.toArray();
    }

    /** Throws {@link MalformedException}, which fails the request. */
    static Summary decode(byte[] bytes) {
        BinaryReader in = new BinaryReader("the summary", bytes);
        return new Summary(
                in.i64(),
                in.i64(),
                in.i64(),
                in.i64(),
                in.i32(),
                in.flag(),
                in.list(I32, () -> new Row(in.text(), new Position(in.i64(), in.i64()), in.optional(in::i64))),
                in.hasMore() ? in.list(U8, in::i32) : List.of());
    }
}
