package dev.hearsay.node.topic;

import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeoutException;

/**
 * This node's messages on one topic that no other member has confirmed yet.
 *
 * <p>A subscriber that starts or returns confirms nothing until it has caught up, and the history alone can be several
 * MiB for each session. The timeout therefore starts anew with each earlier message that this node sends to it.
 */
final class Confirmations {
    /** The most extra time of a message while this member joins or a subscriber catches up. A silent seed takes 10 s. */
    private static final long EXTRA_NANOS = Duration.ofSeconds(30).toNanos();

    /** A subscriber that catches up postpones the deadline, but not beyond the limit. */
    private record Pending(long sequence, long deadline, long limit, Topics.Outcome outcome) {}

    private final NodeLoop loop;
    private final Directory directory;
    private final String topic;
    private final Duration timeout;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private boolean timerSet;
    private long postponedUntil;

    Confirmations(TopicContext context, String topic, Duration timeout) {
        this.loop = context.loop();
        this.directory = context.directory();
        this.topic = topic;
        this.timeout = timeout;
        this.postponedUntil = loop.nanoTime();
    }

    void await(long sequence, Topics.Outcome outcome) {
        long deadline = loop.nanoTime() + timeout.toNanos();
        long limit = deadline + EXTRA_NANOS;
        pending.add(new Pending(sequence, directory.isComplete() ? deadline : limit, limit, outcome));
        setTimer();
    }

    /** A shutdown postpones nothing, because a callback that waits for its publish holds up the handoff. */
    void onCatchingUp() {
        if (!directory.isStopping()) {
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

    private void setTimer() {
        if (!timerSet && !pending.isEmpty()) {
            timerSet = true;
            // A later message can be due before an early one that is confirmed meanwhile.
            long left = Math.min(timeout.toNanos(), nanosLeft(pending.element()));
            loop.schedule(this::expire, Math.max(0, left));
        }
    }

    private long nanosLeft(Pending message) {
        long now = loop.nanoTime();
        return Math.max(message.deadline - now, Math.min(postponedUntil - now, message.limit - now));
    }

    private void expire() {
        timerSet = false;
        while (!pending.isEmpty() && nanosLeft(pending.element()) <= 0) {
            pending.remove().outcome.accept(new TimeoutException(describeTimeout()));
        }
        setTimer();
    }

    private String describeTimeout() {
        String cause = directory.isComplete()
                ? " within " + timeout.toMillis() + " ms"
                : ", and this member is not ready (" + directory.obstacle() + ")";
        return "no subscriber of '" + topic + "' confirmed the message" + cause + ": it may still arrive";
    }
}
