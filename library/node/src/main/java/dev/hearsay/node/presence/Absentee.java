package dev.hearsay.node.presence;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Address;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A silent member that may still run, as an older member describes it to a newcomer. docs/internals/wire.md has the encoding.
 *
 * @param size how many live members the cluster needs for the absentee to count as replaced
 * @param seconds how long the receiver remembers the absentee
 */
record Absentee(String name, Address address, int size, int seconds) {
    static final RequestType<byte[], byte[]> REQUEST = RequestType.of("hearsay.absentees");

    /** The count has one byte. Further absentees are left out, because one is enough to report a loss. */
    static final int MAX_COUNT = 255;

    static byte[] encode(List<Absentee> absentees) {
        List<Absentee> sent = absentees.stream().limit(MAX_COUNT).toList();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(sent.size());
        sent.forEach(each -> out.writeBytes(each.toBytes()));
        return out.toByteArray();
    }

    private byte[] toBytes() {
        byte[] text = name.getBytes(UTF_8);
        byte[] ip = address.ip();
        return ByteBuffer.allocate(text.length + ip.length + 2 * Character.BYTES + 1 + 2 * Integer.BYTES)
                .putChar((char) text.length)
                .put(text)
                .put((byte) ip.length)
                .put(ip)
                .putChar((char) address.port())
                .putInt(size)
                .putInt(seconds)
                .array();
    }

    /** Decodes a list and ignores what follows it, or throws {@link IllegalArgumentException}. */
    static List<Absentee> decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        List<Absentee> absentees = new ArrayList<>();
        try {
            for (int left = in.get() & 0xFF; left > 0; left--) {
                String name = new String(read(in, in.getChar()), UTF_8);
                Address address = Address.of(read(in, in.get() & 0xFF), in.getChar());
                absentees.add(new Absentee(name, address, in.getInt(), in.getInt()));
            }
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the list of absentees is truncated", e);
        }
        return absentees;
    }

    private static byte[] read(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
