package dev.hearsay.agent.dns;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRecordType;
import org.jspecify.annotations.Nullable;

/**
 * What follows the header of a query.
 *
 * @param name in the client's letter case, with the final dot
 * @param type the type of the wanted records
 * @param dnsClass their class
 * @param edns null if the query has no OPT record
 */
record Query(
        String name,
        DnsRecordType type,
        int dnsClass,
        @Nullable Edns edns) {
    /** The longest query that is read. A name has at most 255 bytes, which leaves room for cookies and padding. */
    static final int MAX_BYTES = 1024;

    /** What every client takes over UDP (RFC 1035, 4.2.1). */
    static final int MIN_UDP_BYTES = 512;

    /** The longest response over UDP, whatever the client offers. HAProxy's manual advises against more. */
    static final int MAX_UDP_BYTES = 8192;

    /** The content of an OPT record (RFC 6891). */
    record Edns(int version, int udpBytes, boolean dnssecOk) {
        static final int DNSSEC_OK = 0x8000;
    }

    /** Reads a message from its four counts on. Returns null if it is malformed. */
    static @Nullable Query read(ByteBuf in) {
        if (in.writerIndex() > MAX_BYTES || in.readUnsignedShort() != 1) {
            return null;
        }
        int records = in.readUnsignedShort() + in.readUnsignedShort() + in.readUnsignedShort();
        try {
            String name = readName(in);
            DnsRecordType type = DnsRecordType.valueOf(in.readUnsignedShort());
            return new Query(name, type, in.readUnsignedShort(), readEdns(in, records));
        } catch (DecoderException | IndexOutOfBoundsException | IllegalArgumentException e) {
            return null;
        }
    }

    /** The response repeats the question byte for byte, so the name must survive as text. A label with a dot in it would not. */
    private static String readName(ByteBuf in) {
        int start = in.readerIndex();
        String name = DefaultDnsRecordDecoder.decodeName(in);
        MessageWriter again = new MessageWriter();
        if (!DnsNames.fits(name) || !again.name(name).buffer().equals(in.slice(start, in.readerIndex() - start))) {
            throw new CorruptedFrameException("the question has no plain name");
        }
        return name;
    }

    private static @Nullable Edns readEdns(ByteBuf in, int records) {
        Edns edns = null;
        for (int i = 0; i < records; i++) {
            String owner = DefaultDnsRecordDecoder.decodeName(in);
            int type = in.readUnsignedShort();
            int dnsClass = in.readUnsignedShort();
            int ttl = in.readInt();
            in.skipBytes(in.readUnsignedShort());
            if (type == DnsRecordType.OPT.intValue()) {
                if (edns != null || !owner.equals(DnsNames.ROOT)) {
                    throw new CorruptedFrameException("a message has at most one OPT record, at the root");
                }
                edns = new Edns((ttl >> 16) & 0xff, dnsClass, (ttl & Edns.DNSSEC_OK) != 0);
            }
        }
        return edns;
    }

    /** How long the response may be over UDP. */
    int udpBytes() {
        return edns == null ? MIN_UDP_BYTES : Math.max(MIN_UDP_BYTES, Math.min(edns.udpBytes(), MAX_UDP_BYTES));
    }
}
