package dev.hearsay.core.query;

import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.LamportClock;
import dev.hearsay.core.Message;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;

/**
 * Remembers the queries of the last {@value #BUFFER} Lamport times, to tell a new one from a repeat (Serf
 * {@code handleQuery}). Older times cannot be judged, so their queries are dropped.
 */
public final class QueryBuffer {
    /** For how many Lamport times queries are remembered (Serf {@code QueryBuffer}). */
    public static final int BUFFER = 512;

    /** Most queries that are heard at one Lamport time: further ones count as stale. */
    public static final int MAX_AT_ONE_TIME = 1024;

    private final LamportClock clock;
    private final Counters counters;
    private final TreeMap<Long, Set<Integer>> ids = new TreeMap<>();

    /** Creates an empty buffer, whose clock starts at 1. */
    public QueryBuffer(Counters counters) {
        this.clock = new LamportClock(counters);
        this.counters = counters;
    }

    /** Lamport time of the next query. */
    public long time() {
        return clock.time();
    }

    /** The clock of queries. */
    public LamportClock clock() {
        return clock;
    }

    /** Hears a query; returns whether it is new. */
    boolean isNew(Message.Query query) {
        if (!clock.witness(query.time())) {
            return false;
        }
        long oldest = Math.max(clock.newsFrom(), clock.time() - BUFFER);
        ids.headMap(oldest).clear();
        if (query.time() < oldest) {
            counters.count(Counter.QUERIES_STALE);
            return false;
        }
        Set<Integer> same = ids.computeIfAbsent(query.time(), any -> new HashSet<>());
        if (same.contains(query.id())) {
            counters.count(Counter.QUERIES_REPEATED);
            return false;
        }
        if (same.size() >= MAX_AT_ONE_TIME) {
            counters.count(Counter.QUERIES_STALE);
            return false;
        }
        same.add(query.id());
        counters.count(Counter.QUERIES);
        return true;
    }
}
