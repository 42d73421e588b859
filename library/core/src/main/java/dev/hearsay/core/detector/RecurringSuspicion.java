package dev.hearsay.core.detector;

/**
 * Notices when others keep suspecting this node, although some of their pings arrive and it refutes each time. One
 * accusation says little, and a few minutes of packet loss pass by themselves. So it takes {@value #MIN_ACCUSATIONS}
 * accusations over ten minutes or more. The cause stays unknown: 30 % packet loss looks the same as half of the members
 * having no route to this node.
 *
 * <p>Accusations after a pause of this node are its own fault, and do not count.
 */
final class RecurringSuspicion {
    static final int MIN_ACCUSATIONS = 5;

    /**
     * The least time from the first accusation to the last. As long a time without accusations, or without pings,
     * resets the count. A guess.
     */
    static final long LASTING_NANOS = 600_000_000_000L;

    /** For this long after a pause, accusations are attributed to it. A guess. */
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
     * Takes the events since the last call, and returns whether an operator should look into them.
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
        return count >= MIN_ACCUSATIONS && last - first >= LASTING_NANOS;
    }

    /** Notes that this node is reached again after nobody reached it. */
    void interrupted(long now) {
        interruptions = now - interruptedAt < LASTING_NANOS ? interruptions + 1 : 1;
        interruptedAt = now;
    }

    /**
     * Notes that nobody reaches this node. Returns whether that has come and gone twice lately, in which case the node
     * counts as accused throughout.
     */
    boolean resumed(long now) {
        if (interruptions < 2 || now - interruptedAt >= LASTING_NANOS) {
            return false;
        }
        count = Math.max(count, MIN_ACCUSATIONS);
        first = now - LASTING_NANOS;
        last = now;
        return true;
    }
}
