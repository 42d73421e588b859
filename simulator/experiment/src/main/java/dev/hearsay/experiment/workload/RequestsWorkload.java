package dev.hearsay.experiment.workload;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestException;
import dev.hearsay.api.message.RequestTimeoutException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Processes send each other requests, some with a slow handler, and one-way messages. The checker demands that
 *
 * <ul>
 *   <li>a handler runs at most once, with the right payload and sender, and never for a call that was refused or not sent;
 *   <li>a reply belongs to its request, and one sender's messages are handled in order;
 *   <li>each future completes within its timeout, unless the caller is stalled;
 *   <li>in a settled cluster, a call to a running member succeeds;
 *   <li>a process that leaves finishes its handlers, and their replies arrive.
 * </ul>
 */
public final class RequestsWorkload implements WorkloadType {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final RequestType<byte[], byte[]> ASK = RequestType.of("ask").withTimeout(TIMEOUT);
    private static final RequestType<byte[], byte[]> TELL =
            RequestType.of("tell").withTimeout(TIMEOUT);
    private static final int SLOWEST_HANDLER_MILLIS = 20_000;

    /** For some of the slow handlers, so that timeouts pass while the link is sound. */
    private static final Duration SHORT_TIMEOUT = Duration.ofSeconds(5);

    /** Allows for the callbacks and retransmissions that a fault has put off. */
    private static final Duration BACKLOG = Duration.ofSeconds(30);

    @Override
    public String key() {
        return "requests";
    }

    @Override
    public Plan read(Keys keys) {
        Duration every = keys.duration("every", Duration.ofMillis(200));
        int maxBytes = keys.count("max-bytes", 1000, Integer.BYTES, Request.MAX_BYTES);
        boolean oneWay = keys.flag("one-way", false);
        return stage -> new Run(stage, every, maxBytes, oneWay);
    }

    /** These break a link without a verdict on either end. */
    @Override
    public Set<Kind> favors() {
        return Set.of(Kind.CUT_LINK, Kind.DROPPED_CONNECTIONS);
    }

    @Override
    public Map<String, String> draw(Dice dice, long bytesPerSecond) {
        boolean oneWay = dice.chance(50);
        return Map.of(
                "every",
                dice.millis(oneWay ? 500 : 100, 2000),
                "max-bytes",
                dice.pick("100", "100", "10000", "200000"),
                "one-way",
                String.valueOf(oneWay));
    }

    private record Pair(Instance from, Instance to) {}

    private static final class Call {
        final int id;
        final Pair pair;
        final int bytes;
        final int handlerMillis;
        final Duration began;

        boolean handled;

        @Nullable Instance handledBy;

        boolean refused;
        boolean complete;

        Call(int id, Pair pair, int bytes, int handlerMillis, Duration began) {
            this.id = id;
            this.pair = pair;
            this.bytes = bytes;
            this.handlerMillis = handlerMillis;
            this.began = began;
        }

        boolean outlastsTimeout() {
            return handlerMillis > 2 * SHORT_TIMEOUT.toMillis() && id % 4 == 0;
        }

        Duration timeout() {
            return outlastsTimeout() ? SHORT_TIMEOUT : TIMEOUT;
        }

        byte[] payload() {
            byte[] payload = new byte[bytes];
            Arrays.fill(payload, (byte) id);
            return ByteBuffer.wrap(payload).putInt(id).array();
        }

        @Override
        public String toString() {
            return "call " + id + " of " + bytes + " bytes from " + pair.from.name() + " to " + pair.to.name() + " at "
                    + began.toMillis() + " ms";
        }
    }

    private static final class Run implements WorkloadRun {
        private final Stage stage;
        private final int maxBytes;
        private final List<Call> calls = new ArrayList<>();

        /** The last process of each machine. */
        private final List<Instance> targets = new ArrayList<>();

        private final Map<Pair, Integer> lastMessage = new HashMap<>();

        Run(Stage stage, Duration every, int maxBytes, boolean oneWay) {
            this.stage = stage;
            this.maxBytes = maxBytes;
            if (oneWay) {
                stage.work(every, this::tellLaterMachines);
            } else {
                stage.work(every, this::callAny);
                stage.atArrival(this::callAny);
                Conditions.aroundFaults(stage, () -> stage.active().forEach(this::callAny));
            }
        }

        @Override
        public void started(Instance instance) {
            targets.removeIf(earlier -> earlier.machine() == instance.machine());
            targets.add(instance);
            instance.cluster().onRequestAsync(ASK, request -> {
                CompletableFuture<byte[]> reply = new CompletableFuture<>();
                var _ = instance.scheduler()
                        .schedule(
                                () -> reply.complete(request.payload()),
                                handle(instance, request, false),
                                TimeUnit.MILLISECONDS);
                return reply;
            });
            instance.cluster().onRequest(TELL, request -> new byte[handle(instance, request, true)]);
        }

        @Override
        public CompletionStage<?> stopping(Instance leaver) {
            Runnable callIt = () -> {
                List<Instance> callers =
                        stage.active().stream().filter(Instance::isStaying).toList();
                if (!callers.isEmpty()) {
                    call(
                            new Pair(stage.dice().pick(callers), leaver),
                            false,
                            stage.dice().between(500, 3000));
                }
            };
            stage.untilEnd(leaver, callIt);
            // The first calls arrive before the leave begins.
            CompletableFuture<Void> arrived = new CompletableFuture<>();
            var _ = leaver.scheduler().schedule(() -> arrived.complete(null), 200, TimeUnit.MILLISECONDS);
            return arrived;
        }

