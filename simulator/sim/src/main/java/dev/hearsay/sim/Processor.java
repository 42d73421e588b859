package dev.hearsay.sim;

import dev.hearsay.sim.time.Occurrence;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Models a slow machine: each input takes a fixed time, and the others wait. An input takes effect at the end of that
 * time.
 *
 * <p>Inputs are taken in the order of an event loop: a few packets, then all due timers. Like a driver, it measures its
 * lag by its timers, and by a beat every {@value #BEAT_NANOS} ns that shows when the loop last got to them.
 */
final class Processor {
    /** How often a driver's loop checks its lag. */
    private static final long BEAT_NANOS = 100_000_000;

    private static final Duration MAX_PER_INPUT = Duration.ofHours(1);

    private final Engine engine;
    private final SimNode node;
    private final long perInput;
    private @Nullable Turn turn;
    private int packetsInRow;
    private long lookedAtTimers;

    Processor(Engine engine, SimNode node, Duration perInput) {
        this.engine = engine;
        this.node = node;
        this.perInput = perInput.toNanos();
    }

    /**
     * Checks the range.
     *
     * @throws IllegalArgumentException if the time is negative or above an hour
     */
    static void check(Duration perInput) {
        if (perInput.isNegative() || perInput.compareTo(MAX_PER_INPUT) > 0) {
            throw new IllegalArgumentException(
                    "perInput " + perInput + " is out of range: must be 0 to " + MAX_PER_INPUT);
        }
    }

    /** Starts on a waiting input, unless one is in progress. */
    void wake() {
        if (turn == null) {
            packetsInRow = 0;
            lookedAtTimers = engine.now();
            begin();
        }
    }

    /** Abandons and returns the input in progress; null if there is none. */
    @Nullable Input drop() {
        Turn dropped = turn;
        turn = null;
        return dropped == null ? null : dropped.input;
    }

    private void begin() {
        long now = engine.now();
        // Measure this before next() turns to the timers, and so to the beat.
        long overdue = now - lookedAtTimers - BEAT_NANOS;
        Input next = node.isPaused() ? null : next();
        while (next != null && next.stale()) {
            engine.take(next, 0);
            next = next();
        }
        if (next != null) {
            long late = next instanceof TimerDue ? now - next.time : 0;
            turn = new Turn(isFree(next) ? now : now + perInput, next, Math.max(late, overdue));
            engine.add(turn);
        }
    }

    private static boolean isFree(Input input) {
        return input instanceof DriverWork work && !work.charged;
    }

    private @Nullable Input next() {
        Inbox inbox = node.inbox();
        boolean timersFirst = node.isBlocked() || packetsInRow >= SimNode.PACKETS_BEFORE_TIMERS;
        Input message = timersFirst ? null : inbox.next(false);
        if (message != null) {
            packetsInRow += isFree(message) ? 0 : 1;
            return message;
        }
        lookedAtTimers = engine.now();
        Input timer = inbox.next(true);
        if (timer != null) {
            return timer;
        }
        packetsInRow = 1;
        return node.isBlocked() ? null : inbox.next(false);
    }

    /** The moment at which an input is finished. */
    private final class Turn extends Occurrence {
        private final Input input;
        private final long lag;

        Turn(long time, Input input, long lag) {
            super(time, node.index(), node.index(), node.nextSequence());
            this.input = input;
            this.lag = lag;
        }

        @Override
        public void arrive() {
            if (turn != this) {
                return;
            }
            turn = null;
            if (node.isPaused()) {
                node.inbox().putBack(input);
            } else {
                engine.take(input, lag);
                begin();
            }
        }
    }
}
