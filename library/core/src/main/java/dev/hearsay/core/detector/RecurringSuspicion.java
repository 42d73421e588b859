package dev.hearsay.core.detector;

/**
 * Whether others suspect this node again and again, though some of their pings arrive and it refutes each time. One accusation says little,
 * and a network that loses packets for some minutes mends itself: only {@value #LEAST} of them, spread over ten minutes or more, are worth a
 * word. Their reason is not known here: where 30 % of all packets get lost, it looks as where half of the members have no route to this node.
 *
 * <p>What follows a pause of this node is its own fault, and does not count.
 */
final class RecurringSuspicion {
    /** So many accusations, at least. */
    static final int LEAST = 5;

    /** From the first of them to the last it takes so long, at least; and so long a silence, of accusers or of pings, ends it. */
    static final long LASTING_NANOS = 600_000_000_000L;

    /** So long after a pause, accusations may still come of it. */
    static final long AFTERMATH_NANOS = 30_000_000_000L;

    private long count;
    private long first;
    private long last;
    private boolean pinged;
    private long pingedAt;
    private int interruptions;
    private long interruptedAt;
    private boolean paused;
    private long pausedAt;

    /**
     * Time has passed. Returns whether there is something that an operator should look at.
     *
     * @param more accusations since the last call
     * @param ping whether somebody has pinged this node since then
     * @param away whether this node was away meanwhile
     */
    boolean advance(long more, boolean ping, boolean away, long now) {
        if (away) {
            paused = true;
            pausedAt = now;
        }
        paused &= now - pausedAt < AFTERMATH_NANOS;
        pinged &= now - pingedAt < LASTING_NANOS;
        if (!pinged || now - last >= LASTING_NANOS) {
            count = 0;
        }
        if (ping) {
            pinged = true;
            pingedAt = now;
        }
        if (more > 0 && pinged && !paused) {
            first = count == 0 ? now : first;
            last = now;
            count += more;
        }
        return count >= LEAST && last - first >= LASTING_NANOS;
    }

    /** Nobody reached this node, and now somebody does. */
    void interrupted(long now) {
        interruptions = now - interruptedAt < LASTING_NANOS ? interruptions + 1 : 1;
        interruptedAt = now;
    }

    /** Nobody reaches this node. Returns whether that has come and gone a short while ago, twice: then it counts as accused all the time. */
    boolean resumed(long now) {
        if (interruptions < 2 || now - interruptedAt >= LASTING_NANOS) {
            return false;
        }
        count = Math.max(count, LEAST);
        first = now - LASTING_NANOS;
        last = now;
        return true;
    }
}
