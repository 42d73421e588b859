package dev.hearsay.api.topic;

import org.slf4j.LoggerFactory;

/**
 * Receives a topic on the application's executor, one call at a time. If it throws, that is logged and
 * the next message follows. A message that the codec cannot read is logged, and becomes a gap.
 *
 * @param <T> the type of the payload
 */
@FunctionalInterface
public interface TopicListener<T> {
    /** Receives the next message. */
    void onMessage(TopicMessage<T> message);

    /** Is called in place of lost messages. The default logs a warning. The member also reports the condition {@code messages_missed}. */
    default void onGap(Gap gap) {
        String missed = gap.count() == 0 ? "may have missed the last" : "missed " + gap.count();
        LoggerFactory.getLogger(TopicListener.class)
                .warn("a topic's listener {} messages of '{}'", missed, gap.publisher());
    }
}
