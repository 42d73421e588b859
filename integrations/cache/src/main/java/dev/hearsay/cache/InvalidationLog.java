package dev.hearsay.cache;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * This instance's invalidations within the staleness bound. The most recent ones go into the {@link Heartbeat}, which has to fit
 * into one packet, and the others into {@link Pages}. Not thread-safe.
 */
final class InvalidationLog {
    static final int MAX_RECENT = 64;
    static final int MAX_TRUNCATED = 16;

    /** One page less than the ring holds, because the log may begin and end in the middle of a page. */
    static final int MAX_KEPT = (Pages.SLOTS - 1) * Pages.SIZE;

    /** If the log overflows within this time, it keeps no keys for pages for as long. That limits their share of the state's rate. */
    private static final long FLOOD_NANOS = 1_000_000_000;

    private record Logged(Invalidation invalidation, long number, long nanos) {}

    private final long session;
    private final Deque<Logged> kept = new ArrayDeque<>();
    private final Deque<Logged> recent = new ArrayDeque<>();
    /** In ascending order of the numbers. */
    private final Map<Integer, Long> truncated = new LinkedHashMap<>();

    private final long keepNanos;
    private long sequence;
    private long forgotten;
    private long expiredNanos;
    private @Nullable Long floodedNanos;

    InvalidationLog(long session, long keepNanos) {
        this.session = session;
        this.keepNanos = keepNanos;
    }

    void add(Invalidation invalidation, long now) {
        Logged logged = new Logged(invalidation, ++sequence, now);
        kept.add(logged);
        if (kept.size() > MAX_KEPT) {
            expiredNanos = kept.removeFirst().nanos();
            if (now - expiredNanos < FLOOD_NANOS) {
                floodedNanos = now;
            }
        }
        recent.add(logged);
        if (recent.size() > MAX_RECENT) {
            truncate();
        }
    }

    Position position() {
        return new Position(session, sequence);
    }

    /** Returns the number of the last invalidation whose key is no longer kept. */
    long expired() {
        return sequence - kept.size();
    }

    void expire(long now) {
        int limit = floodedNanos != null && now - floodedNanos < FLOOD_NANOS ? MAX_RECENT : MAX_KEPT;
        while (kept.size() > limit || (!kept.isEmpty() && now - kept.getFirst().nanos() > keepNanos)) {
            expiredNanos = kept.removeFirst().nanos();
        }
        while (recent.size() > kept.size()) {
            truncate();
        }
    }

    /** Returns the invalidations after this number, as far as they are kept. */
    Batch after(long number) {
        long start = Math.max(number, expired());
        List<Invalidation> invalidations = new ArrayList<>();
        Iterator<Logged> newestFirst = kept.descendingIterator();
        for (long left = sequence - start; left > 0; left--) {
            invalidations.add(newestFirst.next().invalidation());
        }
        Collections.reverse(invalidations);
        return new Batch(new Position(session, start), invalidations);
    }

    Heartbeat heartbeat(long now, boolean retired, List<Integer> failed, Mode mode, Heartbeat.Sender sender) {
        return new Heartbeat(
                session,
                now,
                retired,
                sequence,
                forgotten,
                new LinkedHashMap<>(truncated),
                recent.stream().map(Logged::invalidation).toList(),
                failed,
                mode,
                sender,
                expired(),
                expired() == 0 ? 0 : now - expiredNanos);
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
