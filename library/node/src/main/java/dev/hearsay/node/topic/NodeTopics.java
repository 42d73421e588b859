package dev.hearsay.node.topic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.internal.Encoding;
import dev.hearsay.api.internal.HearsayStateException;
import dev.hearsay.api.internal.Require;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import dev.hearsay.core.Bounds;
import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.exchange.StateHandoff;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.feature.Loss;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.feature.Step;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.LogLimit;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.wire.Capability;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's topics, as its application sees them. Checks and converts on the caller's thread, and posts to {@link Topics} on the loop. */
public final class NodeTopics implements HandsOver {
    private static final Logger log = LoggerFactory.getLogger(NodeTopics.class);

    private final LogLimit unreadableLines = new LogLimit();
    private final FeatureContext context;
    private final Directory directory;
    private final Topics topics;
    private final PublishWindow window;
    private final PublishQueue queue;
    private final SessionEnds ends;
    private final int maxSubscriptions;
    private final Semaphore subscriptions;

    public NodeTopics(FeatureContext context) {
        MessageConfig config = context.setup().messages();
        this.context = context;
        this.directory = new Directory(context);
        this.window = new PublishWindow(config, context.loop().budget());
        this.topics = new Topics(context.loop(), context.links(), directory, config, window);
        this.queue = new PublishQueue(context, topics, window);
        this.ends =
                new SessionEnds(context.loop(), topics, context.setup().state().maxValueBytes());
        this.maxSubscriptions = TopicTable.maxSubscriptions(context.loop().maxHeapBytes());
        this.subscriptions = new Semaphore(maxSubscriptions);
        directory.presence().onEnded(topics::onEnded);
    }

    private void reportGap(String topic, Gap gap) {
        String missed = gap.count() == 0 ? "may have missed the last" : "has missed " + gap.count();
        context.loop()
                .conditions()
                .observeQuietly(
                        ConditionKind.MESSAGES_MISSED,
                        "a listener of topic '" + topic + "' " + missed + " messages of '" + gap.publisher() + "'",
                        "let the listener reload its data in onGap. Check whether the listener is too slow, its codec fails, the member was cut off, or the publisher has crashed");
    }

    /** Returns the receiver of the frames of topics. */
    public Links.Receiver receiver() {
        return topics;
    }

    @Override
    public void onFact(EntryId id) {
        topics.onFact(id);
    }

    @Override
    public void onReservedEntry(Entry entry) {
        ends.onRecord(entry.value());
    }

    @Override
    public void onEvents(List<Event> events) {
        for (Event event : events) {
            if (event instanceof Event.MemberEvent about) {
                topics.onMemberChanged(about.member().name());
            }
        }
    }

    @Override
    public void addFigures(Map<String, Object> figures) {
        topics.context.counters().addTo(figures);
    }

    @Override
    public Step begin(Stage stage, TimeLeft time) {
        switch (stage) {
            case MOVE_PARTITIONS -> topics.context.publishLimit().allow(time.publishNanos());
            case FINISH_LISTENERS, AWAIT_FRAMEWORK -> {
                topics.context.publishLimit().allow(time.publishNanos());
                topics.finish(context.callbacks().work());
            }
            case LAST_WRITES -> {
                ends.write();
                StateHandoff handoff = context.feature(NodeSharedState.class).handoff();
                return Step.DONE.losing(Loss.MESSAGES, () -> ends.isLost(!handoff.hasUnconfirmedWrites()) ? 1 : 0);
            }
            default -> {}
        }
        return Step.DONE;
    }

    @Override
    public CompletableFuture<Void> stop() {
        topics.stop();
        return HandsOver.super.stop();
    }

    /** See {@link Cluster#topic(String, Codec)}. Any thread. */
    public <T> Topic<T> topic(String name, Codec<T> codec) {
        Require.length("topic name", name, Topic.MAX_NAME_BYTES);
        if (!new String(name.getBytes(UTF_8), UTF_8).equals(name)) {
            throw new IllegalArgumentException("topic name has an unpaired surrogate: must be valid Unicode");
        }
        if (!context.members().self().capabilities().contains(Capability.STATE)) {
            throw new IllegalStateException("topics need shared state, which this member runs without");
        }
        return new Typed<>(name, codec);
    }

    /** Any thread. */
    private synchronized void onUnreadable(String topic, TopicMessage<?> message, Throwable cause) {
        topics.context.counters().add(TopicCount.MISSED, 1);
        if (unreadableLines.pass(context.loop().nanoTime())) {
            log.warn(
                    "the codec of topic '{}' cannot read message {} of '{}', so its listener gets a gap{}",
                    topic,
                    message.sequence(),
                    message.publisher(),
                    unreadableLines.takeHeldBack(),
                    cause);
        }
    }

    private final class Typed<T> implements Topic<T> {
        private final String name;
        private final Codec<T> codec;

        Typed(String name, Codec<T> codec) {
            this.name = name;
            this.codec = codec;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public CompletableFuture<Void> publish(T payload) {
            byte[] encoded = Encoding.of(codec, requireNonNull(payload, "payload is null"));
            if (encoded.length > MAX_BYTES) {
                throw new IllegalArgumentException(
                        "message has " + encoded.length + " bytes: a topic takes at most " + MAX_BYTES + " (1 MiB)");
            }
            return queue.publish(name, encoded);
        }

        @Override
        public Cluster.Subscription subscribe(int last, TopicListener<T> listener) {
            Bounds.range("last", last, 0, MAX_HISTORY);
            Inbox inbox = topics.inbox(decoding(requireNonNull(listener, "listener is null")), context.callbacks());
            if (context.closed()) {
                throw context.promises().closedFailure("");
            }
            if (!subscriptions.tryAcquire()) {
                throw new HearsayStateException(
                        Verdict.NOT_NOW,
                        "this member may have at most " + maxSubscriptions + " subscriptions to topics: close one");
            }
            long now = context.loop().nanoTime();
            context.loop().command(() -> topics.subscribe(name, inbox, last, now));
            queue.endBatch(name);
            return () -> {
                if (inbox.close()) {
                    context.loop().command(() -> topics.unsubscribe(name, inbox));
                    subscriptions.release();
                }
            };
        }

        @Override
        public CompletableFuture<List<String>> subscribers() {
            return context.promises().ask((node, now) -> directory.subscribers(name));
        }

        @SuppressWarnings("unchecked") // The array is the listener's own, so that codec need not copy it.
        private T decode(byte[] bytes) {
            return codec.equals(Codec.BYTES) ? (T) bytes : codec.decode(bytes);
        }

        private TopicListener<byte[]> decoding(TopicListener<T> listener) {
            return new TopicListener<>() {
                @Override
                public void onMessage(TopicMessage<byte[]> raw) {
                    T payload;
                    try {
                        payload = decode(raw.payload());
                    } catch (RuntimeException | Error e) {
                        onUnreadable(name, raw, e);
                        onGap(new Gap(raw.publisher(), raw.session(), raw.sequence(), raw.sequence()));
                        return;
                    }
                    listener.onMessage(new TopicMessage<>(raw.publisher(), raw.session(), raw.sequence(), payload));
                }

                @Override
                public void onGap(Gap gap) {
                    reportGap(name, gap);
                    listener.onGap(gap);
                }
            };
        }
    }
}
