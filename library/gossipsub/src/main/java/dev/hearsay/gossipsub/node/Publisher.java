package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Router;
import dev.hearsay.node.text.Durations;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sees a topic's own messages out. Each waits, in order, until a subscriber is known and its connection has room, and
 * succeeds when one connection has written it. So the first message after a start is not lost, and a fast publisher is
 * slowed to the pace of its fastest neighbor. Belongs to the loop.
 */
final class Publisher {
    /** How soon full connections are tried again. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final Context context;
    private final Consumer<NodeMessage> deliver;
    private final ArrayDeque<Outgoing> queue = new ArrayDeque<>();
    private final Deadlines<Outgoing> open;
    private @Nullable Outgoing routing;
    private boolean retrying;

    /**
     * Makes the publisher of one topic.
     *
     * @param deliver takes each message that has left, for the peer's own listeners
     * @param diagnosis says why there may be no subscriber
     */
    Publisher(Context context, Duration timeout, Consumer<NodeMessage> deliver, Supplier<String> diagnosis) {
        this.context = context;
        this.deliver = deliver;
        String within = "no neighbor took the message within " + Durations.text(timeout) + ": ";
        open = new Deadlines<>(context.host, timeout.toNanos(), late -> {
            boolean nobody = context.router.subscribers(late.message.topic()).isEmpty();
            late.fail(within
                    + (nobody
                            ? "none subscribes; " + diagnosis.get()
                            : "the subscribers are stalled or scored too low"));
        });
    }

    /** Publishes a message that has passed validation. */
    void add(NodeMessage message, Reply<MessageId> outcome) {
        Outgoing outgoing = new Outgoing(message, outcome);
        open.add(outgoing);
        queue.add(outgoing);
        flush();
    }

    /** Sends what can be sent. Call this when there may be a new subscriber. */
    void flush() {
        while (!queue.isEmpty() && (queue.element().over || queue.element().leave())) {
            queue.remove();
        }
    }

    /** Takes a copy that the router sends, if it is of the message being published. */
    boolean takes(PeerId subscriber) {
        return routing != null && routing.subscribers.add(subscriber);
    }

    void close() {
        open.all().forEach(outgoing -> outgoing.fail("the topic is closed"));
    }

    private void retrySoon() {
        if (!retrying) {
            retrying = true;
            context.host.schedule(RETRY_NANOS, () -> {
                retrying = false;
                flush();
            });
        }
    }

    /** One message, and the answers of the connections that have queued it. */
    private final class Outgoing implements Reply<Void> {
        final NodeMessage message;
        final Reply<MessageId> outcome;
        final List<PeerId> subscribers = new ArrayList<>();
        int queued;
        boolean over;

        Outgoing(NodeMessage message, Reply<MessageId> outcome) {
            this.message = message;
            this.outcome = outcome;
        }

        /** Returns false if the message has to wait. */
        boolean leave() {
            if (subscribers.isEmpty()) {
                routing = this;
                int result = context.router.publish(context.host.now(), message.id(), message.wire);
                routing = null;
                if (result == Router.DUPLICATE) {
                    fail("a message with this id has been seen already");
                    return true;
                }
                if (subscribers.isEmpty()) {
                    return false;
                }
            } else {
                // The router has seen the id and would refuse it, so a retry goes to those that it chose.
                subscribers.retainAll(context.router.subscribers(message.topic()));
                if (subscribers.isEmpty()) {
                    fail("each subscriber left before its connection had room");
                    return true;
                }
            }
            for (PeerId subscriber : subscribers) {
                queued += context.host.send(subscriber, message.id(), message.wire, this) ? 1 : 0;
            }
            if (queued == 0) {
                retrySoon();
                return false;
            }
            for (int refused = queued; refused < subscribers.size(); refused++) {
                context.router.count(DropReason.SEND_QUEUE_FULL);
            }
            deliver.accept(message);
            return true;
        }

        @Override
        public void done(@Nullable Void nothing) {
            if (end()) {
                outcome.done(message.id());
            }
        }

        @Override
        public void failed(String cause) {
            if (--queued == 0) {
                fail("each connection ended before the message was written: " + cause);
            }
        }

        void fail(String cause) {
            if (end()) {
                outcome.failed(cause);
            }
        }

        private boolean end() {
            over = true;
            return open.remove(this);
        }
    }
}
