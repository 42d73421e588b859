package dev.hearsay.net.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hearsay.HearsayException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Says where the log lies in its file. A <em>position</em> counts bytes since the log began, and does not change when
 * compaction moves a record. See library/net/design/state-file-format.md.
 *
 * @param salt a random number that tells this log's records from all other bytes
 * @param shift a position plus the shift is an offset in the file
 * @param start the position of the first record
 * @param synced the position up to which the disk has all records
 * @param limit the position that no record exceeds. A file that ends before the limit was truncated
 * @param round the position at which a compaction began to repeat the entries. It still does if this exceeds the start
 */
record LogHeader(long salt, long shift, long start, long synced, long limit, long round) {
    static final int FORMAT = 2;

    /** The offset of the header's second copy. */
    static final int SECOND_COPY = 4096;

    /** The first offset behind both copies. */
    static final int FRONT = 2 * SECOND_COPY;

    /** One sector, which ends with its checksum. */
    static final int BYTES = 512;

    /**
     * To releases up to 0.6, this line is a valid header of a later format, so they refuse the file. The line also
     * overrides their own header in the other copy. They would take any invalid line for damage, and start empty.
     */
    static final String FIRST_LINE =
            "H:2,blockSize:1000,format:63,formatRead:63,hearsay:log,version:fffffffffffffff,fletcher:da22a41f,\n";

    private static final int CHECKED_BYTES = BYTES - Integer.BYTES;

    /** Keeps sums of positions and offsets from overflowing. */
    private static final long MAX_POSITION = 1L << 61;

    /**
     * Returns the first intact copy, or null.
     *
     * @throws HearsayException if the file has a later format
     */
    static @Nullable LogHeader read(RawFile file) throws IOException {
        for (int offset = 0; offset < FRONT; offset += SECOND_COPY) {
            ByteBuffer in = file.readPadded(offset, BYTES);
            if (in.getInt(CHECKED_BYTES) == LogRecords.checksum(in, 0, CHECKED_BYTES)
                    && in.slice(0, FIRST_LINE.length()).equals(ISO_8859_1.encode(FIRST_LINE))) {
                int format = in.position(FIRST_LINE.length()).getInt();
                if (format != FORMAT) {
                    throw StoreErrors.newer(file, format);
                }
                LogHeader header = new LogHeader(
                        in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
                if (header.isPlausible()) {
                    return header;
                }
            }
        }
        return null;
    }

    private boolean isPlausible() {
        boolean ascends = 0 <= start && start <= synced && synced <= limit && limit < MAX_POSITION;
        return ascends && round <= synced && shift >= FRONT - start && shift < MAX_POSITION;
    }

    /** Returns a block with the header, and behind it the {@link RawFile#token}. */
    ByteBuffer encode(long token) {
        ByteBuffer out = ByteBuffer.allocate(SECOND_COPY)
                .put(FIRST_LINE.getBytes(ISO_8859_1))
                .putInt(FORMAT);
        out.putLong(salt)
                .putLong(shift)
                .putLong(start)
                .putLong(synced)
                .putLong(limit)
                .putLong(round);
        return out.putInt(CHECKED_BYTES, LogRecords.checksum(out, 0, CHECKED_BYTES))
                .putLong(BYTES, token)
                .clear();
    }
}
