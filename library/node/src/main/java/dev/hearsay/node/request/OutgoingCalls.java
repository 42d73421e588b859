package dev.hearsay.node.request;

import dev.hearsay.api.Codec;
import dev.hearsay.api.internal.Encoding;
import dev.hearsay.api.message.HandlerFailedException;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.RefusedException;
import dev.hearsay.api.message.RequestException;
import dev.hearsay.api.message.RequestTimeoutException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.Link;
import dev.hearsay.node.link.LinkCount;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.runtime.CallLimiter;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The requests and messages that this node has sent, until they are answered. On the loop, except {@link #start}. */
final class OutgoingCalls {
    private final Links links;
    private final NodeLoop loop;
    private final Promises promises;
    private final Links.Receiver receiver;
    private final InFlight inFlight;
    private final Reunions reunions;

    /** The calls since the timer last ran. Nearly all end before it runs again, and so are never sorted by deadline. */
    private final Map<Long, Call<?>> recent = new LinkedHashMap<>();

    private final Map<Long, Call<?>> older = new LinkedHashMap<>();

    /** The older calls. One timer serves them and the recent ones. */
    private final TreeSet<Call<?>> deadlines =
            new TreeSet<>((a, b) -> Long.signum(a.deadline == b.deadline ? a.id - b.id : a.deadline - b.deadline));

    private final AtomicLong lastId = new AtomicLong();
    private @Nullable Runnable cancelTimer;
    private long timerDue;

    OutgoingCalls(FeatureContext context, Links.Receiver receiver, Reunions reunions) {
        this.reunions = reunions;
        this.links = context.links();
        this.loop = links.loop;
        this.promises = context.promises();
        this.receiver = receiver;
        this.inFlight = new InFlight(context.setup().messages(), loop.budget());
    }

    /** Sends a request, or a message if there is no codec for a reply. Any thread. */
    <R> CompletableFuture<R> start(
            String member, RequestType<?, ?> type, Map<String, String> headers, byte[] body, @Nullable Codec<R> reply) {
        Call<R> call = new Call<>(member, type, headers, body, reply);
        String bound = inFlight.acquire(member, body.length);
        if (bound == null) {
            call.counted.set(true);
            bound = post(call) ? null : promises.limiter().refusal();
        }
        if (bound != null) {
            call.release();
            call.refuse(bound);
        }
        return call.result;
    }

    /** Hearsay's own requests keep the member running, and {@link InFlight} alone bounds them. */
    private boolean post(Call<?> call) {
        if (Interception.isInternal(call.name)) {
            loop.execute(call);
            return true;
        }
        return promises.post(CallLimiter.Kind.REQUEST, call.frame.body().length, call);
    }

    private void tellMissed(String member, @Nullable Codec<byte[]> reply) {
        Call<byte[]> notice =
                new Call<>(member, RequestType.of(Reunions.MISSED), Collections.emptyMap(), Frame.EMPTY, reply);
        reunions.onTelling(member, notice.result);
        notice.run();
    }

    void onAnswer(Link link, CallHead head, byte[] body) {
        Call<?> call = recent.get(head.id());
        if (call == null) {
            call = older.get(head.id());
        }
        if (call == null || call.link != link) {
            return;
        }
        call.end();
        String member = call.member;
        switch (head.type()) {
            case REPLY -> call.succeed(body);
            case NO_HANDLER ->
                call.fail(new NoHandlerException(
                        member, "member '" + member + "' has no handler for '" + call.name + "'"));
            case HANDLER_FAILED -> call.onHandlerFailed(head.text(), RefusalCodec.decode(body));
            case OVERLOADED ->
                call.fail(
                        Arrays.equals(body, Requests.LEAVING)
                                ? Links.unreachable(member, head.text(), false)
                                : new OverloadedException(member, call + " was refused there: " + head.text()));
            default ->
                call.fail(
                        new RequestException(member, call + " was handled, but its reply was dropped: " + head.text()));
        }
    }

    void onDown(Link link, String reason) {
        if (link.isReplaced()) {
            // These go first, because the callback of a failed call may send a later message.
            calls().filter(each -> each.link == link && !each.frame.begun())
                    .toList()
                    .forEach(Call::enqueue);
        }
        for (Call<?> call : calls().filter(each -> each.link == link).toList()) {
            call.end();
            call.fail(Links.unreachable(call.member, reason, call.frame.begun()));
        }
    }

    void stop() {
        if (cancelTimer != null) {
            cancelTimer.run();
        }
        calls().toList().forEach(Call::end);
    }

    private Stream<Call<?>> calls() {
        return Stream.concat(older.values().stream(), recent.values().stream());
    }

    private void wakeAt(long deadline) {
        if (cancelTimer != null) {
            if (deadline - timerDue >= 0) {
                return;
            }
            cancelTimer.run();
        }
        timerDue = deadline;
        cancelTimer = loop.schedule(this::expire, deadline - loop.nanoTime());
    }

    private void expire() {
        cancelTimer = null;
        older.putAll(recent);
        deadlines.addAll(recent.values());
        recent.clear();
        long now = loop.nanoTime();
        while (!deadlines.isEmpty() && deadlines.first().deadline - now <= 0) {
            Call<?> call = deadlines.first();
            call.abandon();
            call.fail(new RequestTimeoutException(
                    call.member, call + " got no answer within " + call.timeout.toMillis() + " ms"));
        }
        if (!deadlines.isEmpty()) {
            wakeAt(deadlines.first().deadline);
        }
    }

    private final class Call<R> implements Runnable {
        final long id = lastId.incrementAndGet();
        final String member;
        final String name;
        final Duration timeout;
        final long deadline;
        final Frame frame;
        final AtomicBoolean counted = new AtomicBoolean();
        final @Nullable Codec<R> codec;
        final CompletableFuture<R> result;

        /** Set while an answer is due. */
        @Nullable Link link;

        Call(
                String member,
                RequestType<?, ?> type,
                Map<String, String> headers,
                byte[] body,
                @Nullable Codec<R> codec) {
            this.member = member;
            this.name = type.name();
            this.timeout = type.timeout() == null ? links.config.timeout() : type.timeout();
            this.deadline = loop.nanoTime() + timeout.toNanos();
            this.frame = new CallHead(codec == null ? CallHead.Type.MESSAGE : CallHead.Type.REQUEST, id, name, headers)
                    .frame(body);
            this.codec = codec;
            Consumer<Throwable> onFailure = failure -> {
                // A call that is not counted was refused or has ended, and a task would only keep its payload.
                if (release()) {
                    loop.execute(this::abandon);
                }
            };
            this.result = Interception.isInternal(name) ? promises.make(onFailure) : promises.makeForRequest(onFailure);
        }

        @Override
        public void run() {
            // Here, because the caller's thread would take the counters out of the loop's cache with each call.
            links.counters.add(LinkCount.REQUESTS_OUT, 1);
            if (Requests.isApplications(name) && reunions.takeUntold(member)) {
                // Requests and messages have separate queues, and can overtake each other.
                tellMissed(member, RequestType.RAW);
                tellMissed(member, null);
            }
            enqueue();
        }

        void enqueue() {
            detach();
            if (result.isDone() || loop.stopped()) {
                end();
                return;
            }
            try {
                links.listen(receiver);
                Link open = links.to(member);
                open.checkIfQuiet();
                if (!open.send(frame)) {
                    throw new OverloadedException(member, this + " was not sent: " + Requests.QUEUE_FULL);
                }
                link = open;
                open.hold();
                recent.put(id, this);
                wakeAt(deadline);
            } catch (RequestException e) {
                end();
                fail(e);
            }
        }

        void abandon() {
            if (link != null) {
                if (!link.withdraw(frame)) {
                    // In the request's kind, so that it cannot overtake the request.
                    link.send(
                            new Frame(frame.kind(), new CallHead(CallHead.Type.CANCEL, id, "").encode(), Frame.EMPTY));
                }
                end();
            }
        }

        /** Returns whether the call was counted. Any thread: a caller that cancels may send again at once. */
        boolean release() {
            boolean wasCounted = counted.getAndSet(false);
            if (wasCounted) {
                inFlight.release(member, frame.body().length);
            }
            return wasCounted;
        }

        /** On the caller's thread. */
        void refuse(String bound) {
            links.counters.add(LinkCount.REQUESTS_OUT, 1);
            links.counters.add(LinkCount.REQUESTS_OUT_FAILED, 1);
            result.completeExceptionally(new OverloadedException(member, this + " was not sent: " + bound));
        }

        void end() {
            release();
            detach();
        }

        void detach() {
            if (link != null) {
                link.release();
                link = null;
                if (recent.remove(id) == null) {
                    older.remove(id);
                    deadlines.remove(this);
                }
            }
        }

        @SuppressWarnings("ReferenceEquality")
        void succeed(byte[] body) {
            Codec<R> decoder = codec;
            if (decoder == null) {
                promises.complete(result, null);
            } else if (decoder == RequestType.RAW) {
                promises.complete(result, decoder.decode(body));
            } else {
                // An application's codec must not run on the loop.
                promises.run(() -> {
                    try {
                        result.complete(Encoding.decodeReply(decoder, body));
                    } catch (RuntimeException | Error e) {
                        fail(e);
                    }
                });
            }
        }

        void onHandlerFailed(String reason, @Nullable Refusal refusal) {
            if (refusal == null) {
                fail(new HandlerFailedException(member, this + " failed there: " + reason));
            } else {
                links.counters.add(LinkCount.REQUESTS_OUT_REFUSED, 1);
                promises.fail(result, new RefusedException(member, refusal));
            }
        }

        void fail(Throwable failure) {
            links.counters.add(LinkCount.REQUESTS_OUT_FAILED, 1);
            promises.fail(result, failure);
        }

        @Override
        public String toString() {
            return (codec == null ? "message '" : "request '") + name + "' to '" + member + "'";
        }
    }
}
