package dev.hearsay.agent.dns;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Writes the fields of one message, and compresses its names (RFC 1035, 4.1.4). Netty's encoder does not compress: 512 bytes would hold 14
 * addresses of {@code web.service.consul} instead of 29.
 */
final class MessageWriter {
    private static final int POINTER = 0xc000;
    private static final int MAX_POINTER_OFFSET = 0x3fff;

    private final ByteBuf out = Unpooled.buffer();

    /** Where names begin. Letter case counts, because HAProxy compares a target with the owner of its address byte for byte. */
    private final Map<String, Integer> offsets = new HashMap<>();

    /** Where the data of each A and AAAA record begins. */
    private final Map<DnsRecordType, List<Integer>> addresses = new HashMap<>(4);

    ByteBuf buffer() {
        return out;
    }

    /** Writes a name, and points to an earlier copy of its longest known suffix. */
    MessageWriter name(String name) {
        return write(name, true);
    }

    /** Writes a name in full. Later names may point to it. */
    MessageWriter fullName(String name) {
        return write(name, false);
    }

    private MessageWriter write(String name, boolean compress) {
        String rest = name;
        for (String label : DnsNames.labels(name)) {
            Integer known = offsets.get(rest);
            if (compress && known != null) {
                out.writeShort(POINTER | known);
                return this;
            }
            if (out.writerIndex() <= MAX_POINTER_OFFSET) {
                offsets.putIfAbsent(rest, out.writerIndex());
            }
            byte[] bytes = label.getBytes(UTF_8);
            out.writeByte(bytes.length).writeBytes(bytes);
            rest = rest.substring(label.length() + 1);
        }
        out.writeByte(0);
        return this;
    }

    /** Writes records as long as the message stays within {@code maxBytes}. Returns how many fit. */
    int records(List<ResourceRecord> records, int maxBytes) {
        for (int i = 0; i < records.size(); i++) {
            int start = out.writerIndex();
            ResourceRecord record = records.get(i);
            int place = record(record);
            if (out.writerIndex() > maxBytes) {
                out.writerIndex(start);
                offsets.values().removeIf(offset -> offset >= start);
                return i;
            }
            if (record instanceof ResourceRecord.Address) {
                addresses
                        .computeIfAbsent(record.type(), type -> new ArrayList<>())
                        .add(place);
            }
        }
        return records.size();
    }

    /**
     * Shuffles the addresses that have been written, which must have one owner. It swaps their bytes in place, so a truncated response
     * has the same records in any order.
     */
    void shuffleAddresses() {
        shuffle(DnsRecordType.A, Integer.BYTES);
        shuffle(DnsRecordType.AAAA, 4 * Integer.BYTES);
    }

    private void shuffle(DnsRecordType type, int bytes) {
        List<Integer> places = addresses.getOrDefault(type, List.of());
        for (int last = places.size() - 1; last > 0; last--) {
            int one = places.get(last);
            int other = places.get(ThreadLocalRandom.current().nextInt(last + 1));
            for (int at = 0; at < bytes; at += Integer.BYTES) {
                int kept = out.getInt(one + at);
                out.setInt(one + at, out.getInt(other + at)).setInt(other + at, kept);
            }
        }
    }

    /** Returns where the record's data begins. */
    private int record(ResourceRecord record) {
        name(record.owner());
        out.writeShort(record.type().intValue()).writeShort(DnsRecord.CLASS_IN).writeInt(ResourceRecord.TTL);
        int data = out.writeShort(0).writerIndex();
        record.writeData(this);
        out.setShort(data - Short.BYTES, out.writerIndex() - data);
        return data;
    }
}
