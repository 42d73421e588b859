package dev.hearsay.examples.coin;

import dev.hearsay.core.Bytes;
import java.nio.ByteBuffer;

/**
 * What is announced of a block. Its hash names the block.
 *
 * @param parent the hash of the block before
 * @param content the hash of the transactions
 * @param nonce makes the hash start with {@value #WORK_BITS} zero bits
 */
record Header(Bytes parent, Bytes content, long nonce) {
    static final int BYTES = 2 * Hashes.BYTES + Long.BYTES;

    /** About 4,000 hashes, or a few milliseconds. */
    static final int WORK_BITS = 12;

    static Header read(ByteBuffer in) {
        return new Header(Hashes.read(in, Hashes.BYTES), Hashes.read(in, Hashes.BYTES), in.getLong());
    }

    static Header mine(Bytes parent, Bytes content) {
        Header header = new Header(parent, content, 0);
        while (!header.hasWork()) {
            header = new Header(parent, content, header.nonce + 1);
        }
        return header;
    }

    byte[] bytes() {
        return ByteBuffer.allocate(BYTES)
                .put(parent.toArray())
                .put(content.toArray())
                .putLong(nonce)
                .array();
    }

    Bytes hash() {
        return Hashes.of(bytes());
    }

    boolean hasWork() {
        return Integer.numberOfLeadingZeros(ByteBuffer.wrap(hash().toArray()).getInt()) >= WORK_BITS;
    }
}
