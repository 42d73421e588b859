package dev.hearsay.node.link;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Limits the part of a link's {@link SendWindow} that topics may fill while their member stops. On the loop.
 *
 * <p>A topic's backlog fills the windows of several links, which together can queue for seconds on a slow uplink. A
 * handoff needs many round trips before its deadline, so topics yield to it. Other frames keep the whole window, because
 * the delay may also come from distance or from other traffic.
 */
final class TopicWindow {
    /** Eight such windows occupy an uplink of 1 Mbit/s for a second. */
    private static final int MIN_BYTES = 16 << 10;

    private static final long UNLIMITED = Integer.MAX_VALUE;

    /** For each unanswered ping, the topics' bytes since the one before. */
    private final Deque<Integer> unanswered = new ArrayDeque<>();

    private int bytesSincePing;
    private long inFlight;
    private long size = UNLIMITED;

    void onWritten(int bytes) {
        bytesSincePing += bytes;
    }

    boolean needsPing() {
        return bytesSincePing >= pieceBytes();
    }

    void onPing() {
        unanswered.add(bytesSincePing);
        inFlight += bytesSincePing;
        bytesSincePing = 0;
    }

    /** Takes the answer to the oldest ping. A window that need not yield grows by a quarter in each round trip. */
    void onAnswer(boolean mustYield) {
        int bytes = unanswered.remove();
        inFlight -= bytes;
        size = mustYield ? MIN_BYTES : size + bytes / 4;
    }

    /** Returns how many bytes of a topic's frame may be written at once. */
    int pieceBytes() {
        return (int) Math.min(Frame.PIECE_BYTES, size / 2);
    }

    boolean isFull() {
        return inFlight >= size;
    }
}
