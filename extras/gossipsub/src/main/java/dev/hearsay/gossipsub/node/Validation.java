package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.Verdict;
import dev.hearsay.node.runtime.LogLimit;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets a topic's verdicts from its validator: off the loop, behind a bounded queue, and within the timeout. Every
 * message gets exactly one outcome. Belongs to the loop.
 */
final class Validation {
    private static final Logger LOG = LoggerFactory.getLogger(Validation.class);

    /** A verdict must come while others remember the message's id, however long the queue. */
    static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

    /** Takes the outcome on the loop, possibly at once. */
    interface Outcome {
        /** The reason is null if the message is accepted. */
        void decided(@Nullable DropReason reason);
    }

    private static final class Pending {
        final NodeMessage message;
        final Outcome outcome;
        volatile boolean asked;
        volatile boolean over;

        Pending(NodeMessage message, Outcome outcome) {
            this.message = message;
            this.outcome = outcome;
        }
    }

    private final Context context;
    private final String topic;
    private final @Nullable Function<PeerMessage, ? extends CompletionStage<Verdict>> validator;
    private final Lane lane;
    private final Deadlines<Pending> pending;
    private final LogLimit troubles = new LogLimit();
    private long bytes;

    Validation(Context context, TopicRules rules) {
        this.context = context;
        topic = rules.name;
        validator = rules.validator;
        lane = new Lane(context.workers);
        pending = new Deadlines<>(context.host, rules.validationTimeout.toNanos(), LONGEST_WAIT.toNanos(), late -> {
            warn("gave no verdict in time", null);
            // If the validator has not seen the message, a later copy gets another chance.
            finish(late, late.asked ? DropReason.VALIDATION_TIMEOUT : DropReason.VALIDATION_QUEUE_FULL);
        });
    }

    void submit(NodeMessage message, Outcome outcome) {
        var validator = this.validator;
        if (validator == null) {
            outcome.decided(null);
            return;
        }
        int size = message.wire.size();
        Pending entry = new Pending(message, outcome);
        if (pending.size() >= Lane.MAX_TASKS
                || bytes + size > Lane.MAX_BYTES
                || !context.backpressure.offer(lane, size, () -> ask(validator, entry))) {
            warn("is too far behind", null);
            outcome.decided(DropReason.VALIDATION_QUEUE_FULL);
            return;
        }
        bytes += size;
        pending.add(entry);
    }

    int size() {
        return pending.size();
    }

    /** Ignores all messages that await a verdict. */
    void close() {
        pending.all().forEach(entry -> finish(entry, DropReason.IGNORED));
    }

    /** Runs on a worker. */
    private void ask(Function<PeerMessage, ? extends CompletionStage<Verdict>> validator, Pending entry) {
        if (entry.over) {
            return;
        }
        entry.asked = true;
        try {
            var _ = validator.apply(entry.message).whenComplete((verdict, failure) -> {
                context.host.execute(() -> answered(entry, verdict, failure));
            });
        } catch (RuntimeException e) {
            context.host.execute(() -> answered(entry, null, e));
        }
    }

    private void answered(Pending entry, @Nullable Verdict verdict, @Nullable Throwable failure) {
        pending.served(entry);
        if (verdict == null) {
            warn(failure == null ? "returned null" : "failed", failure);
            finish(entry, DropReason.VALIDATOR_FAILED);
        } else if (verdict == Verdict.ACCEPT) {
            finish(entry, null);
        } else {
            finish(entry, verdict == Verdict.REJECT ? DropReason.REJECTED : DropReason.IGNORED);
        }
    }

    private void finish(Pending entry, @Nullable DropReason reason) {
        if (pending.remove(entry)) {
            entry.over = true;
            bytes -= entry.message.wire.size();
            entry.outcome.decided(reason);
        }
    }

    private void warn(String trouble, @Nullable Throwable failure) {
        if (troubles.pass(context.host.now())) {
            LOG.warn(
                    "The validator of topic '{}' {}, so a message is ignored{}",
                    topic,
                    trouble,
                    troubles.takeHeldBack(),
                    failure);
        }
    }
}
