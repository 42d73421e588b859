package dev.hearsay.agent.dns;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.core.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRecordType;
import org.jspecify.annotations.Nullable;

/**
 * The question of a DNS query, and its EDNS options.
 *
 * @param name in the client's letter case, with the final dot
 * @param rawName null unless the text cannot stand for the name. The response repeats the question byte for byte
 * @param type the type of the wanted records
 * @param dnsClass their class
 * @param edns null if the query has no OPT record
 */
record Query(
        String name,
        @Nullable Bytes rawName,
        DnsRecordType type,
        int dnsClass,
        @Nullable Edns edns) {
    /** The longest query that is read. A name has at most 255 bytes, which leaves room for cookies and padding. */
    static final int MAX_BYTES = 1024;

    /** What every client takes over UDP (RFC 1035, 4.2.1). */
    static final int MIN_UDP_BYTES = 512;

    /** The longest response over UDP, whatever the client offers. HAProxy's manual advises against more. */
    static final int MAX_UDP_BYTES = 8192;

    /** The replacement character, which is also what malformed UTF-8 decodes to. */
    private static final String ODD_LABEL = "\uFFFD";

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
            int start = in.readerIndex();
            String name = readName(in);
            Bytes raw = name.contains(ODD_LABEL)
                    ? Bytes.adopt(ByteBufUtil.getBytes(in, start, in.readerIndex() - start))
                    : null;
            DnsRecordType type = DnsRecordType.valueOf(in.readUnsignedShort());
            return new Query(name, raw, type, in.readUnsignedShort(), readEdns(in, records));
        } catch (DecoderException | IndexOutOfBoundsException | IllegalArgumentException e) {
            return null;
        }
    }

    /** A label with a dot, or one that is no UTF-8, reads as {@link #ODD_LABEL}. The first name of a message has no pointer. */
    private static String readName(ByteBuf in) {
        int start = in.readerIndex();
        StringBuilder name = new StringBuilder();
        for (int length = in.readUnsignedByte(); length > 0; length = in.readUnsignedByte()) {
            if (length > DnsNames.MAX_LABEL_BYTES || in.readerIndex() + length - start >= DnsNames.MAX_NAME_BYTES) {
                throw new CorruptedFrameException("the question has a pointer, or its name is too long");
            }
            String label = in.readSlice(length).toString(UTF_8);
            name.append(label.contains(".") || label.contains(ODD_LABEL) ? ODD_LABEL : label)
                    .append('.');
        }
        return name.isEmpty() ? DnsNames.ROOT : name.toString();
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

    /** Returns how many bytes the response may have over UDP. */
    int udpBytes() {
        return edns == null ? MIN_UDP_BYTES : Math.max(MIN_UDP_BYTES, Math.min(edns.udpBytes(), MAX_UDP_BYTES));
    }
}
