package dev.hearsay.node.serf;

import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.Keys;
import dev.hearsay.api.QueryListener;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.QueryResult;
import dev.hearsay.api.internal.HearsayArgumentException;
import dev.hearsay.api.internal.Refusals;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Event;
import dev.hearsay.core.query.Question;
import dev.hearsay.core.query.Replies;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.wire.QueryFilters;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a node's queries, and answers Serf's internal ones, which the application does not see. On the loop, unless said
 * otherwise.
 */
public final class SerfLayer {
    private final FeatureContext context;
    private final AtomicLong dropped;
    private final NameVotes votes;
    private @Nullable ClusterKeys keys;
    private final Map<Long, PendingQuery> pending = new HashMap<>();
    private final AtomicLong lastNumber = new AtomicLong();

    /** The counter takes the events that slow listeners miss. */
    public SerfLayer(FeatureContext context, AtomicLong dropped) {
        this.context = context;
        this.dropped = dropped;
        this.votes = new NameVotes(context, context.loop());
    }

    /** Returns the operations on the keys of all members; any thread. */
    public Keys keys() {
        return clusterKeys();
    }

    /** Most members never change a key, so their start need not load this. */
    private synchronized ClusterKeys clusterKeys() {
        if (keys == null) {
            keys = new ClusterKeys(context, this, dropped);
        }
        return keys;
    }

    /** Asks the members, for an application; any thread. */
    @SuppressWarnings("ReferenceEquality")
    public CompletableFuture<QueryResult> ask(QueryRequest request, QueryListener listener) {
        boolean reachability =
                request.name().equals(Replies.PING) && request.payload().length() == 0;
        if (request.name().startsWith(Replies.INTERNAL) && !reachability) {
            return CompletableFuture.failedFuture(new HearsayArgumentException(
                    Verdict.REFUSED, "Queries cannot contain the '" + Replies.INTERNAL + "' prefix"));
        }
        List<Bytes> filters;
        try {
            filters = QueryFilters.encode(request.nodes(), request.tags());
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(Refusals.of(e));
        }
        Question question = new Question(
                request.name(),
                request.payload(),
                filters,
                request.ack(),
                request.timeout().toNanos(),
                request.relayFactor());
        CompletableFuture<QueryResult> result = context.promises().make();
        // With a listener, the future completes only after the listener has heard every answer.
        Consumer<QueryResult> onEnd =
                listener == QueryListener.SILENT ? all -> context.promises().complete(result, all) : result::complete;
        ask(question, listener, result, onEnd);
        return result;
    }

    /**
     * Asks the members; any thread.
     *
     * @param result the caller's future. It fails if the node refuses the question, and its failure ends the query
     * @param onEnd gets the outcome: on the loop if the listener is {@link QueryListener#SILENT}, otherwise after the
     *     listener
     */
    void ask(Question question, QueryListener listener, CompletableFuture<?> result, Consumer<QueryResult> onEnd) {
        long number = lastNumber.incrementAndGet();
        PendingQuery query = new PendingQuery(
                context.loop(), listener, onEnd, context.callbacks().behindFutures(), dropped);
        boolean posted = context.promises().post(result, question.payload().length(), () -> {
            pending.put(number, query);
            context.promises().attempt(result, (node, now, out) -> node.ask(number, question, now, out));
        });
        if (posted) {
            var _ = result.whenComplete((any, failure) -> {
                if (failure != null) {
                    context.loop().command(() -> abandon(number));
                }
            });
        }
    }

    private void abandon(long number) {
        PendingQuery query = pending.remove(number);
        if (query != null) {
            query.abandon();
            context.loop().turn((node, now, out) -> node.cancelQuery(number));
        }
    }

    /** Handles an event of Serf's layer. Returns the query in it if that is for the application, otherwise null. */
    public @Nullable IncomingQuery on(Event event) {
        switch (event) {
            case Event.QueryAcked ack -> {
                PendingQuery query = pending.get(ack.number());
                if (query != null) {
                    query.acked(ack);
                }
            }
            case Event.QueryAnswered answer -> {
                PendingQuery query = pending.get(answer.number());
                if (query != null) {
                    query.answered(answer);
                }
            }
            case Event.QueryEnded end -> {
                PendingQuery query = pending.remove(end.number());
                if (query != null) {
                    query.ended(end);
                }
            }
            case Event.NameConflict conflict -> votes.onConflict(conflict, this);
            case Event.QueryAsked asked -> {
                ReceivedQuery query = new ReceivedQuery(context, asked);
                if (!asked.name().startsWith(Replies.INTERNAL)) {
                    return query;
                }
                if (!votes.answer(query)) {
                    clusterKeys().offer(query);
                }
            }
            default -> {}
        }
        return null;
    }
}
