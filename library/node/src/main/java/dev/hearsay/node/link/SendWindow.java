package dev.hearsay.node.link;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Limits the bytes that a link has in flight. The answer to a ping confirms all that was written before it. On the loop.
 *
 * <p>A connection takes megabytes at once. On a slow uplink, small frames and the pings of other links would wait behind
 * them until those links look dead. So the window grows while answers are prompt, and shrinks when they are late.
 */
final class SendWindow {
    /** One piece travels while the answer to the one before comes back. */
    private static final int MIN_BYTES = 2 * Frame.PIECE_BYTES;

    /** How much longer than the fastest answer a prompt one may take. A guess, well below the silence of a dead link. */
    private static final long TARGET_DELAY_NANOS = 1_000_000_000;

    private record Ping(int bytes, long sentAt) {}

    private final Deque<Ping> unanswered = new ArrayDeque<>();
    private long inFlight;
    private long size = MIN_BYTES;
    private long fastestNanos = Long.MAX_VALUE;

    /** Notes a ping, and the bytes since the one before. */
    void onPing(int bytes, long now) {
        unanswered.add(new Ping(bytes, now));
        inFlight += bytes;
    }

    /** Takes the answer to the oldest ping. */
    void onAnswer(long now) {
        Ping ping = unanswered.remove();
        long nanos = now - ping.sentAt;
        fastestNanos = Math.min(fastestNanos, nanos);
        if (nanos - fastestNanos > TARGET_DELAY_NANOS) {
            size = Math.max(MIN_BYTES, size - ping.bytes);
        } else if (2 * inFlight >= size) {
            size += ping.bytes;
        }
        inFlight -= ping.bytes;
    }

    boolean awaitsAnswer() {
        return !unanswered.isEmpty();
    }

    boolean isFull() {
        return inFlight >= size;
    }
}
