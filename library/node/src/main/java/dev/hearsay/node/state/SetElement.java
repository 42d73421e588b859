package dev.hearsay.node.state;

import dev.hearsay.api.Codec;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Prng;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An element of a set, as a key that is equal for all the bytes in which the element may be stored. Immutable. Its codec runs on the caller's
 * thread.
 *
 * <p>Usually an element is known by the bytes that its codec writes today. But JSON lists a field of type {@code Set} or {@code Map} in its
 * order of iteration, which differs between processes. Such an element is <i>unordered</i>: it is the same as another if the two decode to
 * equal values, and their bytes differ only in order.
 *
 * @param codec null unless the element is unordered. Decoding again costs less than keeping all values
 */
record SetElement(Bytes bytes, int hash, @Nullable Codec<?> codec) {
    /** Returns the element that these bytes stand for. Bytes that the codec cannot read and write stand for themselves. */
    static <E> SetElement of(Codec<E> codec, Bytes stored) {
        try {
            return of(codec, codec.decode(stored.toArray()), stored);
        } catch (RuntimeException noElementOfThisType) {
            return ordered(stored);
        }
    }

    /** Likewise, for bytes that have just been decoded to this value. */
    static <E> SetElement of(Codec<E> codec, E value, Bytes stored) {
        if (hasOneForm(codec)) {
            return ordered(stored);
        }
        try {
            byte[] present = codec.encode(value);
            // A class without equals, or a record with an array, has only its bytes.
            if ((value instanceof Map || isNested(present)) && value.equals(codec.decode(stored.toArray()))) {
                return new SetElement(stored, 31 * value.hashCode() + hashInAnyOrder(present), codec);
            }
            return ordered(Bytes.of(present));
        } catch (RuntimeException onlyDecodes) {
            return ordered(stored);
        }
    }

    static boolean hasOneForm(Codec<?> codec) {
        return Codec.TEXT.equals(codec) || Codec.BYTES.equals(codec);
    }

    private static SetElement ordered(Bytes present) {
        return new SetElement(present, present.hashCode(), null);
    }

    /** Returns whether JSON has an array or an inner object. Most records have neither, and so need no place in an index. */
    private static boolean isNested(byte[] json) {
        for (int i = 0; i < json.length; i++) {
            if (json[i] == '[' || (json[i] == '{' && i > 0)) {
                return true;
            }
        }
        return false;
    }

    private static int hashInAnyOrder(byte[] bytes) {
        long sum = 0;
        for (byte each : bytes) {
            sum += Prng.mix(each);
        }
        return Long.hashCode(sum);
    }

    /** Returns the only bytes that the codec writes for this element, or null if it is unordered. */
    @Nullable Bytes presentForm() {
        return codec == null ? bytes : null;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SetElement that
                && hash == that.hash
                && (bytes.equals(that.bytes)
                        || (codec != null
                                && that.codec != null
                                && codec.decode(bytes.toArray()).equals(codec.decode(that.bytes.toArray()))));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
