package dev.hearsay.node.topic;

import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.node.callback.PromiseGroup;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.CallLimiter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * Takes messages from the application's threads to the loop. A message joins its topic's batch until the loop takes
 * that batch, so batches grow with the load, and no message waits for others. Thread-safe.
 */
final class PublishQueue {
    private static final String CALL = "publishing to a topic";

    private final FeatureContext context;
    private final Topics topics;
    private final PublishWindow window;
    private final CallLimiter limiter;
    private final Queue<Publication> waiting = new ArrayDeque<>();

    /** By topic, the waiting publication that further messages may join. */
    private final Map<String, Publication> open = new HashMap<>();

    /** Messages of this node that become one {@link Batch}, and their futures. */
    private static final class Publication {
        final String topic;
        final PromiseGroup futures;
        final List<byte[]> payloads = new ArrayList<>();
        long weight;

        Publication(String topic, PromiseGroup futures) {
            this.topic = topic;
            this.futures = futures;
        }

        CompletableFuture<Void> add(byte[] payload) {
            payloads.add(payload);
            weight += Batch.weight(payload);
            return futures.add();
        }
    }

    PublishQueue(FeatureContext context, Topics topics, PublishWindow window) {
        this.context = context;
        this.topics = topics;
        this.window = window;
        this.limiter = context.promises().limiter();
    }

    /** Publishes a payload, which must not change afterwards. */
    CompletableFuture<Void> publish(String topic, byte[] payload) {
        context.lifecycle().beginJoin();
        CompletableFuture<Void> future;
        long weight = Batch.weight(payload);
        if (!limiter.enter(CallLimiter.Kind.PUBLISH, weight)) {
            return refuse(topic, limiter.refusal());
        }
        synchronized (this) {
            if (!window.reserve(topic, weight)) {
                limiter.leave(CallLimiter.Kind.PUBLISH, weight);
                return refuse(topic, window.rule());
            }
            Publication publication = open.get(topic);
            if (publication != null && publication.weight + weight <= Batch.MAX_WEIGHT) {
                return publication.add(payload);
            }
            publication = new Publication(topic, context.promises().makeGroup(CALL));
            future = publication.add(payload);
            if (future.isDone()) {
                return future; // The member is closed.
            }
            open.put(topic, publication);
            waiting.add(publication);
        }
        context.loop().command(this::publishOldest);
        return future;
    }

    private CompletableFuture<Void> refuse(String topic, String reason) {
        PromiseGroup refused = context.promises().makeGroup(CALL);
        refused.settle(new OverloadedException(context.name(), "cannot publish to '" + topic + "': " + reason));
        return refused.add();
    }

    /** Keeps later messages of the topic behind the commands that the loop already has. */
    synchronized void endBatch(String topic) {
        open.remove(topic);
    }

    private synchronized Publication take() {
        Publication oldest = waiting.remove();
        open.remove(oldest.topic, oldest);
        return oldest;
    }

    private void publishOldest() {
        Publication publication = take();
        // The callback must not keep the payloads.
        String topic = publication.topic;
        PromiseGroup futures = publication.futures;
        Batch batch = Batch.of(publication.payloads);
        long weight = batch.weight();
        limiter.leave(CallLimiter.Kind.PUBLISH, weight);
        topics.publish(topic, batch, failure -> {
            window.release(topic, weight);
            futures.settle(failure);
        });
    }
}
