package dev.hearsay.core.membership;

/**
 * The number a member raises to override what others say about it (SWIM, section 4.2). Only the member itself raises
 * it.
 *
 * <p>On the wire it is an unsigned 32-bit integer, held in a {@code long} here. After the highest comes 1: numbers are
 * compared around the circle, as serial numbers in DNS are (RFC 1982). If there were a highest number, a forged
 * accusation with that number could never be refuted, and the member would be lost. Nobody gets half-way around the
 * circle honestly, and within half of it this is the plain order that memberlist uses.
 */
public final class Incarnation {
    /** The highest incarnation; 1 comes after it, because memberlist ignores 0. */
    public static final long MAX = 0xFFFF_FFFFL;

    /** A restarted process is at least this far ahead of its predecessor, while a refutation adds only one. A guess. */
    static final int RESTARTED_AHEAD = 5;

    private Incarnation() {}

    /**
     * Returns whether the first is ahead of the second by less than 2^31 steps; at exactly that many, the larger number
     * is.
     */
    public static boolean newer(long first, long second) {
        int ahead = (int) (first - second);
        return ahead > 0 || (ahead == Integer.MIN_VALUE && first > second);
    }

    /**
     * Returns the incarnation that outbids a claim. A claim that is newer than the member's own number is about its
     * previous process. It is outbid by {@link #RESTARTED_AHEAD}, so that others see a restart.
     */
    public static long outbid(long own, long claimed) {
        long next = newer(claimed, own) ? claimed + RESTARTED_AHEAD : own + 1;
        return next > MAX ? next - MAX : next;
    }
}
