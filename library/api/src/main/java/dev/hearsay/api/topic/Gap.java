package dev.hearsay.api.topic;

/**
 * Consecutive messages that a listener will never get, because it fell too far behind, all their holders have stopped,
 * or its codec cannot read them. A gap before a session's first
 * delivered message may include messages older than the subscription.
 *
 * <p>A gap is empty if its publisher has crashed, because nobody knows whether the session had further messages. Its
 * {@code last} is then one less than its {@code first}. Treat it like any other gap.
 *
 * @param publisher the name of the member that published them
 * @param session as in {@link TopicMessage}
 * @param first the sequence number of the first
 * @param last that of the last, inclusive
 */
public record Gap(String publisher, long session, long first, long last) {
    /** Returns how many messages are known to be missing: 0 if the publisher has crashed. */
    public long count() {
        return last - first + 1;
    }
}
