package dev.hearsay.agent.dns;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** The counters of one DNS server. Thread-safe. */
final class DnsFigures {
    final AtomicLong queries = new AtomicLong();
    final AtomicLong malformed = new AtomicLong();
    final AtomicLong truncated = new AtomicLong();
    /** Packets that stayed unanswered because the socket could not send. */
    final AtomicLong dropped = new AtomicLong();
    /** Connections that were closed to make room. */
    final AtomicLong displaced = new AtomicLong();

    Map<String, Long> byName() {
        Map<String, Long> figures = new LinkedHashMap<>();
        figures.put("dns_displaced", displaced.get());
        figures.put("dns_dropped", dropped.get());
        figures.put("dns_malformed", malformed.get());
        figures.put("dns_queries", queries.get());
        figures.put("dns_truncated", truncated.get());
        return figures;
    }
}
