package dev.hearsay.gossipsub.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.gossipsub.router.Arrival;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.wire.RpcCodec;
import dev.hearsay.node.runtime.LogLimit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One joined topic. A message of this peer goes through {@link Signing}, {@link Validation} and the {@link Publisher}.
 * One that arrives goes through the first two, with the router in between, and on to the listeners. The public methods
 * are for any thread, and the others belong to the loop.
 */
final class NodeTopic implements PeerTopic {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTopic.class);

    final boolean signed;
    final Validation validation;
    final Publisher publisher;

    private final Context context;
    private final Topics topics;
    private final String name;
    private final double perSecond;

    /** The application's own function, if it has one. */
    private final @Nullable MessageIds ids;

    private final @Nullable AuthorIds preset;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final LogLimit troubles = new LogLimit();
    private volatile boolean closed;

    // Publishes whose futures are pending. Guarded by this.
    private int unfinished;
    private long unfinishedBytes;

    NodeTopic(Context context, Topics topics, TopicRules rules) {
        this.context = context;
        this.topics = topics;
        name = rules.name;
        signed = rules.signed;
        preset = AuthorIds.recognize(rules.ids);
        ids = preset == null ? rules.ids : null;
        perSecond = rules.perSecond;
        validation = new Validation(context, rules);
        publisher = new Publisher(context, rules.publishTimeout, this::deliver, topics.discovery::diagnosis);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public CompletableFuture<MessageId> publish(byte[] data) {
        Rpc.Message bare =
                new Rpc.Message(name, Bytes.of(requireNonNull(data, "data is null")), null, null, null, null);
        context.checkSize("encoded message", signed ? topics.signing.signedSize(bare) : RpcCodec.size(bare));
        Publish publish = new Publish(data.length);
        if (!publish.reserve()) {
            publish.refuse();
        } else if (!signed) {
            context.host.execute(() -> publish.begin(bare));
        } else if (!topics.signing.sign(name, bare.payload(), publish::begin)) {
            publish.refuse();
        }
        return publish.future;
    }

    @Override
    public Subscription subscribe(Consumer<PeerMessage> listener) {
        Listener added = new Listener(requireNonNull(listener, "listener is null"));
        if (closed) {
            throw new HearsayStateException(Verdict.REFUSED, "topic '" + name + "' is closed");
        }
        listeners.add(added);
        context.host.execute(() -> {
            if (!closed) {
                topics.activate(this);
            }
        });
        return added;
    }

    @Override
    public void close() {
        stop();
        topics.remove(this);
    }

    /** Refuses further calls and silences the listeners. Any thread. */
    void stop() {
        closed = true;
        listeners.forEach(Listener::close);
    }

    /** Subscribes in the router. {@code sender} tells whose RPC the router is reading. */
    void join(Supplier<PeerId> sender) {
        context.router.join(context.host.now(), name, message -> idOf(message, sender.get()), perSecond);
        if (ids == null) {
            context.router.translateIds(name, preset == null ? null : preset.format());
        }
    }

    /** Returns the id that the application sees, given the router's. */
    private MessageId shownId(Rpc.Message message, MessageId id) {
        return preset == null ? id : preset.ids().of(new NodeMessage(message, null, context.self));
    }

    /** Returns the router's id of a message; null if it has none. */
    @Nullable MessageId idOf(Rpc.Message message, PeerId forwarder) {
        if (ids == null) {
            return authorAndSequence(message);
        }
        try {
            MessageId id = ids.of(new NodeMessage(message, null, forwarder));
            if (id.bytes().length() <= MessageId.MAX_LENGTH) {
                return id;
            }
            warn("has an id of more than " + MessageId.MAX_LENGTH + " bytes", null);
        } catch (RuntimeException e) {
            warn("makes the function for ids fail", e);
        }
        return null;
    }

    void validate(Arrival arrival) {
        validation.submit(view(arrival), reason -> {
            if (reason == null) {
                context.router.onAccepted(context.host.now(), arrival);
            } else {
                context.router.onDropped(context.host.now(), arrival, reason);
            }
        });
    }

    NodeMessage view(Arrival arrival) {
        return new NodeMessage(
                arrival.message(),
                shownId(arrival.message(), arrival.id()),
                arrival.from(),
                () -> context.futures.read(() -> List.copyOf(context.router.senders(arrival))));
    }

    void deliver(NodeMessage message) {
        context.delivered++;
        for (Listener listener : listeners) {
            if (!context.backpressure.offer(listener.lane, message.wire.size(), () -> listener.call(message))) {
                context.router.count(DropReason.LISTENER_BEHIND);
                warn("is dropped for a listener that is too far behind", null);
            }
        }
    }

    private static MessageId authorAndSequence(Rpc.Message message) {
        Bytes author = message.from();
        Bytes sequence = message.seqno();
        if (author == null || sequence == null) {
            // Any id will do: the check of the signature refuses the message, and penalizes its sender.
            return MessageId.of(Bytes.EMPTY);
        }
        byte[] id = new byte[author.length() + sequence.length()];
        author.copyTo(id, 0);
        sequence.copyTo(id, author.length());
        return MessageId.of(Bytes.adopt(id));
    }

    private void warn(String trouble, @Nullable Throwable failure) {
        if (troubles.pass(context.host.now())) {
            LOG.warn("A message of topic '{}' {}{}", name, trouble, troubles.takeHeldBack(), failure);
        }
    }

    /** One call of {@code publish}, from the reservation of its room to its future. */
    private final class Publish implements Reply<MessageId> {
        final CompletableFuture<MessageId> future = context.futures.make();
        private final int bytes;

        Publish(int bytes) {
            this.bytes = bytes;
        }

        /** Counts the message as unfinished, and returns whether that is within the bounds. */
        boolean reserve() {
            synchronized (NodeTopic.this) {
                unfinishedBytes += bytes;
                return ++unfinished <= Lane.MAX_TASKS && unfinishedBytes <= Lane.MAX_BYTES;
            }
        }

        void refuse() {
            context.host.execute(() ->
                    failed(Verdict.NOT_NOW, "too many messages are waiting; wait for the futures of earlier ones"));
        }

        void begin(Rpc.Message wire) {
            MessageId id = idOf(wire, context.self);
            if (closed || id == null) {
                failed(
                        Verdict.REFUSED,
                        closed ? "the topic is closed" : "the function for ids failed, or gave too long an id");
                return;
            }
            topics.activate(NodeTopic.this);
            NodeMessage message = new NodeMessage(wire, shownId(wire, id), context.self);
            validation.submit(message, reason -> {
                if (closed) {
                    failed(Verdict.REFUSED, "the topic is closed");
                } else if (reason == null) {
                    publisher.add(id, message, this);
                } else {
                    failed(
                            reason == DropReason.REJECTED ? Verdict.REFUSED : Verdict.NOT_NOW,
                            "this peer's validator " + refusal(reason));
                }
            });
        }

        @Override
        public void done(@Nullable MessageId id) {
            release();
            context.published++;
            context.futures.complete(future, requireNonNull(id));
        }

        @Override
        public void failed(String cause) {
            failed(Verdict.UNCONFIRMED, cause);
        }

        @Override
        public void failed(Verdict verdict, String cause) {
            release();
            context.publishesFailed++;
            context.futures.fail(future, verdict, "cannot publish to '" + name + "': " + cause);
        }

        private void release() {
            synchronized (NodeTopic.this) {
                unfinished--;
                unfinishedBytes -= bytes;
            }
        }

        private static String refusal(DropReason reason) {
            return switch (reason) {
                case REJECTED -> "rejected the message";
                case IGNORED -> "ignored the message";
                case VALIDATION_TIMEOUT -> "gave no verdict in time";
                case VALIDATION_QUEUE_FULL -> "is too far behind";
                default -> "failed; see the log";
            };
        }
    }

    private final class Listener implements Subscription {
        final Lane lane = new Lane(context.workers);
        private final Consumer<PeerMessage> consumer;
        private volatile boolean ended;

        Listener(Consumer<PeerMessage> consumer) {
            this.consumer = consumer;
        }

        /** Runs on a worker. */
        void call(NodeMessage message) {
            try {
                if (!ended) {
                    consumer.accept(message);
                }
            } catch (RuntimeException e) {
                context.host.execute(() -> warn("makes a listener fail", e));
            }
        }

        @Override
        public void close() {
            ended = true;
            listeners.remove(this);
        }
    }
}
