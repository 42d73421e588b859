package dev.hearsay.net.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * What Hearsay adds to the footer of each chunk: {@code ,synced:VERSION,crc:CHECKSUM}, both hexadecimal. The checksum is
 * the CRC-32C of all bytes before {@code ,crc}. MVStore pads the footer with spaces, and ignores whatever follows its own
 * fields, so earlier releases read sealed chunks.
 *
 * @param intact whether the checksum fits; true for a chunk without a seal
 * @param syncedVersion the newest version that was on the disk before this chunk was written; 0 if that is not known
 */
record ChunkSeal(boolean intact, long syncedVersion) {
    static final int FOOTER_BYTES = 128;

    private static final Pattern SEAL = Pattern.compile(",synced:([0-9a-f]{1,15}),crc:([0-9a-f]{1,8}) ");

    /** Seals the chunk that fills the buffer. */
    static void write(ByteBuffer chunk, long syncedVersion) {
        ByteBuffer padding = chunk.duplicate()
                .position(chunk.limit() - FOOTER_BYTES + footer(chunk).indexOf(' '));
        padding.put((",synced:" + Long.toHexString(syncedVersion)).getBytes(ISO_8859_1));
        padding.put((",crc:" + checksum(chunk, padding.position())).getBytes(ISO_8859_1));
    }

    /** Verifies the chunk that fills the buffer. */
    static ChunkSeal read(ByteBuffer chunk) {
        Matcher seal = SEAL.matcher(footer(chunk));
        if (!seal.find()) {
            return new ChunkSeal(true, 0);
        }
        boolean intact = seal.group(2).equals(checksum(chunk, chunk.limit() - FOOTER_BYTES + seal.end(1)));
        return new ChunkSeal(intact, intact ? Long.parseLong(seal.group(1), 16) : 0);
    }

    private static String footer(ByteBuffer chunk) {
        return ISO_8859_1
                .decode(chunk.slice(chunk.limit() - FOOTER_BYTES, FOOTER_BYTES))
                .toString();
    }

    private static String checksum(ByteBuffer chunk, int length) {
        CRC32C crc = new CRC32C();
        crc.update(chunk.slice(0, length));
        return Long.toHexString(crc.getValue());
    }
}
