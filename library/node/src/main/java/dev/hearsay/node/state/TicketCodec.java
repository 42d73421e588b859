package dev.hearsay.node.state;

import dev.hearsay.core.state.merge.OwnShares;
import java.nio.ByteBuffer;

/** Encodes a ticket of {@link OwnShares}, as docs/internals/wire.md describes. Readers ignore further bytes. */
final class TicketCodec {
    private TicketCodec() {}

    static byte[] encode(long[] ticket) {
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + ticket.length * Long.BYTES);
        out.putInt(ticket.length).asLongBuffer().put(ticket);
        return out.array();
    }

    /** Returns an empty ticket for malformed bytes. */
    static long[] decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int count = bytes.length < Integer.BYTES ? 0 : in.getInt();
        boolean fits = count >= 0 && count <= Math.min(OwnShares.MAX_TICKET_SHARES, in.remaining() / Long.BYTES);
        long[] ticket = new long[fits ? count : 0];
        in.asLongBuffer().get(ticket);
        return ticket;
    }
}
