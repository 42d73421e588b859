package dev.hearsay.node.topic;

import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeoutException;

/** This node's messages on one topic that no other member has confirmed yet. */
final class Confirmations {
    private record Pending(long sequence, long deadline, Topics.Outcome outcome) {}

    private final NodeLoop loop;
    private final String topic;
    private final Duration timeout;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private boolean timerSet;

    Confirmations(NodeLoop loop, String topic, Duration timeout) {
        this.loop = loop;
        this.topic = topic;
        this.timeout = timeout;
    }

    void await(long sequence, Topics.Outcome outcome) {
        pending.add(new Pending(sequence, loop.nanoTime() + timeout.toNanos(), outcome));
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
            loop.schedule(this::expire, Math.max(0, pending.element().deadline - loop.nanoTime()));
        }
    }

    private void expire() {
        timerSet = false;
        while (!pending.isEmpty() && pending.element().deadline - loop.nanoTime() <= 0) {
            pending.remove()
                    .outcome
                    .accept(new TimeoutException("no subscriber of '" + topic + "' confirmed the message within "
                            + timeout.toMillis() + " ms: it may still arrive"));
        }
        setTimer();
    }
}
