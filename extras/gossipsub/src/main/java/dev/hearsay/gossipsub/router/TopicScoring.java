package dev.hearsay.gossipsub.router;

/**
 * The parameters of P2 and P3 for one topic, derived from its expected rate.
 *
 * <p>Deliveries are counted over a window in which 100 messages are expected. At 50 messages a second that would be 2
 * seconds, so the minimum of 10 applies, and the window holds 500. A mesh peer must then deliver 25 of them.
 *
 * @param windowSeconds the time in which the counts of P3 fade to 1/e
 * @param windowMessages the messages expected in that time; 0 turns P3 off
 * @param firstSeconds the time in which the count of P2 fades to 1/e
 * @param firstCap the count at which P2 gives all its points
 */
record TopicScoring(double windowSeconds, double windowMessages, double firstSeconds, double firstCap) {
    /** Without a rate, P2 rewards 20 first deliveries in about ten minutes. */
    static final TopicScoring UNKNOWN_RATE = new TopicScoring(600, 0, 600, 20);

    private static final double MESSAGES_PER_WINDOW = 100;
    private static final double MIN_WINDOW_SECONDS = 10;

    /** A good record should outlast a short lull, so P2 remembers longer than P3. */
    private static final double WINDOWS_FOR_FIRSTS = 6;

    static TopicScoring forRate(double perSecond, int meshTarget) {
        if (!(perSecond >= 0) || Double.isInfinite(perSecond)) {
            throw new IllegalArgumentException("the expected rate must be finite and 0 or more, but is " + perSecond);
        }
        if (perSecond == 0) {
            return UNKNOWN_RATE;
        }
        double window = Math.max(MIN_WINDOW_SECONDS, MESSAGES_PER_WINDOW / perSecond);
        double messages = Math.max(MESSAGES_PER_WINDOW, perSecond * MIN_WINDOW_SECONDS);
        double fairShare = WINDOWS_FOR_FIRSTS * messages / Math.max(2, meshTarget);
        return new TopicScoring(window, messages, WINDOWS_FOR_FIRSTS * window, 2 * fairShare);
    }
}
