package dev.hearsay.node.partition;

import dev.hearsay.wire.binary.BinaryWriter;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/**
 * Carries a state that is too large for one reply. Its holder first announces the size. The owner then repeats its take
 * for each piece, so the holder keeps nothing but its released copy, and any piece can be refused like a take.
 */
final class Pieces {
    /** The largest state that travels in one reply. */
    static final int MAX_WHOLE_BYTES = 16_000_000;

    /** The first byte of a reply that has a state, or a piece of one. */
    static final int STATE = 2;

    /** Both ends copy a piece a few times, beside the whole state. */
    private static final int PIECE_BYTES = 4 << 20;

    private Pieces() {}

    /** Returns the reply to a take with this offset. */
    static byte[] reply(byte[] state, int offset) {
        int from = Math.min(offset, state.length);
        return BinaryWriter.tagged(STATE, Arrays.copyOfRange(state, from, from + length(state, from)));
    }

    private static int length(byte[] state, int offset) {
        return Math.min(PIECE_BYTES, state.length - offset);
    }

    /**
     * Completes with the state, or with no bytes if the holder has refused a piece.
     *
     * @param take sends the take for an offset
     */
    static CompletableFuture<byte[]> fetch(int size, IntFunction<CompletableFuture<byte[]>> take) {
        byte[] state;
        try {
            state = new byte[size];
        } catch (OutOfMemoryError e) {
            // The holder keeps the state, and the handoff reports what it waits for.
            return CompletableFuture.failedFuture(
                    new IllegalStateException("the heap has no room for a state of " + size + " bytes: raise -Xmx"));
        }
        return fetch(state, 0, take);
    }

    private static CompletableFuture<byte[]> fetch(
            byte[] state, int offset, IntFunction<CompletableFuture<byte[]>> take) {
        int length = length(state, offset);
        if (length == 0) {
            return CompletableFuture.completedFuture(state);
        }
        return take.apply(offset).thenCompose(reply -> {
            if (reply.length == 0) {
                return CompletableFuture.completedFuture(reply);
            }
            if (reply[0] != STATE || reply.length != 1 + length) {
                throw new IllegalStateException("the piece at " + offset + " of a state is malformed");
            }
            System.arraycopy(reply, 1, state, offset, length);
            return fetch(state, offset + length, take);
        });
    }
}
