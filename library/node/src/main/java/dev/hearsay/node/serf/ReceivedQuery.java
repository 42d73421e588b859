package dev.hearsay.node.serf;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.IncomingQuery;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.node.feature.FeatureContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** A query that this node is to answer. */
final class ReceivedQuery implements IncomingQuery {
    private final FeatureContext context;
    private final Event.QueryAsked asked;
    private final long deadline;

    ReceivedQuery(FeatureContext context, Event.QueryAsked asked) {
        this.context = context;
        this.asked = asked;
        this.deadline = context.loop().nanoTime() + asked.nanos();
    }

    @Override
    public String name() {
        return asked.name();
    }

    @Override
    public Bytes payload() {
        return asked.payload();
    }

    @Override
    public String from() {
        return asked.source();
    }

    @Override
    public long time() {
        return asked.time();
    }

    @Override
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, deadline - context.loop().nanoTime()));
    }

    @Override
    public CompletableFuture<Void> respond(byte[] payload) {
        Bytes content = Bytes.of(requireNonNull(payload, "payload is null"));
        CompletableFuture<Void> sent = context.promises().attempt(payload.length, (node, now, out) -> {
            try {
                node.answer(asked.time(), asked.id(), content, now, out);
            } catch (IllegalArgumentException tooLong) {
                // Few handlers look at the future, and the member that asks sees only silence.
                context.callbacks().failures().failed(this, tooLong);
                throw tooLong;
            }
        });
        return context.promises().reported("answering a query", sent);
    }

    @Override
    public String toString() {
        return "query '" + name() + "' of '" + from() + "'";
    }
}
