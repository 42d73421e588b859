package dev.hearsay.node.request;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.internal.Encoding;
import dev.hearsay.api.internal.ProtocolHandler;
import dev.hearsay.api.internal.Require;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestHandler;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Event;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.feature.Serving;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.feature.Step;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.Link;
import dev.hearsay.node.link.LinkCount;
import dev.hearsay.node.link.Links;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A node's requests and one-way messages: encodes the application's calls, and routes frames to the two directions. */
public final class Requests implements HandsOver, Links.Receiver {
    /** Begins the name of a request that carries the application's request to a key. */
    public static final String TO_KEY = "hearsay.partitions.request/";

    static final String QUEUE_FULL = "the connection's queue has reached maxBytesInFlight or maxBufferedBytes";

    /** The body of the refusal of a member that leaves. Its type is "overloaded". */
    static final byte[] LEAVING = {1};

    private final Links links;
    private final Promises promises;
    private final Interception interception;
    private final OutgoingCalls outgoing;
    private final IncomingCalls incoming;
    private final HandlerFailures failures;
    private final Reunions reunions;
    private final Serving serving;
    private final String self;

    /**
     * Starts nothing. Any thread.
     *
     * @param catchUp compares shared state with a member. Unlike the application's call, overload does not refuse it
     */
    public Requests(FeatureContext context, Function<String, CompletableFuture<Void>> catchUp) {
        this.links = context.links();
        this.promises = context.promises();
        this.interception = context.feature(Interception.class);
        this.reunions = new Reunions(context, catchUp, this::onCaughtUp);
        this.outgoing = new OutgoingCalls(context, this, reunions);
        this.failures = new HandlerFailures(links);
        this.incoming = new IncomingCalls(context, failures, reunions);
        this.self = context.name();
        this.serving = context.lifecycle().serving();
        serving.observe(incoming::onServingChanged);
        register(RequestType.ECHO, request -> CompletableFuture.completedFuture(request.payload()));
        context.loop().command(reunions::begin);
    }

    /** Returns whether a request is the application's, or carries one to a key. */
    static boolean isApplications(String name) {
        return !Interception.isInternal(name) || name.startsWith(TO_KEY);
    }

    private void onCaughtUp(String member) {
        incoming.onCaughtUp(member);
    }

    @Override
    public void onEvents(List<Event> events) {
        reunions.onEvents(events);
        incoming.resumeComparisons();
    }

    /** See {@link Cluster#request}. Any thread. */
    public <Q, R> CompletableFuture<R> request(String member, RequestType<Q, R> type, Q payload) {
        refuseOwnBuilder(member, type);
        return interception.send(type.name(), headers -> request(member, type, headers, payload));
    }

    private void refuseOwnBuilder(String member, RequestType<?, ?> type) {
        if (serving.isStarting() && self.equals(member) && !Interception.isInternal(type.name())) {
            serving.refusalOfBuilder(() -> "request '" + type.name() + "' to this member itself")
                    .ifPresent(refusal -> {
                        throw refusal;
                    });
        }
    }

    /** Sends a request that has passed the {@link Interception}. Any thread. */
    public <Q, R> CompletableFuture<R> request(
            String member, RequestType<Q, R> type, Map<String, String> headers, Q payload) {
        byte[] body = encode("payload", type.request(), payload);
        return outgoing.start(member, type, interception.headersFor(member, headers), body, type.reply());
    }

    /** See {@link Cluster#request(Collection, int, RequestType, Object)}. Any thread. */
    public <Q, R> CompletableFuture<Map<String, R>> request(
            Collection<String> members, int needed, RequestType<Q, R> type, Q payload) {
        Set<String> distinct = new LinkedHashSet<>(members);
        distinct.forEach(member -> requireNonNull(member, "a name in members is null"));
        distinct.forEach(member -> refuseOwnBuilder(member, type));
        Require.positive("needed", needed);
        byte[] body = encode("payload", type.request(), payload);
        return new QuorumCall<R>(promises, type.name(), distinct, needed)
                .start(member -> interception.send(
                        type.name(),
                        headers -> outgoing.start(
                                member, type, interception.headersFor(member, headers), body, type.reply())));
    }

