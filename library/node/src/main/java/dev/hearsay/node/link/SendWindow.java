package dev.hearsay.node.link;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Limits the bytes that a link has in flight. The answer to a ping confirms all that was written before it. On the loop.
 *
 * <p>A connection takes megabytes at once. On a slow uplink, small frames and the pings of other links would wait behind
 * them until those links look dead. So the window grows while answers are prompt, and shrinks when they are late.
 *
 * <p>A queue is useful only to bridge the gaps between answers, which come from distance, jitter and loss. So an answer
 * may take as long as the fastest, plus the longest recent gap. On a steady link that leaves two or three pieces ahead
 * of a small frame.
 */
final class SendWindow {
    /** One piece travels while the answer to the one before comes back. */
    private static final int MIN_BYTES = 2 * Frame.PIECE_BYTES;

    /** How much longer than the fastest answer a prompt one may take at most. A guess, well below the silence of a dead link. */
    private static final long MAX_DELAY_NANOS = 1_000_000_000;

    /** Longer gaps are those of distant or lossy links. They vary more, and count twice. A guess. */
    private static final long SHORT_GAP_NANOS = 20_000_000;

    /** How long a gap counts as recent. A guess. */
    private static final long GAP_MEMORY_NANOS = 5_000_000_000L;

    /** A ping, with the bytes since the one before, and with all bytes that were in flight ahead of it. */
    private record Ping(int bytes, long ahead, long sentAt) {}

    private final Deque<Ping> unanswered = new ArrayDeque<>();
    private long inFlight;
    private long size = MIN_BYTES;
    private long fastestNanos = Long.MAX_VALUE;
    private long gapNanos;
    private long gapAt;
    private long waitingSince;

    /** Notes a ping, and the bytes since the one before. */
    void onPing(int bytes, long now) {
        waitingSince = unanswered.isEmpty() ? now : waitingSince;
        inFlight += bytes;
        unanswered.add(new Ping(bytes, inFlight, now));
    }

    /** Takes the answer to the oldest ping. */
    void onAnswer(long now) {
        Ping ping = unanswered.remove();
        long nanos = now - ping.sentAt;
        fastestNanos = Math.min(fastestNanos, nanos);
        if (now - waitingSince >= gapNanos || now - gapAt > GAP_MEMORY_NANOS) {
            gapNanos = now - waitingSince;
            gapAt = now;
        }
        waitingSince = now;
        long reserve = gapNanos > SHORT_GAP_NANOS ? 2 * gapNanos : gapNanos;
        long allowed = fastestNanos + Math.min(MAX_DELAY_NANOS, Math.max(fastestNanos, reserve));
        // The window with which this answer would have come just in time.
        long fitting = (long) (ping.ahead * (allowed + 1.0) / (nanos + 1));
        if (nanos > allowed && size > fitting) {
            size = Math.max(MIN_BYTES, size - ping.bytes);
        } else if (nanos <= allowed && 2 * inFlight >= size && size + ping.bytes <= fitting) {
            size += ping.bytes;
        }
        inFlight -= ping.bytes;
    }

    /** Returns whether the oldest ping has waited so long that the uplink may be congested. */
    boolean isOverdue(long now) {
        return now - unanswered.element().sentAt > MAX_DELAY_NANOS;
    }

    boolean awaitsAnswer() {
        return !unanswered.isEmpty();
    }

    boolean isFull(boolean relayed) {
        return inFlight >= (relayed ? Math.min(size, Tunnel.WINDOW_BYTES) : size);
    }
}
