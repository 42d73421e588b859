package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Codec.Conversion;

/** The codec of {@link Codec#of}. It reports every failure in the one way that readers of shared values expect. */
record FunctionCodec<V>(Conversion<? super V, byte[]> encoder, Conversion<byte[], ? extends V> decoder)
        implements Codec<V> {
    @Override
    public byte[] encode(V value) {
        return convert("encode", encoder, requireNonNull(value, "value is null"));
    }

    @Override
    public V decode(byte[] bytes) {
        return convert("decode", decoder, requireNonNull(bytes, "bytes is null"));
    }

    private static <A, B> B convert(String verb, Conversion<A, B> conversion, A from) {
        try {
            return requireNonNull(conversion.apply(from), "the result is null");
        } catch (Exception e) {
            String what = from instanceof byte[] bytes
                    ? bytes.length + " bytes"
                    : "a " + from.getClass().getName();
            throw new IllegalArgumentException("cannot " + verb + " " + what + ": " + e, e);
        }
    }
}
