package dev.hearsay.agent.dns;

import io.netty.handler.codec.dns.DnsRecordType;
import java.net.Inet4Address;
import java.net.InetAddress;

/** A record of the zone. */
sealed interface ResourceRecord {
    /** No cache may keep an answer: it would go on naming a dead instance. */
    int TTL = 0;

    String owner();

    DnsRecordType type();

    void writeData(MessageWriter out);

    /** A or AAAA. */
    record Address(String owner, InetAddress ip) implements ResourceRecord {
        @Override
        public DnsRecordType type() {
            return ip instanceof Inet4Address ? DnsRecordType.A : DnsRecordType.AAAA;
        }

        @Override
        public void writeData(MessageWriter out) {
            out.buffer().writeBytes(ip.getAddress());
        }
    }

    /** CNAME or NS. */
    record Reference(String owner, DnsRecordType type, String target) implements ResourceRecord {
        @Override
        public void writeData(MessageWriter out) {
            out.name(target);
        }
    }

    /** An instance of a service. All have the same priority. */
    record Srv(String owner, int weight, int port, String target) implements ResourceRecord {
        private static final int PRIORITY = 1;

        @Override
        public DnsRecordType type() {
            return DnsRecordType.SRV;
        }

        @Override
        public void writeData(MessageWriter out) {
            out.buffer().writeShort(PRIORITY).writeShort(weight).writeShort(port);
            // RFC 2782 forbids compression here.
            out.fullName(target);
        }
    }

    /** The start of the zone, with Consul's values. */
    record Soa(String owner, int serial) implements ResourceRecord {
        private static final int REFRESH_SECONDS = 3600;
        private static final int RETRY_SECONDS = 600;
        private static final int EXPIRE_SECONDS = 86_400;

        @Override
        public DnsRecordType type() {
            return DnsRecordType.SOA;
        }

        @Override
        public void writeData(MessageWriter out) {
            out.name("ns." + owner).name("hostmaster." + owner);
            out.buffer()
                    .writeInt(serial)
                    .writeInt(REFRESH_SECONDS)
                    .writeInt(RETRY_SECONDS)
                    .writeInt(EXPIRE_SECONDS)
                    .writeInt(TTL);
        }
    }
}
