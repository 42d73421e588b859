package dev.hearsay.node.presence;

import static dev.hearsay.wire.binary.Width.U8;

import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Address;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.util.List;

/**
 * A silent member that may still run, as an older member describes it to a newcomer. library/wire/design/wire-format.md has the encoding.
 *
 * @param size how many live members the cluster needs for the absentee to count as replaced
 * @param seconds how long the receiver remembers the absentee
 */
record Absentee(String name, Address address, int size, int seconds) {
    static final RequestType<byte[], byte[]> REQUEST = RequestType.of("hearsay.absentees");

    /** Carries the failed members that the sender counts as replaced. Releases before 0.8 would expect those back. */
    static final RequestType<byte[], byte[]> REPLACED = RequestType.of("hearsay.absentees.replaced");

    /** The count has one byte. Further absentees are left out, because one is enough to report a loss. */
    static final int MAX_COUNT = 255;

    static byte[] encode(List<Absentee> absentees) {
        BinaryWriter out = new BinaryWriter();
        return out.list(U8, absentees.stream().limit(MAX_COUNT).toList(), each -> each.write(out))
                .toArray();
    }

    private void write(BinaryWriter out) {
        out.text(name).bytes(U8, address.ip()).u16(address.port()).i32(size).i32(seconds);
    }

    /** Decodes a list and ignores what follows it, or throws {@link IllegalArgumentException}. */
    static List<Absentee> decode(byte[] bytes) {
        BinaryReader in = new BinaryReader("the list of absentees", bytes);
        return in.list(U8, () -> new Absentee(in.text(), Address.of(in.bytes(U8), in.u16()), in.i32(), in.i32()));
    }
}
