package dev.hearsay.node.link;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Limits the bytes of shared state that wait in the member's uplink. All links share the uplink, so the renewal of a lease
 * would otherwise wait behind the sum of their {@link SendWindow}s. On the loop.
 *
 * <p>The uplink is one queue, so the answer to a ping on any link shows that all earlier bytes have left. A link that finds
 * the window full therefore pings, and a slow or silent member holds up the others for only one round trip.
 *
 * <p>The window grows while pings are prompt, and shrinks when they are late. Links that wait take turns.
 */
final class UplinkWindow {
    /** Requests, receipts and other frames up to this size neither wait nor count. */
    static final int SMALL_FRAME_BYTES = 4 << 10;

    /** A value of the default maximum size leaves at once. That takes 0.6 s at 1 Mbit/s. */
    static final int MIN_BYTES = 72 << 10;

    /** How much a full window may add to a round trip. A guess, well below the time that a renewal has. */
    private static final long MAX_DELAY_NANOS = 200_000_000;

    /** After such a pause, the size says nothing about the uplink. A guess. */
    private static final long PAUSE_NANOS = 1_000_000_000;

    /** A ping's place in the uplink: all bytes that were ever written before it, and those that may not have left yet. */
    record Mark(long position, long ahead, long sentAt) {}

    private final Set<Runnable> waiting = new LinkedHashSet<>();
    private long size = MIN_BYTES;
    private long written;
    private long departed;
    private long departedAt;

    boolean isFull() {
        return written - departed >= size;
    }

    /** Returns how many bytes of a frame may be written at once. */
    int pieceBytes(long now) {
        if (written == departed && now - departedAt > PAUSE_NANOS) {
            size = MIN_BYTES;
        }
        return (int) Math.min(Frame.PIECE_BYTES, size / 2);
    }

    void onWritten(int bytes) {
        written += bytes;
    }

    Mark mark(long now) {
        return new Mark(written, written - departed, now);
    }

    /** Runs the writer once, when there is room and those that have waited longer have run. */
    void await(Runnable writer) {
        waiting.add(writer);
    }

    /**
     * Takes the answer to a ping.
     *
     * @param baseNanos the link's round trip on an almost empty uplink; 0 if that is unknown
     */
    void onAnswer(Mark ping, long baseNanos, long now) {
        long bytes = ping.position - departed;
        if (bytes <= 0) {
            // A later ping has overtaken it, so the uplink has not caused its delay.
            return;
        }
        departed = ping.position;
        departedAt = now;
        long nanos = now - ping.sentAt;
        long allowed = baseNanos + MAX_DELAY_NANOS;
        if (nanos > allowed) {
            size = Math.max(MIN_BYTES, Math.min(size, (long) ((double) ping.ahead * allowed / nanos)));
        } else if (nanos - baseNanos <= MAX_DELAY_NANOS / 2) {
            size = Math.max(size, Math.min(size + bytes, 2 * ping.ahead));
        }
        while (!isFull() && !waiting.isEmpty()) {
            Runnable next = waiting.iterator().next();
            waiting.remove(next);
            next.run();
        }
    }
}
