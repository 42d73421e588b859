package dev.hearsay.cache;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * An instance's periodic request to a {@link Collector}. docs/internals/wire.md has the format.
 *
 * @param epoch of the last {@link Summary} from that collector; 0 if there was none
 * @param version of that summary
 * @param sentNanos a time on the collector's clock that had passed when the position was read
 * @param failed see {@link Heartbeat#failed}
 */
record Report(long epoch, long version, long sentNanos, Position position, List<Integer> failed) {
    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(5 * Long.BYTES + 1 + Integer.BYTES * failed.size());
        out.putLong(epoch).putLong(version).putLong(sentNanos);
        out.putLong(position.session()).putLong(position.sequence()).put((byte) failed.size());
        failed.forEach(out::putInt);
        return out.array();
    }

    /** Throws if the bytes are cut short, which fails the request. */
    static Report decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new Report(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                new Position(in.getLong(), in.getLong()),
                Heartbeat.readList(in, in::getInt));
    }
}
