package dev.hearsay.node.entity;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.Codec;
import dev.hearsay.api.internal.Encoding;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.wire.binary.BinaryWriter;
import java.util.Arrays;

/** The byte before the payload of an entity's request, and before its reply. library/wire/design/wire-format.md has the format. */
final class Envelope {
    /** In a request: a thread that runs an entity's code has sent it. The other bits are ignored. */
    private static final int NESTED = 1;

    private static final int REPLY = 0;

    /** The owner's name follows. */
    private static final int NOT_STARTED = 1;

    private Envelope() {}

    static byte[] request(byte[] payload, boolean nested) {
        return BinaryWriter.tagged(nested ? NESTED : 0, payload);
    }

    static boolean isNested(byte[] request) {
        return (head(request) & NESTED) != 0;
    }

    static byte[] reply(byte[] bytes) {
        return BinaryWriter.tagged(REPLY, bytes);
    }

    /** Returns the reply to a request that the owner has no room or no time for. */
    static byte[] notStarted(String owner) {
        return BinaryWriter.tagged(NOT_STARTED, owner.getBytes(UTF_8));
    }

    static byte[] content(byte[] envelope) {
        return Arrays.copyOfRange(envelope, 1, envelope.length);
    }

    /** Returns the type with which partitions send an application's request, and open its reply. */
    static <R> RequestType<byte[], R> carrier(RequestType<?, R> type) {
        return new RequestType<>(type.name(), RequestType.RAW, new ReplyCodec<>(type), type.timeout());
    }

    private static int head(byte[] envelope) {
        if (envelope.length == 0) {
            throw new IllegalArgumentException("an entity's request or reply is empty");
        }
        return envelope[0];
    }

    private record ReplyCodec<R>(RequestType<?, R> type) implements Codec<R> {
        @Override
        public byte[] encode(R value) {
            return reply(Encoding.ofMessage(type.reply(), value));
        }

        @Override
        @SuppressWarnings("NullAway") // The caller's future completes with a handler's null.
        public R decode(byte[] envelope) {
            return switch (head(envelope)) {
                case REPLY -> Encoding.decodeReply(type.reply(), content(envelope));
                case NOT_STARTED -> throw overloaded(new String(content(envelope), UTF_8));
                default -> throw new IllegalArgumentException("an entity's reply has the unknown kind " + envelope[0]);
            };
        }

        private OverloadedException overloaded(String owner) {
            return new OverloadedException(
                    owner,
                    "request '" + type.name() + "' was not handled: its key's queue at '" + owner + "' is full at "
                            + EntityTable.MAX_QUEUED + " requests, or did not empty before the key moved");
        }
    }
}
