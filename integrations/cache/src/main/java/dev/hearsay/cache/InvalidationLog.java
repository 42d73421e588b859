package dev.hearsay.cache;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** This instance's invalidations, bounded so that a {@link Heartbeat} fits into one packet. Not thread-safe. */
final class InvalidationLog {
    static final int MAX_RECENT = 64;
    static final int MAX_TRUNCATED = 16;

    private record Logged(Invalidation invalidation, long number, long nanos) {}

    private final long session;
    private final Deque<Logged> recent = new ArrayDeque<>();
    /** In ascending order of the numbers. */
    private final Map<Integer, Long> truncated = new LinkedHashMap<>();

    private final long keepNanos;
    private long sequence;
    private long forgotten;

    InvalidationLog(long session, long keepNanos) {
        this.session = session;
        this.keepNanos = keepNanos;
    }

    void add(Invalidation invalidation, long now) {
        recent.add(new Logged(invalidation, ++sequence, now));
        if (recent.size() > MAX_RECENT) {
            truncate();
        }
    }

    Position position() {
        return new Position(session, sequence);
    }

    Heartbeat heartbeat(long now, boolean retired, List<Integer> failed, Mode mode) {
        while (!recent.isEmpty() && now - recent.getFirst().nanos() > keepNanos) {
            truncate();
        }
        return new Heartbeat(
                session,
                now,
                retired,
                sequence,
                forgotten,
                new LinkedHashMap<>(truncated),
                recent.stream().map(Logged::invalidation).toList(),
                failed,
                mode);
    }

    private void truncate() {
        Logged oldest = recent.removeFirst();
        truncated.remove(oldest.invalidation().cache());
        truncated.put(oldest.invalidation().cache(), oldest.number());
        if (truncated.size() > MAX_TRUNCATED) {
            Iterator<Long> numbers = truncated.values().iterator();
            forgotten = numbers.next();
            numbers.remove();
        }
    }
}
