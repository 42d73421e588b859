package dev.hearsay.examples.coin;

import dev.hearsay.core.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A header and its transactions.
 *
 * @param header commits to the transactions
 * @param transactions in the order in which they apply
 */
record Block(Header header, List<Transaction> transactions) {
    static Block mine(Bytes parent, List<Transaction> transactions) {
        return new Block(Header.mine(parent, Hashes.of(content(transactions))), List.copyOf(transactions));
    }

    /** Returns the block in these bytes, if they are the one with that hash. */
    static Optional<Block> parse(byte[] bytes, Bytes hash) {
        if (bytes.length < Header.BYTES || (bytes.length - Header.BYTES) % Transaction.BYTES != 0) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        Header header = Header.read(in);
        List<Transaction> transactions = new ArrayList<>();
        while (in.hasRemaining()) {
            transactions.add(Transaction.read(in));
        }
        boolean genuine = header.hash().equals(hash) && header.content().equals(Hashes.of(content(transactions)));
        return genuine ? Optional.of(new Block(header, transactions)) : Optional.empty();
    }

    byte[] bytes() {
        byte[] content = content(transactions);
        return ByteBuffer.allocate(Header.BYTES + content.length)
                .put(header.bytes())
                .put(content)
                .array();
    }

    private static byte[] content(List<Transaction> transactions) {
        ByteBuffer out = ByteBuffer.allocate(transactions.size() * Transaction.BYTES);
        transactions.forEach(transaction -> out.put(transaction.bytes()));
        return out.array();
    }
}
