package dev.hearsay.node.arrival;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.message.UnsupportedMemberException;
import dev.hearsay.node.arrival.Status.Kind;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.request.Requests;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Asks and answers the two requests that 0.4 and earlier have in place of {@link Status#REQUEST}. */
final class EarlierReleases {
    /** Only a member that is not ready has a handler. */
    private static final RequestType<byte[], byte[]> WAITING =
            RequestType.of("hearsay.joining").withTimeout(Status.TIMEOUT);

    /** The reply is a {@link Status} that is ready or joining. */
    private static final RequestType<byte[], byte[]> JOINING =
            RequestType.of("hearsay.partitions.joining").withTimeout(Status.TIMEOUT);

    private EarlierReleases() {}

    static void answer(Requests requests, Supplier<Status> own) {
        requests.register(JOINING, request -> {
            Status status = own.get();
            boolean joining =
                    status.kind() == Kind.JOINING || status.kind() == Kind.REFUSED || status.kind() == Kind.STALLED;
            return completedFuture(new Status(joining ? Kind.JOINING : Kind.READY, status.live()).encode());
        });
    }

    /** Tells their agents that this member is not ready, until the result is closed. */
    static Subscription announceWaiting(FeatureContext context) {
        return context.onRequest(WAITING, request -> completedFuture(new byte[0]));
    }

    /** Returns the status of a member of any release. One that knows none of the requests, such as Serf, is ready. */
    static CompletableFuture<Status> ask(Function<RequestType<byte[], byte[]>, CompletableFuture<byte[]>> member) {
        return ifUnhandled(member.apply(Status.REQUEST).thenApply(Status::decode), () -> {
            var joins = ifUnhandled(
                    member.apply(JOINING).thenApply(Status::decode), () -> completedFuture(new Status(Kind.READY, 0)));
            var waits = ifUnhandled(member.apply(WAITING).thenApply(empty -> true), () -> completedFuture(false));
            return joins.thenCombine(
                    waits,
                    (status, waiting) ->
                            waiting && status.kind() == Kind.READY ? new Status(Kind.WAITING, status.live()) : status);
        });
    }

    private static <T> CompletableFuture<T> ifUnhandled(
            CompletableFuture<T> answer, Supplier<CompletableFuture<T>> otherwise) {
        return answer.exceptionallyCompose(failure -> {
            Throwable cause = Promises.cause(failure);
            return cause instanceof NoHandlerException || cause instanceof UnsupportedMemberException
                    ? otherwise.get()
                    : answer;
        });
    }
}
