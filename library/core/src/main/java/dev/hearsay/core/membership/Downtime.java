package dev.hearsay.core.membership;

/**
 * The time in which none of the members that a node has heard of ran. Other members may have, and may have deleted keys.
 *
 * @param from the stamp of the last sync of their newest state file; 0 if none had one
 * @param until the stamp at which the first of them started
 */
public record Downtime(long from, long until) {
    public static final Downtime NONE = new Downtime(0, 0);

    /** Returns whether there are entries from before it, which may have missed their deletion. */
    public boolean isOpen() {
        return from > 0 && until > from;
    }

    /** Returns the time in which neither ran. */
    public Downtime intersect(Downtime other) {
        return new Downtime(Math.max(from, other.from), Math.min(until, other.until));
    }
}
