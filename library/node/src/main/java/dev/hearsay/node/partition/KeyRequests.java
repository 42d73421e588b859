package dev.hearsay.node.partition;

import static dev.hearsay.wire.binary.Width.U16;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.internal.Encoding;
import dev.hearsay.api.internal.Require;
import dev.hearsay.api.message.HandlerFailedException;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.RequestException;
import dev.hearsay.api.message.RequestTimeoutException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.request.Interception;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.runtime.CallLimiter;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the holders of keys. A request goes to the owner, and from there to the member that the owner names.
 * It is repeated only when it is certain that no handler has run. Runs on the loop, except {@link #start}.
 */
final class KeyRequests {
    /** A small state moves within a few round trips. */
    private static final long FIRST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long LAST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int MAX_PAYLOAD_BYTES = 16_000_000;
    private static final KeyCall.Outcome[] OUTCOMES = KeyCall.Outcome.values();

    private final FeatureContext context;
    private final String handoff;
    private final Subject subject;
    private final MessageConfig limits;
    private final Supplier<PartitionMap> map;

    /** The requests that have met a moving partition. They do not count against any member's limits between attempts. */
    private int waiting;

    private long waitingBytes;

    KeyRequests(FeatureContext context, String handoff, Supplier<PartitionMap> map) {
        this.context = context;
        this.handoff = handoff;
        this.subject = new Subject(handoff);
        this.limits = Routes.limits(context);
        this.map = map;
    }

    /** See {@link Partitions#request}. Any thread. */
    <Q, R> CompletableFuture<R> start(String key, RequestType<Q, R> type, Q payload) {
        byte[] bytes = Encoding.ofMessage(type.request(), payload);
        Require.size("key", key.getBytes(UTF_8).length, U16.max());
        Require.size("payload", bytes.length, MAX_PAYLOAD_BYTES);
        byte[] body = new KeyCall(key, type.name(), bytes).encode();
        return context.feature(Interception.class).send(type.name(), headers -> {
            Search<R> search = new Search<>(map.get().partition(key), type, headers, body);
            admit(search);
            return search.result;
        });
    }

    private void admit(Search<?> search) {
        OpenRequests open = context.feature(NodePartitions.class).openRequests;
        List<String> owners = map.get().ownersOf(search.partition);
        String owner = owners.isEmpty() ? "" : owners.get(0);
        if (!open.add(owner)) {
            search.refuse(owner, "the waiting requests to its owner have reached the limit of maxRequestsInFlight");
            return;
        }
        var _ = Promises.outcome(search.result).whenComplete((reply, failure) -> open.remove(owner));
        if (!context.promises().post(CallLimiter.Kind.REQUEST, search.body.length, search::askOwner)) {
            search.refuse(context.name(), context.promises().limiter().refusal());
        }
    }

    private final class Search<R> {
        final int partition;
        final RequestType<?, R> type;
        final Map<String, String> headers;
        final byte[] body;
        final Duration timeout;
        final long deadline;
        final CompletableFuture<R> result;

        @Nullable CompletableFuture<byte[]> attempt;

        long retryNanos = FIRST_RETRY_NANOS;
        boolean counted;
        volatile boolean ended;

        Search(int partition, RequestType<?, R> type, Map<String, String> headers, byte[] body) {
            this.partition = partition;
            this.type = type;
            this.headers = headers;
            this.body = body;
            this.timeout = Objects.requireNonNullElse(type.timeout(), limits.timeout());
            this.deadline = context.loop().nanoTime() + timeout.toNanos();
            this.result = context.promises().makeForRequest(failure -> {
                // A needless task would keep the payload.
                if (!ended) {
                    context.loop().execute(this::end);
                }
            });
        }

        /** On the caller's thread. */
        void refuse(String member, String reason) {
            ended = true;
            result.completeExceptionally(new OverloadedException(member, this + " was not sent: " + reason));
        }

        void askOwner() {
            List<String> owners = map.get().ownersOf(partition);
            if (owners.isEmpty()) {
                retry("", "no member takes part");
            } else {
                ask(owners.get(0), true);
            }
        }

        void ask(String member, boolean owner) {
            if (result.isDone()) {
                return;
            }
            Duration left =
                    Duration.ofNanos(Math.max(1, deadline - context.loop().nanoTime()));
            CompletableFuture<byte[]> sent = context.feature(Requests.class)
                    .request(member, RequestType.of(KeyCall.REQUEST + handoff).withTimeout(left), headers, body);
            attempt = sent;
            // A refusal is handled at once, or the payload would go through the loop's queue again, uncounted.
            var _ = (sent.isDone() ? sent : context.onLoop(sent)).whenComplete((reply, failure) -> {
                if (failure == null) {
                    onReply(member, owner, reply);
                } else {
                    onFailure(member, failure);
                }
            });
        }

        void onReply(String member, boolean owner, byte[] reply) {
            if (reply.length == 0 || Byte.toUnsignedInt(reply[0]) >= OUTCOMES.length) {
                fail(new RequestException(member, this + " got a reply from '" + member + "' that it cannot read"));
                return;
            }
            byte[] rest = Arrays.copyOfRange(reply, 1, reply.length);
            switch (OUTCOMES[reply[0]]) {
                case REPLY -> succeed(rest);
                case ELSEWHERE -> {
                    if (owner && rest.length > 0) {
                        ask(new String(rest, UTF_8), false);
                    } else {
                        retry(member, "the key is moving to another member");
                    }
                }
                case NO_HANDLER ->
                    onFailedThere(new NoHandlerException(
                            member,
                            "member '" + member + "' has no handler for '" + type.name() + "': give one to "
                                    + (subject.isEntities() ? "Entities" : "Partitions") + ".Builder.onRequest"));
                case FAILED ->
                    onFailedThere(new HandlerFailedException(
                            member, this + " failed at '" + member + "': " + new String(rest, UTF_8)));
            }
        }

        void onFailedThere(RequestException failure) {
            context.feature(Requests.class).onCarriedRequestFailed();
            fail(failure);
        }

        void onFailure(String member, Throwable failure) {
            if (Routes.absent(failure)) {
                String lacking =
                        subject.isEntities() ? subject.toString() : "handoff '" + handoff + "' that takes requests";
                retry(member, "'" + member + "' runs no " + lacking);
            } else if (failure instanceof MemberUnreachableException unreachable && !unreachable.sent()) {
                retry(member, String.valueOf(failure.getMessage()));
            } else if (failure instanceof RequestTimeoutException) {
                timeOut(member, "'" + member + "' did not answer", true);
            } else {
                fail(failure);
            }
        }

        void retry(String member, String reason) {
            if (result.isDone() || context.loop().stopped()) {
                return;
            }
            long left = deadline - context.loop().nanoTime();
            if (!counted) {
                counted = true;
                waiting++;
                waitingBytes += body.length;
                if (waiting > limits.maxRequestsInFlight() || waitingBytes > limits.maxBytesInFlight()) {
                    fail(new OverloadedException(
                            member,
                            this + " was not handled: " + reason
                                    + ", and the waiting requests exceed maxRequestsInFlight or maxBytesInFlight"));
                    return;
                }
            }
            if (left > retryNanos) {
                context.loop().schedule(this::askOwner, retryNanos);
                retryNanos = Math.min(2 * retryNanos, LAST_RETRY_NANOS);
            } else {
                context.loop().schedule(() -> timeOut(member, reason, false), Math.max(0, left));
            }
        }

        void timeOut(String member, String reason, boolean mayHaveRun) {
            fail(new RequestTimeoutException(
                    member, this + " got no answer within " + timeout.toMillis() + " ms: " + reason, mayHaveRun));
        }

        void succeed(byte[] bytes) {
            end();
            // An application's codec must not run on the loop.
            context.promises().run(() -> {
                try {
                    result.complete(Encoding.decodeReply(type.reply(), bytes));
                } catch (RuntimeException | Error e) {
                    result.completeExceptionally(e);
                }
            });
        }

        void fail(Throwable failure) {
            end();
            context.promises().fail(result, failure);
        }

        void end() {
            ended = true;
            if (counted) {
                counted = false;
                waiting--;
                waitingBytes -= body.length;
            }
            if (attempt != null) {
                attempt.cancel(false);
            }
        }

        @Override
        public String toString() {
            return "request '" + type.name() + "' to " + (subject.isEntities() ? subject : "partition " + partition);
        }
    }
}
