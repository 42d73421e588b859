package dev.hearsay.agent.rpc;

import dev.hearsay.core.Bytes;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePacker;

/**
 * Writes msgpack as Serf's RPC does: the new dialect, byte strings as {@code bin}, the keys of a message in ascending
 * order. Values are {@code String}, {@code byte[]}, {@code Boolean}, {@code Number}, {@code double[]}, {@code Collection},
 * {@code Map}, {@link Packable} and null; a {@code Double} stays one, every other number becomes an integer.
 */
final class RpcEncoder {
    private RpcEncoder() {}

    /** A value that writes itself. A map in between would cost most of the time of a long list. */
    interface Packable {
        void pack(MessagePacker out) throws IOException;
    }

    /** Writes a header and its body, if it has one. */
    static void write(OutputStream out, Map<String, ?> header, @Nullable Map<String, ?> body) throws IOException {
        MessagePacker packer = MessagePack.newDefaultPacker(out);
        pack(packer, header);
        if (body != null) {
            pack(packer, body);
        }
        packer.flush();
    }

    /**
     * Builds a message from names and values, in the order given.
     *
     * @param pairs name, value, name, value...
     */
    static Map<String, @Nullable Object> map(@Nullable Object... pairs) {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put(String.valueOf(pairs[i]), pairs[i + 1]);
        }
        return map;
    }

    /** Converts bytes as Go writes them: nil if there are none. */
    static byte @Nullable [] bytesOrNull(Bytes bytes) {
        return bytes.length() == 0 ? null : bytes.toArray();
    }

    @SuppressWarnings("IfChainToSwitch") // A switch would generate a class at the start of each command.
    private static void pack(MessagePacker packer, @Nullable Object value) throws IOException {
        if (value == null) {
            packer.packNil();
        } else if (value instanceof String text) {
            packer.packString(text);
        } else if (value instanceof byte[] bytes) {
            packer.packBinaryHeader(bytes.length).writePayload(bytes);
        } else if (value instanceof Boolean flag) {
            packer.packBoolean(flag);
        } else if (value instanceof Double number) {
            packer.packDouble(number);
        } else if (value instanceof Number number) {
            packer.packLong(number.longValue());
        } else if (value instanceof double[] numbers) {
            packer.packArrayHeader(numbers.length);
            for (double number : numbers) {
                packer.packDouble(number);
            }
        } else if (value instanceof Packable packable) {
            packable.pack(packer);
        } else if (value instanceof Collection<?> items) {
            packer.packArrayHeader(items.size());
            for (Object item : items) {
                pack(packer, item);
            }
        } else if (value instanceof Map<?, ?> map) {
            packer.packMapHeader(map.size());
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                packer.packString(String.valueOf(entry.getKey()));
                pack(packer, entry.getValue());
            }
        } else {
            throw new IllegalArgumentException(
                    "cannot encode a " + value.getClass().getName());
        }
    }
}
