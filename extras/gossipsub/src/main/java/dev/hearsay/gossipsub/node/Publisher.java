package dev.hearsay.gossipsub.node;

import dev.hearsay.api.internal.Verdict;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.router.Router;
import dev.hearsay.node.text.Durations;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sees a topic's own messages out. Each waits, in order, until a subscriber is known and the {@link Backlog} has room,
 * and succeeds when one connection has written it. So the first message after a start is not lost, and a fast publisher
 * is slowed. Belongs to the loop.
 */
final class Publisher {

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
        open = new Deadlines<>(context.host, timeout.toNanos(), Long.MAX_VALUE, late -> {
            boolean nobody = context.router.subscribers(late.message.topic()).isEmpty();
            late.fail(
                    true,
                    within
                            + (nobody
                                    ? "none subscribes; " + diagnosis.get()
                                    : "the subscribers are stalled or scored too low"));
        });
    }

    /** Publishes a message that has passed validation, under the router's id for it. */
    void add(MessageId id, NodeMessage message, Reply<MessageId> outcome) {
        Outgoing outgoing = new Outgoing(id, message, outcome);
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

    /** Returns the reply for the copies that the router is sending, if they are of a message being published. */
    @Nullable Reply<Void> routing() {
        return routing;
    }

    void close() {
        open.all().forEach(outgoing -> outgoing.fail(false, "the topic is closed"));
    }

    private void retrySoon() {
        if (!retrying) {
            retrying = true;
            context.host.schedule(Backlog.RETRY_NANOS, () -> {
                retrying = false;
                flush();
            });
        }
    }

    /** One message, and the answers of the connections that have queued it. */
    private final class Outgoing implements Reply<Void> {
        final MessageId id;
        final NodeMessage message;
        final Reply<MessageId> outcome;
        int queued;
        boolean left;
        boolean over;

        Outgoing(MessageId id, NodeMessage message, Reply<MessageId> outcome) {
            this.id = id;
            this.message = message;
            this.outcome = outcome;
        }

        /** Returns false if the message has to wait. */
        boolean leave() {
            if (context.backlog.isCongested(message.topic())) {
                retrySoon();
                return false;
            }
            routing = this;
            queued = context.router.publish(context.host.now(), id, message.wire);
            routing = null;
            if (queued == Router.DUPLICATE) {
                fail(false, "a message with this id has been seen already");
            } else if (queued > 0) {
                left = true;
                deliver.accept(message);
            }
            return queued != 0;
        }

        @Override
        public void done(@Nullable Void nothing) {
            open.served(this);
            if (end()) {
                outcome.done(message.id());
            }
        }

        @Override
        public void failed(String cause) {
            if (--queued == 0) {
                fail(true, "no connection has written the message: " + cause);
            }
        }

        void fail(boolean mayPass, String cause) {
            if (end()) {
                outcome.failed(Verdict.of(left, mayPass), cause);
            }
        }

        private boolean end() {
            over = true;
            return open.remove(this);
        }
    }
}
