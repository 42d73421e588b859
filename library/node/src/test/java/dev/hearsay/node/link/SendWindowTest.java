package dev.hearsay.node.link;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sender that always has a piece, on an uplink of 100 Mbit/s. */
class SendWindowTest {
    private static final long MILLI = 1_000_000;
    private static final long PIECE_NANOS = Frame.PIECE_BYTES * 80L;

    private final SendWindow window = new SendWindow();
    private final Deque<Long> answers = new ArrayDeque<>();
    private long now;
    private long busyUntil;
    private long longestQueue;

    /** Runs until 2,000 pieces are answered, and returns the share of the time in which the uplink was busy. */
    private double transfer(long roundTrip) {
        long start = now;
        for (int piece = 0; piece < 2000; piece++) {
            while (!window.isFull(false)) {
                window.onPing(Frame.PIECE_BYTES, now);
                busyUntil = Math.max(busyUntil, now) + PIECE_NANOS;
                longestQueue = Math.max(longestQueue, busyUntil - now);
                answers.add(busyUntil + roundTrip);
            }
            now = answers.remove();
            window.onAnswer(now);
        }
        return 2000.0 * PIECE_NANOS / (now - start);
    }

    @ParameterizedTest
    @CsvSource({"1, 15", "20, 80", "100, 250"})
    void a_transfer_fills_the_uplink_and_keeps_its_queue_short(long roundTripMillis, long queueMillis) {
        double used = transfer(roundTripMillis * MILLI);
        assertTrue(used > 0.9, "used " + used);
        assertTrue(longestQueue < queueMillis * MILLI, longestQueue + " ns");
    }

    @Test
    void the_window_grows_again_when_the_route_becomes_longer() {
        transfer(MILLI);
        double used = transfer(50 * MILLI);
        assertTrue(used > 0.8, "used " + used);
    }
}