    /** See {@link Cluster#send}. Any thread. */
    public <Q> CompletableFuture<Void> send(String member, RequestType<Q, ?> type, Q payload) {
        byte[] body = encode("payload", type.request(), payload);
        return interception.send(
                type.name(),
                headers -> outgoing.start(member, type, interception.headersFor(member, headers), body, null));
    }

    /** Registers a feature's handler, which runs on the loop and also answers while the node leaves. Any thread. */
    public <Q, R> Cluster.Subscription register(RequestType<Q, R> type, RequestHandler<Q, CompletionStage<R>> handler) {
        return incoming.register(type, intercepted(type, handler), false);
    }

    /** See {@link Cluster#onRequestAsync}. A leave refuses new calls, and waits for the running ones. Any thread. */
    public <Q, R> Cluster.Subscription registerUntilLeave(
            RequestType<Q, R> type, RequestHandler<Q, CompletionStage<R>> handler) {
        return incoming.register(type, intercepted(type, handler), !(handler instanceof ProtocolHandler));
    }

    private <Q, R> RequestHandler<Q, CompletionStage<R>> intercepted(
            RequestType<Q, R> type, RequestHandler<Q, CompletionStage<R>> handler) {
        return request -> interception.handle(type.name(), request, () -> handler.handle(request));
    }

    /** Counts and logs the failure of a request that a feature carries inside one of its own, which succeeds. Any thread. */
    public void onCarriedHandlerFailed(String request, String from, Throwable failure) {
        failures.report(request, from, failure);
    }

    /** Counts such a failure at its caller. Any thread. */
    public void onCarriedRequestFailed() {
        links.counters.add(LinkCount.REQUESTS_OUT_FAILED, 1);
    }

    @Override
    public boolean hasCallers() {
        return incoming.hasApplicationHandler();
    }

    @Override
    public Step begin(Stage stage, TimeLeft time) {
        incoming.refuseHeld();
        if (stage == Stage.FINISH_LISTENERS || stage == Stage.AWAIT_FRAMEWORK) {
            incoming.refuseUnstarted();
        }
        return Step.DONE;
    }

    @Override
    public CompletableFuture<Void> stop() {
        outgoing.stop();
        incoming.stop();
        return HandsOver.super.stop();
    }

    @Override
    public void onFrame(Link link, Frame frame) {
        CallHead head = CallHead.decode(frame.head());
        if (head == null) {
            links.counters.add(LinkCount.LINK_FRAMES_DROPPED, 1);
            return;
        }
        switch (head.type()) {
            case REQUEST, MESSAGE -> incoming.onCall(link, head, frame.body());
            case CANCEL -> incoming.onCancel(link, head.id());
            default -> outgoing.onAnswer(link, head, frame.body());
        }
    }

    @Override
    public void onDropped(Link link, byte[] bytes) {
        CallHead head = CallHead.decode(bytes);
        String bound = "maxBufferedBytes is " + links.config.maxBufferedBytes();
        if (head != null && head.type() == CallHead.Type.REPLY) {
            outgoing.onAnswer(link, new CallHead(CallHead.Type.REPLY_DROPPED, head.id(), bound), Frame.EMPTY);
        } else if (head != null) {
            incoming.onDropped(link, head.id(), bound);
        }
    }

    @Override
    public void onDown(Link link, String reason) {
        outgoing.onDown(link, reason);
        incoming.onDown(link);
    }

    static <V> byte[] encode(String what, Codec<V> codec, V value) {
        byte[] bytes = Encoding.ofMessage(codec, value);
        if (bytes.length > Request.MAX_BYTES) {
            throw new IllegalArgumentException(
                    what + " has " + bytes.length + " bytes: must have at most " + Request.MAX_BYTES + " (16 MiB)");
        }
        return bytes;
    }
}
