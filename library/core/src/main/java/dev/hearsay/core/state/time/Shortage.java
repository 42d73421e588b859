package dev.hearsay.core.state.time;

/**
 * Decides when a state that has no room for other members' values gives up its tombstones, whatever their age.
 *
 * <p>That happens after a split, when the other side also brings the values that those tombstones hide. So they stay
 * until an exchange has ended, and no deleted value has arrived for a while.
 */
final class Shortage {
    /** Three of the pauses between the fetches of a full member. */
    private static final long WAIT_NANOS = 30_000_000_000L;

    private boolean begun;
    private boolean exchanged;
    private long waitingSince;
    private long lastValueAt;

    /** Notes a value for which there is no room, and returns whether tombstones give way to it. */
    boolean onValueWithoutRoom(long now) {
        if (!begun || now - lastValueAt > 2 * WAIT_NANOS) {
            begun = true;
            restartWait(now);
        }
        lastValueAt = now;
        return exchanged && now - waitingSince >= WAIT_NANOS;
    }

    /** Notes that this node has seen all that another member has. */
    void onExchanged() {
        exchanged = true;
    }

    /** Begins the wait anew, because some member still holds a deleted value. */
    void restartWait(long now) {
        waitingSince = now;
        exchanged = false;
    }
}
