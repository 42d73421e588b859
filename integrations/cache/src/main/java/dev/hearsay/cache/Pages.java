package dev.hearsay.cache;

import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the invalidations that overflow a heartbeat, in a ring of facts. Unlike a reply to a request, a fact is still
 * available after a job has evicted many keys and left. If the state refuses a page, its readers treat it as lost: see
 * {@link Gaps}. Not thread-safe.
 */
final class Pages {
    /** Invalidations in a page, which then takes 6 KiB. */
    static final int SIZE = 512;

    /** Enough for a transaction with 10,000 evictions, each of which is repeated after the commit. */
    static final int SLOTS = 64;

    private final Group group;
    private final InvalidationLog log;

    /** For each page in the state, the number of its last invalidation. */
    private final NavigableMap<Long, Long> published = new TreeMap<>();

    Pages(Group group, InvalidationLog log) {
        this.group = group;
        this.log = log;
    }

    /** Returns the member's page with the invalidation that follows the position, or null if it is not here. */
    static @Nullable Batch read(Group group, String member, Position position) {
        byte[] fact = group.fact(member, key(group, position.sequence() / SIZE));
        Batch page = fact == null ? null : Batch.decode(fact);
        return page != null
                        && page.start().session() == position.session()
                        && page.start().sequence() <= position.sequence()
                        && position.sequence() < page.end()
                ? page
                : null;
    }

    static String keyPrefix(Group group) {
        return "hearsay.cache-page/" + group.name() + "/";
    }

    private static String key(Group group, long page) {
        return keyPrefix(group) + page % SLOTS;
    }

    boolean hasExpired() {
        return !published.isEmpty() && published.firstEntry().getValue() <= log.expired();
    }

    /** Removes the expired pages, and writes those that the next heartbeat needs. */
    void update() {
        while (hasExpired()) {
            var _ = group.cluster()
                    .state()
                    .removeFact(key(group, published.pollFirstEntry().getKey()));
        }
        long covered =
                published.isEmpty() ? log.expired() : published.lastEntry().getValue();
        if (log.position().sequence() - covered <= InvalidationLog.MAX_RECENT) {
            return;
        }
        Batch rest = log.after(covered - covered % SIZE);
        long start = rest.start().sequence();
        while (start < rest.end()) {
            long page = start / SIZE;
            long end = Math.min(rest.end(), (page + 1) * SIZE);
            Batch content = new Batch(new Position(rest.start().session(), start), rest.between(start, end));
            var _ = group.cluster().state().fact(key(group, page), content.encode());
            published.put(page, end);
            start = end;
        }
    }
}
