package dev.hearsay.net.store;

import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * What releases 0.4.1 to 0.6 added to the footer of each chunk: {@code ,synced:VERSION,crc:CHECKSUM}, both hexadecimal.
 * The checksum is the CRC-32C of all bytes before {@code ,crc}.
 *
 * @param intact whether the checksum fits; true for a chunk without a seal
 * @param syncedVersion the newest version that was on the disk before this chunk was written; 0 if that is not known
 */
record ChunkSeal(boolean intact, long syncedVersion) {
    static final int FOOTER_BYTES = 128;
    static final ChunkSeal BROKEN = new ChunkSeal(false, 0);

    private static final int PIECE_BYTES = 64 << 10;
    private static final Pattern SEAL = Pattern.compile(",synced:([0-9a-f]{1,15}),crc:([0-9a-f]{1,8}) ");

    /** Verifies the chunk that begins at an offset. */
    static ChunkSeal read(RawFile file, long offset, long footerAt, String footer) throws IOException {
        Matcher seal = SEAL.matcher(footer);
        if (!seal.find()) {
            return new ChunkSeal(true, 0);
        }
        CRC32C crc = new CRC32C();
        long end = footerAt + seal.end(1);
        for (long at = offset; at < end; at += PIECE_BYTES) {
            crc.update(file.readPadded(at, (int) Math.min(PIECE_BYTES, end - at)));
        }
        return ChunkIndex.hex(seal.group(2)) == crc.getValue()
                ? new ChunkSeal(true, ChunkIndex.hex(seal.group(1)))
                : BROKEN;
    }
}
