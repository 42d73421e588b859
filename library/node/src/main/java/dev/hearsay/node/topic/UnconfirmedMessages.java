package dev.hearsay.node.topic;

import dev.hearsay.api.internal.HearsayTimeoutException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This node's messages on one topic that no other member has confirmed yet.
 *
 * <p>A subscriber that starts or returns confirms nothing until it has caught up, and the history alone can be several
 * MiB for each session. The timeout therefore starts anew with each earlier message that this node sends to it.
 */
final class UnconfirmedMessages {
    /** The most extra time of a message while this member joins or a subscriber catches up. A silent seed takes 10 s. */
    private static final long EXTRA_NANOS = Duration.ofSeconds(30).toNanos();

    /** A batch, by its last message. A subscriber that catches up postpones the deadline. */
    private record Pending(long sequence, long began, long deadline, Consumer<@Nullable Exception> outcome) {}

    private final NodeLoop loop;
    private final Directory directory;
    private final PublishLimit publishLimit;
    private final String topic;
    private final Duration timeout;
    private final Deque<Pending> pending = new ArrayDeque<>(1);
    private @Nullable Runnable cancelTimer;
    private long postponedUntil;

    UnconfirmedMessages(TopicContext context, String topic, Duration timeout) {
        this.loop = context.loop();
        this.directory = context.directory();
        this.publishLimit = context.publishLimit();
        this.topic = topic;
        this.timeout = timeout;
        this.postponedUntil = loop.nanoTime();
    }

    void await(long sequence, Consumer<@Nullable Exception> outcome) {
        pending.add(beginNow(sequence, outcome));
        setTimer();
    }

    private Pending beginNow(long sequence, Consumer<@Nullable Exception> outcome) {
        long now = loop.nanoTime();
        long deadline = now + timeout.toNanos() + (directory.isComplete() ? 0 : EXTRA_NANOS);
        return new Pending(sequence, now, deadline, outcome);
    }

    /** A shutdown postpones nothing, because a callback that waits for its publish holds up the handoff. */
    void onCatchingUp() {
        if (!directory.lifecycle().phase().departing()) {
            postponedUntil = loop.nanoTime() + timeout.toNanos();
        }
    }

    void confirmBefore(long next) {
        while (!pending.isEmpty() && pending.element().sequence < next) {
            pending.remove().outcome.accept(null);
        }
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    /** The deadlines have changed. */
    void resetTimer() {
        if (cancelTimer != null) {
            cancelTimer.run();
            cancelTimer = null;
        }
        setTimer();
    }

    private void setTimer() {
        if (cancelTimer == null && !pending.isEmpty()) {
            // A later message can be due before an early one that is confirmed meanwhile.
            long left = Math.min(timeout.toNanos(), nanosLeft(pending.element()));
            cancelTimer = loop.schedule(this::expire, Math.max(0, left));
        }
    }

    private long nanosLeft(Pending batch) {
        long now = loop.nanoTime();
        long limit = batch.began + timeout.toNanos() + EXTRA_NANOS;
        long left = Math.max(batch.deadline - now, Math.min(postponedUntil - now, limit - now));
        // The handoff of a member that is still joining waits for the join anyway.
        return directory.isComplete() ? Math.min(left, publishLimit.nanosLeft(batch.began)) : left;
    }

    private void expire() {
        cancelTimer = null;
        if (directory.lifecycle().suspendsTimeouts()) {
            for (int left = pending.size(); left > 0; left--) {
                Pending batch = pending.remove();
                pending.add(beginNow(batch.sequence, batch.outcome));
            }
        }
        Pending oldest = pending.peek();
        if (oldest != null && nanosLeft(oldest) <= 0) {
            while (!pending.isEmpty() && nanosLeft(pending.element()) <= 0) {
                Pending batch = pending.remove();
                batch.outcome.accept(new HearsayTimeoutException(Verdict.UNCONFIRMED, describeTimeout(batch)));
            }
            publishLimit.onTimeout(oldest.began, timeout.toNanos());
        }
        setTimer();
    }

    private String describeTimeout(Pending batch) {
        boolean shortened = loop.nanoTime() - batch.deadline < 0;
        String cause = directory.isComplete()
                ? (shortened ? " in time for this member's shutdown" : " within " + timeout.toMillis() + " ms")
                : ", and this member is not ready (" + directory.lifecycle().reason() + ")";
        return "no subscriber of '" + topic + "' confirmed the message" + cause + ": it may still arrive";
    }
}
