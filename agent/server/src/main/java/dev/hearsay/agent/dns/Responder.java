package dev.hearsay.agent.dns;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Turns the bytes of a query into those of its response: header, errors, EDNS and truncation. One thread. */
record Responder(Zone zone, BooleanSupplier ready, DnsFigures figures) {
    /** The longest message that TCP can frame. */
    static final int MAX_TCP_BYTES = 65_535;

    private static final int PLAIN_UDP_BYTES = 512;
    private static final int HEADER_BYTES = 12;
    private static final int OPT_BYTES = 11;

    private static final int RESPONSE = 0x8000;
    private static final int OPCODE = 0x7800;
    private static final int AUTHORITATIVE = 0x0400;
    private static final int TRUNCATED = 0x0200;
    private static final int RECURSION_DESIRED = 0x0100;
    private static final int CHECKING_DISABLED = 0x0010;
    private static final int CODE = 0x000f;

    /**
     * Returns the response, or null if the message is no query. Two servers that answered responses could keep each other busy for ever.
     *
     * @param maxBytes how long the response to a query may be
     */
    @Nullable ByteBuf respond(ByteBuf message, ToIntFunction<Query> maxBytes) {
        ByteBuf in = message.slice();
        if (in.readableBytes() < HEADER_BYTES || (in.getShort(Short.BYTES) & RESPONSE) != 0) {
            figures.malformed.incrementAndGet();
            return null;
        }
        int id = in.readUnsignedShort();
        int flags = RESPONSE | (in.readUnsignedShort() & (OPCODE | RECURSION_DESIRED | CHECKING_DISABLED));
        boolean standard = (flags & OPCODE) == 0;
        Query query = Query.read(in);
        if (query == null) {
            figures.malformed.incrementAndGet();
            DnsResponseCode code = standard ? DnsResponseCode.FORMERR : DnsResponseCode.NOTIMP;
            return Unpooled.copyShort(id, flags | code.intValue(), 0, 0, 0, 0);
        }
        figures.queries.incrementAndGet();
        Answer answer = standard ? answer(query) : Answer.error(DnsResponseCode.NOTIMP);
        int room = maxBytes.applyAsInt(query);
        if (room <= PLAIN_UDP_BYTES) {
            answer = answer.sample(zone.options().udpAnswerLimit());
        }
        return write(flags, query, answer, room).setShort(0, id);
    }

    private Answer answer(Query query) {
        if (query.edns() != null && query.edns().version() != 0) {
            return Answer.error(DnsResponseCode.BADVERS_OR_BADSIG);
        }
        boolean internet = query.dnsClass() == DnsRecord.CLASS_IN || query.dnsClass() == DnsRecord.CLASS_ANY;
        if (!internet || query.type().equals(DnsRecordType.AXFR) || query.type().equals(DnsRecordType.IXFR)) {
            return Answer.error(DnsResponseCode.REFUSED);
        }
        // Before it has joined, a node knows only its own instances. A proxy would drop all others.
        if (!ready.getAsBoolean()) {
            return Answer.error(DnsResponseCode.SERVFAIL);
        }
        return query.rawName() == null ? zone.answer(query.name(), query.type()) : zone.unknown(query.name());
    }

    private ByteBuf write(int echoed, Query query, Answer answer, int maxBytes) {
        MessageWriter writer = new MessageWriter();
        ByteBuf out = writer.buffer().writeZero(HEADER_BYTES);
        if (query.rawName() == null) {
            writer.name(query.name());
        } else {
            out.writeBytes(query.rawName().toArray());
        }
        out.writeShort(query.type().intValue()).writeShort(query.dnsClass());

        Query.Edns edns = query.edns();
        int room = edns == null ? maxBytes : maxBytes - OPT_BYTES;
        int records = writer.records(answer.records(), room);
        // Many clients always call the first address.
        writer.shuffleAddresses();
        int authority = writer.records(answer.authority(), room);
        int additional = writer.records(answer.additional(), room);
        int code = answer.code().intValue();
        if (edns != null) {
            writer.name(DnsNames.ROOT);
            out.writeShort(DnsRecordType.OPT.intValue()).writeShort(Query.MAX_BYTES);
            // The upper bits of the code, version 0, the flags, and no options.
            out.writeByte(code >> 4)
                    .writeByte(0)
                    .writeShort(edns.dnssecOk() ? Query.Edns.DNSSEC_OK : 0)
                    .writeShort(0);
            additional++;
        }

        int flags = echoed | (code & CODE) | (answer.authoritative() ? AUTHORITATIVE : 0);
        // Missing additional records are no truncation: the client can ask for them (RFC 2181, 9).
        if (records < answer.records().size() || authority < answer.authority().size()) {
            figures.truncated.incrementAndGet();
            flags |= TRUNCATED;
        }
        int end = out.writerIndex();
        out.writerIndex(Short.BYTES).writeShort(flags).writeShort(1);
        return out.writeShort(records)
                .writeShort(authority)
                .writeShort(additional)
                .writerIndex(end);
    }
}