        @Override
        public void verify() {
            for (Call call : calls) {
                if (!call.complete
                        && call.pair.from.isUp()
                        && stage.now().minus(call.began).compareTo(call.timeout()) > 0) {
                    throw stage.violation(call.pair.from, "a future never completes\n" + call);
                }
            }
        }

        @Override
        public void probe() {
            for (Instance from : stage.active()) {
                stage.active().forEach(to -> call(new Pair(from, to), false, 0));
            }
        }

        private void callAny(Instance from) {
            call(new Pair(from, stage.dice().pick(targets)), stage.dice().chance(50));
        }

        /** A receiver that sends nothing of its own does not notice a dead link, and keeps it beside the next one. */
        private void tellLaterMachines(Instance from) {
            targets.stream().filter(to -> to.machine() > from.machine()).forEach(to -> call(new Pair(from, to), true));
        }

        private void call(Pair pair, boolean message) {
            Dice dice = stage.dice();
            call(pair, message, message || dice.chance(90) ? 0 : dice.between(1, SLOWEST_HANDLER_MILLIS));
        }

        private void call(Pair pair, boolean message, int handlerMillis) {
            Instance from = pair.from;
            Dice dice = stage.dice();
            int bytes = dice.chance(90) ? Integer.BYTES : dice.between(Integer.BYTES, maxBytes);
            Call call = new Call(calls.size(), pair, bytes, handlerMillis, stage.now());
            calls.add(call);
            String to = pair.to.name();
            CompletableFuture<?> result = message
                    ? from.cluster().send(to, TELL, call.payload())
                    : from.cluster().request(to, ASK.withTimeout(call.timeout()), call.payload());
            var _ = result.whenComplete(
                    (reply, failure) -> stage.after(Duration.ZERO, () -> judge(call, reply, failure)));
        }

        /** Returns how many milliseconds the handler takes. What a handler throws would only fail its request. */
        private int handle(Instance at, Request<byte[]> request, boolean message) {
            Call call = calls.get(ByteBuffer.wrap(request.payload()).getInt());
            Pair pair = new Pair(call.pair.from, at);
            stage.checks(Promise.CALL_RUNS_ONCE);
            if (call.handled) {
                report(at, "a handler runs twice", call);
            } else if (call.refused) {
                report(at, "a handler runs for a call that was refused or not sent", call);
            } else if (!Arrays.equals(request.payload(), call.payload())
                    || !request.from().equals(call.pair.from.name())
                    || !at.name().equals(call.pair.to.name())) {
                report(at, "a call arrives changed, or at the wrong member", call);
            } else if (message
                    && stage.owes(Promise.MESSAGES_IN_ORDER, Excuse.NONE)
                    && lastMessage.merge(pair, call.id, Math::max) != call.id) {
                report(at, "a message is handled after a later one", call);
            }
            call.handled = true;
            call.handledBy = at;
            return call.handlerMillis;
        }

        private void report(Instance at, String what, Call call) {
            stage.after(Duration.ZERO, () -> {
                throw stage.violation(at, what + "\n" + call);
            });
        }

        private void judge(Call call, @Nullable Object reply, @Nullable Throwable thrown) {
            Instance from = call.pair.from;
            Throwable failure = thrown instanceof CompletionException ? requireNonNull(thrown.getCause()) : thrown;
            call.complete = true;
            call.refused = failure instanceof NoHandlerException
                    || failure instanceof OverloadedException
                    || (failure instanceof MemberUnreachableException unreachable && !unreachable.sent());
            Excuse stalled = Excuse.RECENT_FAULT.when(
                    !Conditions.spared(stage, from, call.began.minus(BACKLOG), Conditions.STALLS));
            if (call.refused && call.handled) {
                report(from, "a handler has run for a call that was refused or not sent", call);
            } else if (reply instanceof byte[] bytes && !Arrays.equals(bytes, call.payload())) {
                report(from, "a reply belongs to another request", call);
            } else if (stage.owes(Promise.CALL_ENDS, stalled)
                    && stage.now().minus(call.began).compareTo(call.timeout()) > 0) {
                report(from, "a future completes after its timeout", call);
            } else if (failure != null
                    && !(failure instanceof RequestException)
                    && from.phase() == Instance.Phase.RUNNING) {
                report(from, "a call fails with an undocumented exception\n" + failure, call);
            } else if (stage.isDue(Promise.CALL_SUCCEEDS, call.began)
                    && call.pair.to.isUp()
                    && stage.owes(Promise.CALL_SUCCEEDS, Conditions.sharedSlowLink(stage, call.began))
                    && failure != null
                    && !(call.outlastsTimeout() && failure instanceof RequestTimeoutException)) {
                report(from, "a call between sound members fails\n" + failure, call);
            } else if (call.handledBy != null
                    && leaves(call.handledBy)
                    && stage.owes(
                            Promise.LEAVE_FINISHES_CALLS, excuseForLeave(call).or(stalled))
                    && failure instanceof MemberUnreachableException) {
                report(call.handledBy, "a leave has dropped a call that it had accepted\n" + failure, call);
            }
        }

        private static boolean leaves(Instance process) {
            return process.phase() == Instance.Phase.STOPPING || process.phase() == Instance.Phase.LEFT;
        }

        private Excuse excuseForLeave(Call call) {
            Instance from = call.pair.from;
            Instance leaver = requireNonNull(call.handledBy);
            Duration since = call.began.minus(BACKLOG);
            return Conditions.ended(from, from)
                    .or(Conditions.between(stage, from, leaver, since))
                    .or(Conditions.dropped(stage, from, leaver, since))
                    .or(Conditions.sharedSlowLink(stage, call.began));
        }
    }
}
