package dev.hearsay.gossipsub.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.WireFormat;
import dev.hearsay.core.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Writes protobuf fields in the order of the calls. A null value is an absent field. It avoids protobuf's
 * {@code CodedOutputStream}, whose use of {@code Unsafe} makes the JVM print a warning.
 */
final class ProtoWriter {
    private final Buffer out;

    ProtoWriter() {
        this(new Buffer());
    }

    ProtoWriter(Buffer out) {
        this.out = out;
    }

    /** Returns the encoded size of a field whose value has that length. */
    static int size(int field, int length) {
        return varintSize(field << 3) + varintSize(length) + length;
    }

    private static int varintSize(int value) {
        return (Integer.SIZE - Integer.numberOfLeadingZeros(value | 1) + 6) / 7;
    }

    ProtoWriter number(int field, long value) {
        out.writeVarint(field << 3 | WireFormat.WIRETYPE_VARINT);
        out.writeVarint(value);
        return this;
    }

    /** Begins a field whose value the caller writes. */
    ProtoWriter header(int field, int length) {
        out.writeVarint(field << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED);
        out.writeVarint(length);
        return this;
    }

    ProtoWriter bytes(int field, @Nullable Bytes value) {
        if (value != null) {
            header(field, value.length());
            out.write(value);
        }
        return this;
    }

    ProtoWriter array(int field, byte[] value) {
        return bytes(field, Bytes.adopt(value));
    }

    ProtoWriter text(int field, String value) {
        return array(field, value.getBytes(UTF_8));
    }

    /** Writes a nested message, and empties its writer. */
    ProtoWriter nested(int field, ProtoWriter message) {
        header(field, message.out.size());
        message.out.moveTo(out, message.out.size());
        return this;
    }

    /** Returns what has been written, and empties the writer. */
    byte[] toArray() {
        return out.take(out.size());
    }
}
