package dev.hearsay.node.link;

import static dev.hearsay.wire.binary.Width.U16;

import dev.hearsay.wire.binary.BinaryWriter;
import java.util.ArrayDeque;
import java.util.Deque;

/** The frames of one kind that wait for one link. Cuts them into chunks. */
final class FrameQueue {
    /** Counted for each frame, so that empty ones are bounded too. */
    private static final int OVERHEAD_BYTES = 64;

    /** A queue this short always takes a small frame: a stalled member must not silence the links to others. */
    private static final int RESERVE_BYTES = 256 << 10;

    private final Links links;
    private final Frame.Kind kind;
    private final Deque<Frame> frames = new ArrayDeque<>();
    private long bytes;

    /** How much of the first frame's body has been written. */
    private int offset;

    FrameQueue(Links links, Frame.Kind kind) {
        this.links = links;
        this.kind = kind;
    }

    boolean offer(Frame frame) {
        boolean full = (kind != Frame.Kind.STATE && bytes >= links.config.maxBytesInFlight())
                || !links.queued.hasRoom(kind, frame.body().length);
        if (full && bytes + weight(frame) > RESERVE_BYTES) {
            return false;
        }
        frames.add(frame);
        count(weight(frame));
        return true;
    }

    /** Removes a frame, unless its transfer has begun. */
    boolean withdraw(Frame frame) {
        boolean removed = (offset == 0 || frames.peek() != frame) && frames.remove(frame);
        if (removed) {
            count(-weight(frame));
        }
        return removed;
    }

    long bytes() {
        return bytes;
    }

    /** Returns whether the next chunk needs room in the {@link UplinkWindow}. */
    boolean needsUplink() {
        return kind == Frame.Kind.STATE && bytes > 0 && frames.element().body().length > UplinkWindow.SMALL_FRAME_BYTES;
    }

    /** Returns the length of the chunk. */
    int writeChunk(Connection connection, int pieceBytes) {
        Frame frame = frames.element();
        byte[] body = frame.body();
        byte[] prefix = offset > 0
                ? new byte[] {ChunkTypes.MORE, (byte) kind.ordinal()}
                : new BinaryWriter()
                        .u8(ChunkTypes.FIRST)
                        .ordinal(kind)
                        .i32(body.length)
                        .bytes(U16, frame.head())
                        .toArray();
        int length = Math.min(pieceBytes, body.length - offset);
        connection.write(prefix, body, offset, length);
        links.counters.add(LinkCount.LINK_BYTES_OUT, prefix.length + length);
        frame.begun = true;
        offset += length;
        if (offset == body.length) {
            offset = 0;
            count(-weight(frames.remove()));
            frame.onDequeued.run();
        }
        return prefix.length + length;
    }

    void clear() {
        frames.forEach(frame -> frame.onDequeued.run());
        frames.clear();
        count(-bytes);
    }

    private void count(long more) {
        bytes += more;
        links.queued.add(kind, more);
    }

    private static long weight(Frame frame) {
        return (long) OVERHEAD_BYTES + frame.head().length + frame.body().length;
    }
}
