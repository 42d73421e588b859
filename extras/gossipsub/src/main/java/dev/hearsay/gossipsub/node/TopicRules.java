package dev.hearsay.gossipsub.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.gossipsub.Verdict;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects and checks the rules of a topic. {@link NodeTopic} copies them when it is joined. */
final class TopicRules implements PeerTopic.Builder {
    private final Function<TopicRules, PeerTopic> join;

    final String name;
    boolean signed = true;

    /** Null for the author's id and sequence number. */
    @Nullable MessageIds ids;

    /** Zero if unknown. */
    double perSecond;

    @Nullable Function<PeerMessage, ? extends CompletionStage<Verdict>> validator;

    Duration validationTimeout = Duration.ofSeconds(5);
    Duration publishTimeout = Duration.ofSeconds(10);

    TopicRules(String name, Function<TopicRules, PeerTopic> join) {
        byte[] bytes = requireNonNull(name, "name is null").getBytes(StandardCharsets.UTF_8);
        if (bytes.length == 0 || bytes.length > PeerTopic.MAX_NAME_BYTES) {
            throw new IllegalArgumentException(
                    "a topic's name must have 1 to " + PeerTopic.MAX_NAME_BYTES + " bytes, not " + bytes.length);
        }
        if (!new String(bytes, StandardCharsets.UTF_8).equals(name)) {
            throw new IllegalArgumentException("a topic's name must not contain half of a surrogate pair");
        }
        this.name = name;
        this.join = join;
    }

    @Override
    public TopicRules unsigned(MessageIds ids) {
        signed = false;
        return ids(ids);
    }

    @Override
    public TopicRules ids(MessageIds ids) {
        this.ids = requireNonNull(ids, "ids is null");
        return this;
    }

    @Override
    public TopicRules expectPerSecond(double messages) {
        if (!(messages > 0 && Double.isFinite(messages))) {
            throw new IllegalArgumentException("expectPerSecond must be positive and finite, not " + messages);
        }
        perSecond = messages;
        return this;
    }

    @Override
    public TopicRules validate(Function<PeerMessage, Verdict> validator) {
        requireNonNull(validator, "validator is null");
        return validateAsync(message -> CompletableFuture.completedFuture(validator.apply(message)));
    }

    @Override
    public TopicRules validateAsync(Function<PeerMessage, ? extends CompletionStage<Verdict>> validator) {
        this.validator = requireNonNull(validator, "validator is null");
        return this;
    }

    @Override
    public TopicRules validationTimeout(Duration timeout) {
        validationTimeout = timeout("validationTimeout", timeout, Validation.LONGEST_WAIT, "a minute");
        return this;
    }

    @Override
    public TopicRules publishTimeout(Duration timeout) {
        publishTimeout = timeout("publishTimeout", timeout, Duration.ofDays(1), "a day");
        return this;
    }

    @Override
    public PeerTopic join() {
        if (!signed && AuthorIds.recognize(ids) != null) {
            throw new IllegalStateException(
                    "topic '" + name + "' is unsigned, so its ids cannot come from authors; use MessageIds.SHA_256");
        }
        return join.apply(this);
    }

    static Duration timeout(String name, Duration value, Duration most, String mostText) {
        if (requireNonNull(value, "timeout is null").isNegative() || value.isZero() || value.compareTo(most) > 0) {
            throw new IllegalArgumentException(name + " must be positive and at most " + mostText + ", not " + value);
        }
        return value;
    }
}
