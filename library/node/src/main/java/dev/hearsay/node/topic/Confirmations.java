package dev.hearsay.node.topic;

import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeoutException;

/** This node's messages on one topic that no other member has confirmed yet. */
final class Confirmations {
    /** The extra time of a message that is published before the member is ready. A silent seed alone takes 10 s. */
    private static final long JOIN_NANOS = Duration.ofSeconds(30).toNanos();

    private record Pending(long sequence, long deadline, Topics.Outcome outcome) {}

    private final NodeLoop loop;
    private final Directory directory;
    private final String topic;
    private final Duration timeout;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private boolean timerSet;

    Confirmations(TopicContext context, String topic, Duration timeout) {
        this.loop = context.loop();
        this.directory = context.directory();
        this.topic = topic;
        this.timeout = timeout;
    }

    void await(long sequence, Topics.Outcome outcome) {
        long nanos = timeout.toNanos() + (directory.isComplete() ? 0 : JOIN_NANOS);
        pending.add(new Pending(sequence, loop.nanoTime() + nanos, outcome));
        setTimer();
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
            long left = Math.min(timeout.toNanos(), pending.element().deadline - loop.nanoTime());
            loop.schedule(this::expire, Math.max(0, left));
        }
    }

    private void expire() {
        timerSet = false;
        while (!pending.isEmpty() && pending.element().deadline - loop.nanoTime() <= 0) {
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
