package dev.hearsay.node.state;

import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.state.CooldownMessage.Status;
import dev.hearsay.node.state.CooldownQuorum.Standing;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Brings this node and one member to the later of their versions of a cooldown, in one round trip. On the loop. */
final class CooldownExchange {
    static final RequestType<byte[], byte[]> REQUEST =
            RequestType.of("hearsay.cooldown").withTimeout(Duration.ofSeconds(10));

    private final FeatureContext context;
    private final NodeSharedState state;
    private final @Nullable StateStore store;

    CooldownExchange(FeatureContext context, NodeSharedState state, @Nullable StateStore store) {
        this.context = context;
        this.state = state;
        this.store = store;
    }

    /** Runs an exchange, and reports its result in a later turn. */
    void ask(String member, EntryId id, Consumer<Standing> then) {
        byte[] request = new CooldownMessage(Status.KEPT, id, state.entries().get(id)).encode();
        onLoop(
                member.equals(context.name()) ? answer(request) : context.request(member, REQUEST, request),
                (reply, failure) -> {
                    if (failure == null) {
                        then.accept(onReply(CooldownMessage.decode(reply)));
                    } else if (Promises.cause(failure) instanceof NoHandlerException) {
                        askEarlierRelease(member, then);
                    } else {
                        then.accept(Standing.UNREACHABLE);
                    }
                });
    }

    /** Up to 0.4, a member can only compare its whole state. That sends it a new cooldown too, but without a receipt. */
    private void askEarlierRelease(String member, Consumer<Standing> then) {
        onLoop(
                state.caughtUp(member),
                (done, failure) -> then.accept(failure == null ? Standing.CONFIRMED : Standing.REFUSED));
    }

    private <T> void onLoop(CompletableFuture<T> future, BiConsumer<T, @Nullable Throwable> then) {
        var unused = Promises.outcome(future)
                .whenComplete((value, failure) -> context.loop().command(() -> then.accept(value, failure)));
    }

    private Standing onReply(@Nullable CooldownMessage reply) {
        if (reply == null || !merge(reply.version())) {
            return Standing.REFUSED;
        }
        return switch (reply.status()) {
            case KEPT -> Standing.CONFIRMED;
            case NOT_YET -> Standing.NOT_YET;
            case REFUSED -> Standing.REFUSED;
        };
    }

    /** Answers a member's request. Any thread. */
    CompletableFuture<byte[]> answer(byte[] bytes) {
        CooldownMessage request = CooldownMessage.decode(bytes);
        if (request == null) {
            return CompletableFuture.failedFuture(new IllegalArgumentException("the payload is no cooldown"));
        }
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        context.loop().command(() -> answer(request, message -> reply.complete(message.encode())));
        return reply;
    }

    private void answer(CooldownMessage request, Consumer<CooldownMessage> reply) {
        EntryId id = request.id();
        boolean merged = state.config().enabled() && merge(request.version());
        Entry version = state.entries().get(id);
        if (!merged) {
            reply.accept(new CooldownMessage(Status.REFUSED, id, version));
        } else if (state.value(id) == null) {
            reply.accept(new CooldownMessage(state.hasCaughtUp() ? Status.KEPT : Status.NOT_YET, id, version));
        } else if (store == null) {
            reply.accept(new CooldownMessage(Status.KEPT, id, version));
        } else {
            store.whenKept(failure ->
                    reply.accept(new CooldownMessage(failure == null ? Status.KEPT : Status.REFUSED, id, version)));
        }
    }

    /** Returns false if this node has to refuse the version. One that has ended may stay out of a full state. */
    private boolean merge(@Nullable Entry version) {
        if (version == null) {
            return true;
        }
        boolean[] taken = new boolean[1];
        context.loop().turn((node, now, out) -> taken[0] = node.state().merge(version, now, out));
        return taken[0] || !version.holds(context.poolMillis());
    }
}
