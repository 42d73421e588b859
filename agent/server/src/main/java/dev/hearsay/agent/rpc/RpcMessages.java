package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcActions.await;
import static dev.hearsay.agent.rpc.RpcActions.checked;
import static dev.hearsay.agent.rpc.RpcEncoder.map;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.topic.Topic;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The RPC commands about requests and topics.
 *
 * <ul>
 *   <li>{@code request} takes {@code Member}, {@code Name}, {@code Payload} and a {@code Timeout} in nanoseconds (0 for the default). It answers {@code Payload}.
 *   <li>{@code topic-publish} takes {@code Name} and {@code Payload}.
 *   <li>{@code topic-subscribers} takes {@code Name}, and answers {@code Members}.
 *   <li>{@code topic-follow} takes {@code Name} and {@code Last}. {@link TopicStream} sends the items.
 * </ul>
 */
record RpcMessages(Cluster cluster) {
    /** The longest body of {@code request}. */
    static final int MAX_REQUEST_BYTES = Request.MAX_BYTES + (1 << 16);

    Map<String, @Nullable Object> request(RpcMap body) throws RpcException {
        Duration timeout = Duration.ofNanos(body.number("Timeout"));
        if (timeout.compareTo(Duration.ofSeconds(RpcActions.MAX_WAIT_SECONDS)) > 0) {
            throw new RpcException("the timeout must be at most " + RpcActions.MAX_WAIT_SECONDS + "s");
        }
        CompletableFuture<Void> answered = new CompletableFuture<>();
        if (!cluster.gracefulLeave().admit(answered)) {
            throw new RpcException("the request was not sent, because this agent is leaving: use another one");
        }
        try {
            return map("Payload", await(checked(() -> {
                RequestType<byte[], byte[]> type = RequestType.of(body.text("Name"));
                return cluster.request(
                        body.text("Member"),
                        timeout.isZero() ? type : type.withTimeout(timeout),
                        body.bytes("Payload"));
            })));
        } finally {
            answered.complete(null);
        }
    }

    Map<String, @Nullable Object> publish(RpcMap body) throws RpcException {
        await(checked(() -> topic(body).publish(body.bytes("Payload"))));
        return map();
    }

    Map<String, @Nullable Object> subscribers(RpcMap body) throws RpcException {
        return map("Members", await(checked(() -> topic(body).subscribers())));
    }

    Cluster.Subscription subscribe(RpcMap body, TopicStream stream) throws RpcException {
        long last = body.number("Last");
        if (last < 0 || last > Topic.MAX_HISTORY) {
            throw new RpcException("Last must be 0 to " + Topic.MAX_HISTORY);
        }
        return checked(() -> topic(body).subscribe((int) last, stream));
    }

    private Topic<byte[]> topic(RpcMap body) {
        return cluster.topic(body.text("Name"));
    }
}
