package dev.hearsay.agent.dns;

import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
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

    /** Returns an answer with so many records, chosen at random; 0 keeps all. A CNAME stays, and does not count. */
    Answer sample(int limit) {
        if (limit == 0 || records.size() <= limit) {
            return this;
        }
        int aliases = (int) records.stream()
                .filter(record -> record.type().equals(DnsRecordType.CNAME))
                .count();
        List<ResourceRecord> mixed = new ArrayList<>(records);
        Collections.shuffle(mixed.subList(aliases, mixed.size()), ThreadLocalRandom.current());
        return new Answer(code, mixed.subList(0, Math.min(mixed.size(), aliases + limit)), authority, additional);
    }

    boolean authoritative() {
        return code.equals(DnsResponseCode.NOERROR) || code.equals(DnsResponseCode.NXDOMAIN);
    }
}
