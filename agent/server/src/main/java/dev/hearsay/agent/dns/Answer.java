package dev.hearsay.agent.dns;

import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.List;
import java.util.stream.Stream;

/** The code and the three sections of a response, before truncation. */
record Answer(
        DnsResponseCode code,
        List<ResourceRecord> records,
        List<ResourceRecord> authority,
        List<ResourceRecord> additional) {
    static Answer error(DnsResponseCode code) {
        return new Answer(code, List.of(), List.of(), List.of());
    }

    static Answer of(List<ResourceRecord> records, List<ResourceRecord> additional) {
        return new Answer(DnsResponseCode.NOERROR, records, List.of(), additional);
    }

    /** Returns this answer as the continuation of a CNAME. */
    Answer behind(ResourceRecord alias) {
        return new Answer(
                code, Stream.concat(Stream.of(alias), records.stream()).toList(), authority, additional);
    }

    boolean authoritative() {
        return code.equals(DnsResponseCode.NOERROR) || code.equals(DnsResponseCode.NXDOMAIN);
    }
}
