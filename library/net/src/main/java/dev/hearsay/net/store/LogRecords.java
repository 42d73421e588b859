package dev.hearsay.net.store;

import dev.hearsay.core.Prng;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.net.store.EntryStore.Marks;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * The encoding of the log's records. A frame has the body's length, a tag and the body's checksum. The tag depends on
 * salt and position, so neither a leftover nor a user's value can pass for a record. A body begins with its type.
 */
final class LogRecords {
    static final int TAG_AT = Integer.BYTES;
    static final int CHECKSUM_AT = 2 * Integer.BYTES;
    static final int FRAME_BYTES = 3 * Integer.BYTES;

    static final int PUT = 1;
    static final int DROP = 2;
    static final int MARKS = 3;

    /** Follows the last batch, and names the synced position. The next batch overwrites this record. */
    static final int END = 4;

    static final int END_BYTES = FRAME_BYTES + 1 + Long.BYTES;

    /** Added to the type of a batch's last record. */
    static final int COMMIT = 0x40;

    private LogRecords() {}

    static int tag(long salt, long position, int length) {
        return (int) Prng.mix(Prng.mix(salt + position) + length);
    }

    static int checksum(ByteBuffer buffer, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(buffer.array(), buffer.arrayOffset() + from, length);
        return (int) crc.getValue();
    }

    /** Returns the length of the record that puts an entry. */
    static int recordBytes(Entry entry) {
        return FRAME_BYTES + 1 + EntryRecord.bytes(entry);
    }

    static int recordBytes(EntryId dropped) {
        return FRAME_BYTES + 1 + EntryRecord.bytes(dropped);
    }

    /** Returns the length of a log without garbage, given that of its entries' records. */
    static long logBytes(long entryBytes, Marks marks) {
        return entryBytes + FRAME_BYTES + 1 + marksBytes(marks) + END_BYTES;
    }

    static int marksBytes(Marks marks) {
        return (2 + marks.replicas().size()) * Long.BYTES;
    }

    static void writeMarks(Marks marks, ByteBuffer out) {
        out.putLong(marks.synced()).putLong(marks.dropped());
        marks.replicas().forEach(out::putLong);
    }

    static Marks readMarks(ByteBuffer in) {
        long synced = in.getLong();
        long dropped = in.getLong();
        Set<Long> replicas = new LinkedHashSet<>();
        while (in.hasRemaining()) {
            replicas.add(in.getLong());
        }
        return new Marks(replicas, synced, dropped);
    }
}
