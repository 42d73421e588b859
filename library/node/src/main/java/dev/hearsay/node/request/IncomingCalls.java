package dev.hearsay.node.request;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestHandler;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.node.callback.BatchingExecutor;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.callback.RunningWork;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.Link;
import dev.hearsay.node.link.LinkCount;
import dev.hearsay.node.link.Links;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the application's handlers on its executor and those of features on the loop, and sends their replies. On the
 * loop, except {@link #register}.
 */
final class IncomingCalls {
    private final Links links;
    private final Callbacks callbacks;
    private final InFlight inFlight;
    private final NodeLifecycle lifecycle;
    private final HandlerFailures failures;
    private final Reunions reunions;
    private final Map<String, Handler<?, ?>> handlers = new ConcurrentHashMap<>();
    private final Map<Key, Call<?, ?>> unanswered = new LinkedHashMap<>();

    private final Map<Sequence, SerialQueue> sequences = new HashMap<>();

    /** The calls that wait until the application is built, in their order of arrival. They count as in flight. */
    private final List<Call<?, ?>> held = new ArrayList<>();

    /** Likewise, the calls that wait until this member has caught up with their caller; see {@link Reunions}. */
    private final List<Call<?, ?>> behind = new ArrayList<>();

    private record Key(Link link, long id) {
        // Written out, because linking a record's own methods costs a new JVM dozens of generated classes.
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key that && link.equals(that.link) && id == that.id;
        }

        @Override
        public int hashCode() {
            return 31 * link.member().hashCode() + Long.hashCode(id);
        }
    }

    private record Sequence(String from, String name) {}

    private record Handler<Q, R>(
            RequestType<Q, R> type, RequestHandler<Q, CompletionStage<R>> code, boolean untilLeave) {}

    IncomingCalls(FeatureContext context, HandlerFailures failures, Reunions reunions) {
        this.reunions = reunions;
        this.links = context.links();
        this.lifecycle = context.lifecycle();
        this.failures = failures;
        this.callbacks = context.callbacks();
        this.inFlight = new InFlight(context.setup().messages(), context.loop().budget());
    }

    <Q, R> Cluster.Subscription register(
            RequestType<Q, R> type, RequestHandler<Q, CompletionStage<R>> code, boolean untilLeave) {
        if (handlers.putIfAbsent(type.name(), new Handler<>(type, code, untilLeave)) != null) {
            throw new IllegalStateException(
                    "'" + type.name() + "' already has a handler: close its subscription first");
        }
        AtomicBoolean closed = new AtomicBoolean();
        return () -> {
            if (!closed.getAndSet(true)) {
                handlers.remove(type.name());
            }
        };
    }

    boolean hasApplicationHandler() {
        return !handlers.keySet().stream().allMatch(Interception::isInternal);
    }

    void onCall(Link link, CallHead head, byte[] body) {
        links.counters.add(LinkCount.REQUESTS_IN, 1);
        Key key = new Key(link, head.id());
        if (head.text().equals(Reunions.MISSED)) {
            // A handler would run only after the calls that follow it, and take a place in the caller's window.
            reunions.onMissed(link.member());
            resumeComparisons();
            answer(key, CallHead.Type.REPLY, "", Frame.EMPTY);
            return;
        }
        Handler<?, ?> handler = handlers.get(head.text());
        if (handler == null) {
            refuse(key, CallHead.Type.NO_HANDLER, "");
            return;
        }
        if (handler.untilLeave() && callbacks.work().isClosed()) {
            refuseAsLeaving(key);
            return;
        }
        String bound = inFlight.acquire(link.member(), body.length);
        if (bound != null) {
            refuse(key, CallHead.Type.OVERLOADED, bound);
            return;
        }
        Sequence sequence = head.type() == CallHead.Type.MESSAGE ? new Sequence(link.member(), head.text()) : null;
        Call<?, ?> call = new Call<>(key, handler, head.headers(), body, sequence);
        if (unanswered.put(key, call) == null) {
            link.owe(1);
        }
        if (Requests.isApplications(head.text()) && reunions.holds(link.member())) {
            behind.add(call);
        } else {
            admit(call);
        }
    }

    private void admit(Call<?, ?> call) {
        if (!lifecycle.serving().takesCalls()
                && !Interception.isInternal(call.handler.type().name())) {
            hold(call);
        } else {
            dispatch(call);
        }
    }

    void onCaughtUp(String caller) {
        take(behind, call -> call.from().equals(caller)).forEach(this::admit);
    }

    /** A call can arrive before the news that its caller is back. */
    void resumeComparisons() {
        for (Call<?, ?> call : behind) {
            reunions.holds(call.from());
        }
    }

    private void dropCancelled() {
        if (!behind.isEmpty()) {
            take(behind, call -> call.cancelled).forEach(call -> call.finish(call::takeTurnToAnswer));
        }
    }

    private void hold(Call<?, ?> call) {
        held.add(call);
        if (lifecycle.phase().departing()) {
            refuseHeld();
        }
    }

    void onServingChanged() {
        if (lifecycle.serving().takesCalls()) {
            take(held, any -> true).forEach(this::dispatch);
        }
    }

    /** The stop must not wait for a start or a comparison, and callers may repeat these calls. */
    void refuseHeld() {
        held.addAll(take(behind, any -> true));
        for (Call<?, ?> call : take(held, any -> true)) {
            call.finish(() -> {
                if (call.takeTurnToAnswer()) {
                    refuseAsLeaving(call.key);
                }
            });
        }
    }

    private List<Call<?, ?>> take(List<Call<?, ?>> waiting, Predicate<Call<?, ?>> due) {
        List<Call<?, ?>> calls = waiting.stream().filter(due).toList();
        waiting.removeIf(due);
        return calls;
    }

    private void dispatch(Call<?, ?> call) {
        // The node's own requests, such as those of a handoff, must not wait for the application's threads.
        Executor executor = call.handler.untilLeave() ? callbacks.handlers() : links.loop::execute;
        Sequence sequence = call.sequence;
        if (sequence != null) {
            sequences
                    .computeIfAbsent(sequence, first -> newQueue(first, executor))
                    .add(call);
            return;
        }
        try {
            if (executor instanceof BatchingExecutor batching) {
                batching.executeForReply(call::run);
            } else {
                executor.execute(call::run);
            }
        } catch (RejectedExecutionException e) {
            call.onRejected();
        }
    }

    private SerialQueue newQueue(Sequence sequence, Executor executor) {
        return new SerialQueue(links.loop, executor, () -> sequences.remove(sequence));
    }

    void onDropped(Link link, long id, String bound) {
        links.counters.add(LinkCount.REQUESTS_IN, 1);
        refuse(new Key(link, id), CallHead.Type.OVERLOADED, bound);
    }

    void onCancel(Link link, long id) {
        Call<?, ?> call = unanswered.get(new Key(link, id));
        if (call != null && call.takeTurnToAnswer()) {
            call.cancelled = true;
            dropCancelled();
        }
    }

    void onDown(Link link) {
        unanswered.forEach((key, call) -> {
            if (key.link() == link) {
                call.cancelled = true;
            }
        });
        dropCancelled();
    }

    void stop() {
        unanswered.values().forEach(call -> call.cancelled = true);
    }

    /** Refuses the calls that a leave has given up before their handlers started, so that callers may repeat them. */
    void refuseUnstarted() {
        for (Call<?, ?> call : List.copyOf(unanswered.values())) {
            if (call.handler.untilLeave() && call.decided.compareAndSet(false, true) && call.takeTurnToAnswer()) {
                refuseAsLeaving(call.key);
            }
        }
    }

    private void refuseAsLeaving(Key key) {
        refuse(key, CallHead.Type.OVERLOADED, "it is leaving", Requests.LEAVING);
    }

    private void refuse(Key key, CallHead.Type type, String reason) {
        refuse(key, type, reason, Frame.EMPTY);
    }

    private void refuse(Key key, CallHead.Type type, String reason, byte[] body) {
        links.counters.add(LinkCount.REQUESTS_IN_FAILED, 1);
        answer(key, type, reason, body);
    }

    private void answer(Key key, CallHead.Type type, String reason, byte[] body) {
        if (!key.link().send(new CallHead(type, key.id(), reason).frame(body))) {
            key.link().fail("it does not read its replies");
        }
    }

    private final class Call<Q, R> implements Request<Q>, SerialQueue.Task {
        private final Key key;
        private final Handler<Q, R> handler;
        private final Map<String, String> headers;
        private final byte[] body;

        /** Null for a request. */
        private final @Nullable Sequence sequence;

        /** Set when a message starts. */
        private @Nullable CompletableFuture<Void> finished;

        /** Open until the handler has ended and its reply is written. Null if a leave does not wait for it. */
        private final RunningWork.@Nullable Task work;

        /** Set by whoever comes first: the thread that starts the handler, or a leave that refuses the call. */
        private final AtomicBoolean decided = new AtomicBoolean();

        private boolean replyQueued;
        private @Nullable Q payload;
        private boolean released;
        private volatile boolean cancelled;

        Call(Key key, Handler<Q, R> handler, Map<String, String> headers, byte[] body, @Nullable Sequence sequence) {
            this.key = key;
            this.handler = handler;
            this.headers = headers;
            this.body = body;
            this.sequence = sequence;
            this.work = handler.untilLeave() ? callbacks.work().open(RunningWork.Kind.HANDLER) : null;
        }

        @Override
        public String from() {
            return key.link().member();
        }

        @Override
        public Q payload() {
            return requireNonNull(payload, "the codec returned null");
        }

        @Override
        public Map<String, String> headers() {
            return headers;
        }

        @Override
        public boolean isCancelled() {
            return cancelled;
        }

        @Override
        public CompletableFuture<?> start() {
            CompletableFuture<Void> end = new CompletableFuture<>();
            finished = end;
            run();
            return end;
        }

        @Override
        public void onRejected() {
            finish(() -> fail(CallHead.Type.OVERLOADED, "the executor rejected it"));
        }

        private void run() {
            if (!decided.compareAndSet(false, true)) {
                finish(() -> {});
                return;
            }
            if (sequence != null) {
                // The sender stops counting a message here, and must not be refused for using its whole window.
                release();
                links.loop.execute(() -> reply(Frame.EMPTY));
            }
            if (work == null) {
                handle();
            } else {
                work.enter();
                try {
                    handle();
                } finally {
                    work.exit();
                }
            }
        }

        private void handle() {
            try {
                CompletionStage<R> stage = null;
                if (!cancelled) {
                    payload = handler.type().request().decode(body);
                    stage = handler.code().handle(this);
                }
                if (stage == null) {
                    onResult(null, null);
                } else {
                    var _ = stage.whenComplete(this::onResult);
                }
            } catch (Exception | Error e) {
                onFailure(e);
            }
        }

        private void onResult(@Nullable R value, @Nullable Throwable failure) {
            if (failure != null) {
                onFailure(failure);
                return;
            }
            try {
                byte[] bytes = value == null || sequence != null
                        ? Frame.EMPTY
                        : Requests.encode("reply", handler.type().reply(), value);
                finish(() -> reply(bytes));
            } catch (RuntimeException | Error e) {
                onFailure(e);
            }
        }

        private void onFailure(Throwable failure) {
            Throwable cause = Promises.cause(failure);
            if (cause instanceof Refusal refusal) {
                links.counters.add(LinkCount.REQUESTS_IN_REFUSED, 1);
                String text = "refused with " + refusal.code() + ": " + refusal.reason();
                finish(() -> answerIfDue(text, RefusalCodec.encode(refusal)));
                return;
            }
            String reason = cause.toString();
            if (sequence == null && !Interception.isInternal(handler.type().name())) {
                failures.report("request '" + handler.type().name() + "'", from(), cause);
                finish(() -> answerIfDue(reason, Frame.EMPTY));
                return;
            }
            finish(() -> fail(CallHead.Type.HANDLER_FAILED, reason));
            if (sequence != null) {
                // The sender of a message does not hear of it.
                links.counters.add(LinkCount.REQUESTS_IN_FAILED, 1);
                callbacks.failures().failed("message '" + sequence.name() + "' from '" + from() + "'", cause);
            }
        }

        /** Any thread. */
        private void finish(Runnable answer) {
            release();
            links.loop.execute(() -> {
                answer.run();
                if (work != null && !replyQueued) {
                    work.close();
                }
            });
            if (finished != null) {
                finished.complete(null);
            }
        }

        private void release() {
            if (!released) {
                released = true;
                inFlight.release(from(), body.length);
            }
        }

        private void reply(byte[] bytes) {
            if (!takeTurnToAnswer()) {
                return;
            }
            Frame frame = new CallHead(CallHead.Type.REPLY, key.id(), "").frame(bytes);
            if (work != null && sequence == null) {
                frame.whenDequeued(work::close);
            }
            if (key.link().send(frame)) {
                replyQueued = sequence == null;
            } else {
                refuse(key, CallHead.Type.REPLY_DROPPED, Requests.QUEUE_FULL);
            }
        }

        private void fail(CallHead.Type type, String reason) {
            if (takeTurnToAnswer()) {
                refuse(key, type, reason);
            }
        }

        /** Tells the caller what the handler has thrown, which has been counted already. */
        private void answerIfDue(String text, byte[] refusal) {
            if (takeTurnToAnswer()) {
                answer(key, CallHead.Type.HANDLER_FAILED, text, refusal);
            }
        }

        private boolean takeTurnToAnswer() {
            if (!unanswered.remove(key, this)) {
                return false;
            }
            key.link().owe(-1);
            return !cancelled;
        }
    }
}
