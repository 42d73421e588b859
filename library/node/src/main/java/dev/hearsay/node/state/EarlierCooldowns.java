package dev.hearsay.node.state;

import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.state.CooldownMessage.Status;
import dev.hearsay.wire.Capability;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link EntryExchange} with members of earlier releases, which confirm only cooldowns. Release 0.5 has a request
 * for them, and older releases can only compare their whole state. On the loop.
 */
final class EarlierCooldowns {
    static final RequestType<byte[], byte[]> REQUEST =
            RequestType.of("hearsay.cooldown").withTimeout(Duration.ofSeconds(10));

    private final FeatureContext context;
    private final NodeSharedState state;
    private final EntryExchange exchange;

    EarlierCooldowns(FeatureContext context, NodeSharedState state, EntryExchange exchange) {
        this.context = context;
        this.state = state;
        this.exchange = exchange;
    }

    /** Returns whether a request has failed because the member's release does not know it, or knows no requests. */
    boolean lacksHandler(String member, Throwable failure) {
        return Promises.cause(failure) instanceof NoHandlerException
                || context.members()
                        .find(member)
                        .filter(known -> !known.capabilities().contains(Capability.LINKS))
                        .isPresent();
    }

    void ask(ConfirmRequest request, Consumer<ConfirmReply> then) {
        EntryId id = request.wanted();
        if (id == null) {
            then.accept(ConfirmReply.of(Standing.EARLIER_RELEASE));
            return;
        }
        byte[] message = new CooldownMessage(Status.KEPT, id, state.entries().get(id)).encode();
        context.whenDone(context.request(request.member(), REQUEST, message), (reply, failure) -> {
            if (failure == null) {
                then.accept(translate(CooldownMessage.decode(reply)));
            } else if (lacksHandler(request.member(), failure)) {
                compare(request.member(), id, then);
            } else {
                then.accept(ConfirmReply.of(Standing.UNREACHABLE));
            }
        });
    }

    /** A comparison sends the member a new cooldown too, but without a receipt. */
    private void compare(String member, EntryId id, Consumer<ConfirmReply> then) {
        context.whenDone(
                state.caughtUp(member),
                (done, failure) -> then.accept(ConfirmReply.of(
                        failure == null ? Standing.CONFIRMED : Standing.REFUSED,
                        state.entries().get(id))));
    }

    private static ConfirmReply translate(@Nullable CooldownMessage reply) {
        if (reply == null) {
            return ConfirmReply.of(Standing.REFUSED);
        }
        Standing standing = switch (reply.status()) {
            case KEPT -> Standing.CONFIRMED;
            case NOT_YET -> Standing.NOT_YET;
            case REFUSED -> Standing.REFUSED;
        };
        return ConfirmReply.of(standing, reply.version());
    }

    /** Answers a member of release 0.5. */
    CompletableFuture<byte[]> onRequest(byte[] bytes) {
        CooldownMessage message = CooldownMessage.decode(bytes);
        if (message == null) {
            throw new IllegalArgumentException("the payload is no cooldown");
        }
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        List<Entry> theirs = Stream.ofNullable(message.version()).toList();
        exchange.ask(context.name(), new ConfirmRequest(context.name(), 0, message.id(), theirs), reply -> {
            Status status = switch (reply.standing()) {
                case CONFIRMED, LEAVING -> Status.KEPT;
                case NOT_YET -> Status.NOT_YET;
                default -> Status.REFUSED;
            };
            Entry ours = reply.entries().isEmpty() ? null : reply.entries().get(0);
            result.complete(new CooldownMessage(status, message.id(), ours).encode());
        });
        return result;
    }
}
