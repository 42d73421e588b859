package dev.hearsay.net.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * An entry in a state file of any format: the id, and then the version with the writer's hash over both. Numbers are
 * big-endian. Texts and bytes have their length in front.
 *
 * <p>An instance reads one file, and lets the entries of a collection share one name. Damaged input throws
 * {@link IllegalArgumentException} or {@link BufferUnderflowException}.
 */
final class EntryRecord {
    private static final int ID_BYTES = 1 + 2 * Short.BYTES + Long.BYTES;
    private static final int VERSION_BYTES = 1 + 5 * Long.BYTES + 2 * Integer.BYTES;

    private final Map<Bytes, String> names = new HashMap<>();

    static int bytes(EntryId id) {
        return ID_BYTES + id.collection().getBytes(UTF_8).length + id.key().length();
    }

    static int bytes(Entry entry) {
        return bytes(entry.id())
                + VERSION_BYTES
                + entry.value().length()
                + entry.extra().length();
    }

    static void write(EntryId id, ByteBuffer out) {
        byte[] collection = id.collection().getBytes(UTF_8);
        out.put((byte) id.kind());
        out.putShort((short) collection.length).put(collection);
        put(id.key(), out.putShort((short) id.key().length()));
        out.putLong(id.owner());
    }

    static void write(Entry entry, ByteBuffer out) {
        write(entry.id(), out);
        out.put((byte) (entry.deleted() ? 1 : 0));
        out.putLong(entry.stamp()).putLong(entry.time()).putLong(entry.writer()).putLong(entry.expires());
        out.putLong(entry.hash());
        put(entry.value(), out.putInt(entry.value().length()));
        put(entry.extra(), out.putInt(entry.extra().length()));
    }

    private static void put(Bytes bytes, ByteBuffer out) {
        bytes.copyTo(out.array(), out.arrayOffset() + out.position());
        out.position(out.position() + bytes.length());
    }

    EntryId readId(ByteBuffer in) {
        int kind = Byte.toUnsignedInt(in.get());
        String collection = names.computeIfAbsent(take(in, in.getChar()), Bytes::text);
        return new EntryId(kind, collection, take(in, in.getChar()), in.getLong());
    }

    /** Reads the rest of the buffer as a version. Does not verify the writer's hash. */
    Entry readVersion(EntryId id, ByteBuffer in) {
        boolean deleted = in.get() != 0;
        long stamp = in.getLong();
        long time = in.getLong();
        long writer = in.getLong();
        long expires = in.getLong();
        long hash = in.getLong();
        Bytes content = take(in, in.getInt());
        Bytes extra = take(in, in.getInt());
        if (in.hasRemaining()) {
            throw new IllegalArgumentException(in.remaining() + " bytes follow the entry");
        }
        return new Entry(id, stamp, deleted, time, writer, expires, content, extra, hash);
    }

    private static Bytes take(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        if (length == 0) {
            return Bytes.EMPTY;
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return Bytes.adopt(bytes);
    }
}
