package dev.hearsay.cache;

import static dev.hearsay.wire.binary.Width.U8;

import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import dev.hearsay.wire.binary.MalformedException;
import java.util.List;

/**
 * An instance's periodic request to a {@link Collector}. library/wire/design/wire-format.md has the format.
 *
 * @param epoch of the last {@link Summary} from that collector; 0 if there was none
 * @param version of that summary
 * @param sentNanos a time on the collector's clock that had passed when the position was read
 * @param failed see {@link Heartbeat#failed}
 * @param suspected the same for instances that the sender lists as suspect. Absent if there are none
 */
record Report(
        long epoch, long version, long sentNanos, Position position, List<Integer> failed, List<Integer> suspected) {
    byte[] encode() {
        BinaryWriter out = new BinaryWriter().i64(epoch, version, sentNanos, position.session(), position.sequence());
        out.list(U8, failed, out::i32);
        if (!suspected.isEmpty()) {
            out.list(U8, suspected, out::i32);
        }
        return out.toArray();
    }

    /** Throws {@link MalformedException}, which fails the request. */
    static Report decode(byte[] bytes) {
        BinaryReader in = new BinaryReader("the report", bytes);
        return new Report(
                in.i64(),
                in.i64(),
                in.i64(),
                new Position(in.i64(), in.i64()),
                in.list(U8, in::i32),
                in.hasMore() ? in.list(U8, in::i32) : List.of());
    }
}
