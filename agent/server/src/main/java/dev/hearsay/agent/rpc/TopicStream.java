package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Sends a topic to a client. An item has {@code Publisher}, {@code Session}, {@code Sequence}, and either a {@code Payload} or the
 * number of messages {@code Missed} from there on. It blocks for a slow client, because the subscription already queues and reports gaps.
 */
final class TopicStream implements TopicListener<byte[]> {
    private final SendQueue.Sink sink;
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();

    TopicStream(SendQueue.Sink sink) {
        this.sink = sink;
    }

    /** Lets items pass, once the reply has gone out. */
    void start() {
        started.complete(true);
    }

    @Override
    public void onMessage(TopicMessage<byte[]> message) {
        send(map(
                "Payload",
                message.payload(),
                "Publisher",
                message.publisher(),
                "Sequence",
                message.sequence(),
                "Session",
                message.session()));
    }

    @Override
    public void onGap(Gap gap) {
        send(map(
                "Missed",
                gap.count(),
                "Publisher",
                gap.publisher(),
                "Sequence",
                gap.first(),
                "Session",
                gap.session()));
    }

    private void send(Map<String, @Nullable Object> item) {
        started.join();
        try {
            sink.send(SendQueue.Item.of(item));
        } catch (IOException gone) {
            // The session notices too, and ends the subscription.
        }
    }
}
