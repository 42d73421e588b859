package dev.hearsay.learning;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import java.nio.ByteBuffer;

/**
 * How far a trainer has come in a run. Its peers remember that, and tell it after a restart. On the wire, in reply to a request with
 * the model's name: both numbers, big-endian. Readers ignore what follows.
 *
 * @param calls how many copies it has posted for averaging
 * @param samples its weight
 */
record Progress(long calls, long samples) {
    /** That of a member which has no part in the run, or whose part is complete. */
    static final Progress NONE = new Progress(0, 0);

    static final RequestType<String, Progress> ASK = RequestType.of(
                    "hearsay.models.progress", Codec.TEXT, Codec.of(Progress::encode, Progress::decode))
            .withTimeout(SilenceWatch.LONGEST_REPLY);

    private static final int BYTES = 2 * Long.BYTES;

    private byte[] encode() {
        return ByteBuffer.allocate(BYTES).putLong(calls).putLong(samples).array();
    }

    private static Progress decode(byte[] bytes) {
        if (bytes.length < BYTES) {
            throw Piece.malformed();
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new Progress(Math.max(0, in.getLong()), Math.max(0, in.getLong()));
    }
}
