package dev.hearsay.node.runtime;

import java.util.concurrent.TimeUnit;

/**
 * Lets one line of a kind into the log each minute, and counts the others, so that a stranger cannot fill the disk.
 * Belongs to one thread.
 */
public final class LogLimit {

    /** A guess: often enough to notice, and rare enough to read. */
    static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private boolean begun;
    private long last;
    private long heldBack;

    /**
     * Returns whether a line may be written now.
     *
     * @param now monotonic nanoseconds
     */
    public boolean pass(long now) {
        if (begun && now - last < INTERVAL_NANOS) {
            heldBack++;
            return false;
        }
        begun = true;
        last = now;
        return true;
    }

    /** Returns a suffix that says how many lines were held back since the last one, and resets that count. */
    public String takeHeldBack() {
        String text = heldBack == 0 ? "" : " (and " + heldBack + " more like it since the last such line)";
        heldBack = 0;
        return text;
    }
}
