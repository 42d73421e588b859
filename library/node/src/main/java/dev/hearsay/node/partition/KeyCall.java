package dev.hearsay.node.partition;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.Encoding;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.KeyHandler;
import dev.hearsay.api.partition.KeyRequest;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.callback.QueuingHandler;
import dev.hearsay.node.request.Requests;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/** A request to a key, as it travels. library/wire/design/wire-format.md has the format. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record KeyCall(String key, String name, byte[] payload) {
    static final String REQUEST = Requests.TO_KEY;

    /** The first byte of a reply. The ordinal is on the wire. */
    enum Outcome {
        /** The member does not hold the partition, and has run nothing. The name of a better guess may follow. */
        ELSEWHERE,
        REPLY,
        NO_HANDLER,
        /** The text of the exception follows. */
        FAILED;

        byte[] reply(String text) {
            return BinaryWriter.tagged(ordinal(), text.getBytes(UTF_8));
        }
    }

    static KeyCall decode(byte[] bytes) {
        BinaryReader in = new BinaryReader("the request to a key", bytes);
        return new KeyCall(in.text(), in.text(), in.rest());
    }

    byte[] encode() {
        return new BinaryWriter().text(key).text(name).raw(payload).toArray();
    }

    /**
     * The application's handler of one name.
     *
     * @param onFailure gets the sender's name and what the handler has thrown, unless that is a refusal
     */
    record Handler<Q, R>(
            RequestType<Q, R> type, KeyHandler<Q, CompletionStage<R>> code, BiConsumer<String, Throwable> onFailure) {
        boolean isNested(KeyCall call) {
            return code instanceof QueuingHandler<?, ?> queuing && queuing.isNested(call.payload);
        }

        /** Runs on the application's executor, and completes with the reply's bytes or fails with a {@link Refusal}. Never throws. */
        CompletableFuture<byte[]> handle(KeyCall call, int partition, Request<?> carrier) {
            if (carrier.isCancelled()) {
                return CompletableFuture.completedFuture(Outcome.FAILED.reply("the request was cancelled"));
            }
            CompletableFuture<R> result = new CompletableFuture<>();
            try {
                CompletionStage<R> stage = code.handle(new Received<>(
                        call.key,
                        partition,
                        requireNonNull(type.request().decode(call.payload), "the codec returned null"),
                        carrier));
                var _ = requireNonNull(stage, "the handler returned no stage").whenComplete((value, failure) -> {
                    if (failure == null) {
                        result.complete(value);
                    } else {
                        result.completeExceptionally(failure);
                    }
                });
            } catch (Exception | Error e) {
                result.completeExceptionally(e);
            }
            return result.thenApply(value -> BinaryWriter.tagged(
                            Outcome.REPLY.ordinal(),
                            value == null ? new byte[0] : Encoding.ofMessage(type.reply(), value)))
                    .exceptionally(failure -> replyTo(carrier.from(), Promises.cause(failure)));
        }

        private byte[] replyTo(String from, Throwable failure) {
            if (failure instanceof Refusal refusal) {
                // The carrier is refused like any request.
                throw refusal;
            }
            if (failure instanceof QueuingHandler.PassedOn) {
                return Outcome.ELSEWHERE.reply("");
            }
            onFailure.accept(from, failure);
            return Outcome.FAILED.reply(failure.toString());
        }
    }

    private record Received<Q>(String key, int partition, Q payload, Request<?> carrier) implements KeyRequest<Q> {
        @Override
        public String from() {
            return carrier.from();
        }

        @Override
        public Map<String, String> headers() {
            return carrier.headers();
        }

        @Override
        public boolean isCancelled() {
            return carrier.isCancelled();
        }
    }
}
