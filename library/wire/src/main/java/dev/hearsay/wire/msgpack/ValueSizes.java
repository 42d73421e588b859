package dev.hearsay.wire.msgpack;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;

/** How many bytes {@link RawWriter} takes for a value, or for the header of a container. */
public final class ValueSizes {
    private ValueSizes() {}

    public static int sequence(int sequence) {
        return number(Integer.toUnsignedLong(sequence));
    }

    public static int number(long value) {
        if (value >>> 32 != 0) {
            return 9;
        }
        if (value >>> 16 != 0) {
            return 5;
        }
        return value < 0x80 ? 1 : value < 0x100 ? 2 : 3;
    }

    public static int ip(Address address) {
        return 1 + address.ipLength();
    }

    public static int text(String text) {
        return raw(Utf8.length(text));
    }

    public static int bytes(Bytes bytes) {
        return raw(bytes.length());
    }

    /**
     * Returns the size of a byte string of that length, header included. Nil and an empty string both take one byte.
     */
    public static int raw(int length) {
        return length + (length < 32 ? 1 : length < 0x10000 ? 3 : 5);
    }

    public static int container(int count) {
        return count < 16 ? 1 : count < 0x10000 ? 3 : 5;
    }
}
