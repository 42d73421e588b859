package dev.hearsay.spring.relay;

import dev.hearsay.api.topic.Topic;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes for callers that expect an exception instead of a future, and must not wait for a split to heal. Thread-safe. */
final class TopicSender<T> {
    private static final Logger log = LoggerFactory.getLogger(TopicSender.class);

    private final Topic<T> topic;
    private final AtomicBoolean failing = new AtomicBoolean();

    TopicSender(Topic<T> topic) {
        this.topic = topic;
    }

    /** Throws if the message is too large or refused. Then nothing was published. */
    void send(T message) {
        CompletableFuture<Void> confirmed = topic.publish(message);
        try {
            confirmed.getNow(null);
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException refusal ? refusal : e;
        }
        var _ = confirmed.whenComplete((done, failure) -> {
            if (!failing.getAndSet(failure != null) && failure != null) {
                log.warn(
                        "No other instance confirms messages on '{}'. They may arrive late: {}",
                        topic.name(),
                        failure.toString());
            }
        });
    }
}
