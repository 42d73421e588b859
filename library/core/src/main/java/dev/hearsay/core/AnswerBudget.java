package dev.hearsay.core;

/**
 * Limits the answers to the packet that is being handled.
 *
 * <p>An attacker who forges a packet's sender has the answer sent to a victim. If answers could be longer than the
 * packet, the cluster would amplify the attack. So all answers to one packet together, headers included, never exceed
 * its length, unless it was authenticated.
 */
public final class AnswerBudget {
    /** See {@link Node#ANY_LENGTH}. */
    static final int ANY_LENGTH = Integer.MAX_VALUE;

    /** The IPv4 and UDP headers of each packet. They count, so that many small answers cannot evade the limit. */
    private static final int HEADERS = 28;

    private long left;
    private boolean limited;
    private boolean answered;

    /** Starts the budget for a packet of that length, or for {@link #ANY_LENGTH} if its sender is authenticated. */
    void refill(int packetBytes) {
        left = (long) packetBytes + HEADERS;
        limited = packetBytes != ANY_LENGTH;
        answered = false;
    }

    /**
     * Reserves the rest of the budget for an answer that is sent later.
     *
     * @param least the bytes that this answer needs
     * @return how long the answer may be; 0 if there is no room for it
     */
    public int reserve(int least) {
        int later = left();
        if (!limited || least > later) {
            return limited ? 0 : ANY_LENGTH;
        }
        spend(later);
        return later;
    }

    /** Returns the length of the longest packet that may still be sent; 0 or less if none may. */
    public int left() {
        return (int) Math.min(left - HEADERS, Integer.MAX_VALUE);
    }

    /** Charges an answer of that length. */
    public void spend(int packetBytes) {
        answered = true;
        left -= (long) packetBytes + HEADERS;
    }

    /** Returns whether the packet's sender has a key of the cluster. */
    public boolean authenticated() {
        return !limited;
    }

    /** Returns whether the packet has had no answer yet. */
    public boolean whole() {
        return !answered;
    }
}
