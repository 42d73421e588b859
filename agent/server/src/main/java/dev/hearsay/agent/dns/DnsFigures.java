package dev.hearsay.agent.dns;

import dev.hearsay.agent.NamedCounters;
import java.util.concurrent.atomic.AtomicLong;

/** The counters of one DNS server. Thread-safe. */
final class DnsFigures extends NamedCounters {
    final AtomicLong queries = counter("dns_queries");
    final AtomicLong malformed = counter("dns_malformed");
    final AtomicLong truncated = counter("dns_truncated");
    /** Packets that stayed unanswered because the socket could not send. */
    final AtomicLong dropped = counter("dns_dropped");
    /** Connections that were closed to make room. */
    final AtomicLong displaced = counter("dns_displaced");
}
