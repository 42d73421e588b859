package dev.hearsay.gossipsub.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dev.hearsay.core.Bytes;
import java.io.IOException;

/** Reads a protobuf message field by field. A field that the caller does not read is skipped. */
final class ProtoReader {
    private final CodedInputStream in;
    /** The tag of the field whose value comes next, or 0 once that has been read. */
    private int tag;

    /** Reads the fields of a nested message. */
    @FunctionalInterface
    interface Nested {
        void read() throws IOException;
    }

    ProtoReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    ProtoReader(byte[] bytes, int offset, int length) {
        in = CodedInputStream.newInstance(bytes, offset, length);
    }

    /** Goes to the next field, and returns false at the end of the message. */
    boolean next() throws IOException {
        if (tag != 0) {
            int type = WireFormat.getTagWireType(tag);
            if (type == WireFormat.WIRETYPE_START_GROUP || type == WireFormat.WIRETYPE_END_GROUP) {
                throw new WireException("protobuf field " + field() + " is a group");
            }
            in.skipField(tag);
        }
        tag = in.readTag();
        return tag != 0;
    }

    int field() {
        return WireFormat.getTagFieldNumber(tag);
    }

    long number() throws IOException {
        expect(WireFormat.WIRETYPE_VARINT);
        return in.readUInt64();
    }

    byte[] array() throws IOException {
        expect(WireFormat.WIRETYPE_LENGTH_DELIMITED);
        return in.readByteArray();
    }

    Bytes bytes() throws IOException {
        return Bytes.adopt(array());
    }

    String text() throws IOException {
        expect(WireFormat.WIRETYPE_LENGTH_DELIMITED);
        return in.readString();
    }

    /** Enters a nested message. Within {@code fields}, {@link #next} ends where that message does. */
    void nested(Nested fields) throws IOException {
        expect(WireFormat.WIRETYPE_LENGTH_DELIMITED);
        int outer = in.pushLimit(in.readRawVarint32());
        fields.read();
        in.popLimit(outer);
    }

    private void expect(int type) throws WireException {
        if (WireFormat.getTagWireType(tag) != type) {
            throw new WireException("protobuf field " + field() + " has the wrong type");
        }
        tag = 0;
    }
}
