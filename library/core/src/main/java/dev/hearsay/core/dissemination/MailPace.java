package dev.hearsay.core.dissemination;

/**
 * Lets mail leave at once, unless the last mail has only just left. What comes meanwhile shares the next packet. So packets
 * fill up by themselves under load, and the wait is at most 1 ms among 20 members, and 5 ms among 100.
 *
 * <p>A fast flow starts slowly, like TCP. {@link BusyMembers} then hear from a slow member before its packets have piled up.
 */
public final class MailPace {
    /** The pause for each packet sent: a few times what a sender needs for it. */
    private static final long PACKET_NANOS = 50_000;

    /** The longest pause, and that of mail beyond the window's allowance. Larger mail is limited by its budget of bytes. */
    private static final long MAX_NANOS = 10_000_000;

    /** About as long as a member needs to notice that it is late. */
    private static final long WINDOW_NANOS = 250_000_000;

    /** A window allows this many mails more than the last one had. A flow of 1,000 a second is at full speed within 2 s. */
    private static final int GROWTH = 20;

    private long windowStart;
    private int allowance;
    private int sent;
    private long sentAt;
    private long pause;

    /** Returns the nanoseconds until the next mail may leave; 0 if it may now. */
    public long until(long now) {
        return pause == 0 ? 0 : Math.max(0, pause - (now - sentAt));
    }

    /** Returns whether the last mail is younger than that. */
    public boolean hasSentWithin(long nanos, long now) {
        return sent > 0 && now - sentAt < nanos;
    }

    /**
     * Notes that so many packets have left, to all members together.
     *
     * @param leastNanos the shortest pause that the receivers {@linkplain BusyMembers need}
     */
    public void onSent(int packets, long leastNanos, long now) {
        if (sent == 0 || now - windowStart >= WINDOW_NANOS) {
            // An eighth more covers the random changes of a steady flow.
            allowance = GROWTH + (now - windowStart < 2 * WINDOW_NANOS ? sent + sent / 8 : 0);
            windowStart = now;
            sent = 0;
        }
        sentAt = now;
        pause = Math.max(leastNanos, ++sent > allowance ? MAX_NANOS : Math.min(MAX_NANOS, packets * PACKET_NANOS));
    }
}
