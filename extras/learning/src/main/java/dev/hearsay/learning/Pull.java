package dev.hearsay.learning;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A request for one {@link Piece} of a member's offer. On the wire it is a byte for the form (0 file, 1 exact values, 2 BF16 values),
 * then layout, version and index, big-endian, and then the model's name in UTF-8. A member refuses forms that it does not know.
 *
 * @param precision how to send a block of values; null for a part of the file instead
 * @param layout the hash that the offer's layout must have, if values are wanted
 * @param version {@link #ANY} for the first piece, and that piece's version for the others
 */
record Pull(String model, @Nullable WirePrecision precision, long layout, long version, int index) {
    static final long ANY = 0;
    static final RequestType<Pull, byte[]> TYPE =
            RequestType.of("hearsay.models.pull", Codec.of(Pull::encode, Pull::decode), RequestType.RAW);

    private static final int FIXED_BYTES = 1 + 2 * Long.BYTES + Integer.BYTES;

    static Pull ofFile(String model) {
        return new Pull(model, null, 0, ANY, 0);
    }

    static Pull ofValues(String model, WirePrecision precision, long layout) {
        return new Pull(model, precision, layout, ANY, 0);
    }

    Pull at(long pinnedVersion, int piece) {
        return new Pull(model, precision, layout, pinnedVersion, piece);
    }

    byte[] encode() {
        byte[] name = model.getBytes(UTF_8);
        return ByteBuffer.allocate(FIXED_BYTES + name.length)
                .put((byte) (precision == null ? 0 : precision == WirePrecision.EXACT ? 1 : 2))
                .putLong(layout)
                .putLong(version)
                .putInt(index)
                .put(name)
                .array();
    }

    static Pull decode(byte[] bytes) {
        if (bytes.length < FIXED_BYTES || bytes[0] < 0 || bytes[0] > 2) {
            throw new IllegalArgumentException("this release does not know the request's form");
        }
        ByteBuffer in = ByteBuffer.wrap(bytes).position(1);
        return new Pull(
                new String(bytes, FIXED_BYTES, bytes.length - FIXED_BYTES, UTF_8),
                bytes[0] == 0 ? null : bytes[0] == 1 ? WirePrecision.EXACT : WirePrecision.BF16,
                in.getLong(),
                in.getLong(),
                in.getInt());
    }
}
