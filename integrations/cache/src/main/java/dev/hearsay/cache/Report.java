package dev.hearsay.cache;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * An instance's periodic request to a {@link Collector}. docs/internals/wire.md has the format.
 *
 * @param epoch of the last {@link Summary} from that collector; 0 if there was none
 * @param version of that summary
 * @param sentNanos a time on the collector's clock that had passed when the position was read
 * @param failed see {@link Heartbeat#failed}
 * @param suspected the same for instances that the sender lists as suspect. Absent if there are none, and in releases before 0.6
 */
record Report(
        long epoch, long version, long sentNanos, Position position, List<Integer> failed, List<Integer> suspected) {
    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(5 * Long.BYTES + 2 + Integer.BYTES * (failed.size() + suspected.size()));
        out.putLong(epoch).putLong(version).putLong(sentNanos);
        out.putLong(position.session()).putLong(position.sequence()).put((byte) failed.size());
        failed.forEach(out::putInt);
        if (!suspected.isEmpty()) {
            out.put((byte) suspected.size());
            suspected.forEach(out::putInt);
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Throws if the bytes are cut short, which fails the request. */
    static Report decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new Report(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                new Position(in.getLong(), in.getLong()),
                Heartbeat.readList(in, in::getInt),
                in.hasRemaining() ? Heartbeat.readList(in, in::getInt) : List.of());
    }
}
