package dev.hearsay.node.state.transfer;

import static dev.hearsay.wire.binary.Width.I32;

import dev.hearsay.core.state.merge.OwnShares;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.util.List;

/** Encodes a ticket of {@link OwnShares}, as library/wire/design/wire-format.md describes. Readers ignore further bytes. */
final class TicketCodec {
    private TicketCodec() {}

    static byte[] encode(long[] ticket) {
        return new BinaryWriter().i32(ticket.length).i64(ticket).toArray();
    }

    /** Returns an empty ticket for malformed bytes. */
    static long[] decode(byte[] bytes) {
        List<Long> shares = BinaryReader.readOrNull(bytes, in -> in.list(I32, OwnShares.MAX_TICKET_SHARES, in::i64));
        return shares == null
                ? new long[0]
                : shares.stream().mapToLong(Long::longValue).toArray();
    }
}
