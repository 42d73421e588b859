package dev.hearsay.node.state.watch;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.callback.EventBuffer;
import dev.hearsay.node.runtime.BufferPool;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The news that waits for one watcher. The oldest is kept change by change. Behind that, each key has one place, which
 * holds its latest change. So memory follows the number of keys, however often they change.
 *
 * <p>A <i>transient</i> key came and went while it waited. Its deletion is delivered, because the watcher may have read
 * the key meanwhile. But the state's limits do not bound such keys, so beyond a bound of their own they are dropped.
 *
 * <p>The exact changes and the transient keys of all watchers also share a {@link BufferPool}.
 */
final class ConflatingBuffer implements EventBuffer<StateNews> {
    /** A key's latest news, and the value that the watcher has last been told. */
    private record Latest(StateNews news, @Nullable Bytes told) {
        /** Returns the memory that this takes if the key is transient, and otherwise 0. */
        long transientBytes() {
            if (told != null
                    || !(news instanceof StateNews.Changed last)
                    || last.change().after() != null) {
                return 0;
            }
            return (long) Entry.OVERHEAD_BYTES
                    + last.change().key().length()
                    + requireNonNull(last.change().before()).length();
        }

        StateNews merged() {
            return news instanceof StateNews.Changed last && transientBytes() == 0 ? last.withBefore(told) : news;
        }
    }

    private final int maxExact;
    private final long maxTransientBytes;
    private final BufferPool.Account backlog;
    private final Deque<StateNews> exact = new ArrayDeque<>();
    private final Map<EntryId, Latest> conflated = new LinkedHashMap<>();
    private long transientBytes;

    ConflatingBuffer(int maxExact, long maxTransientBytes, BufferPool.Account backlog) {
        this.backlog = backlog;
        this.maxExact = maxExact;
        this.maxTransientBytes = maxTransientBytes;
    }

    @Override
    public int add(StateNews news) {
        // Later news must not overtake what is conflated.
        if (conflated.isEmpty() && hasExactRoom()) {
            addExact(news);
            return 0;
        }
        EntryId subject = news.subject();
        Latest earlier = conflated.get(subject);
        if (earlier == null) {
            conflated.put(
                    subject,
                    new Latest(
                            news,
                            news instanceof StateNews.Changed first
                                    ? first.change().before()
                                    : null));
            return 0;
        }
        Latest latest = new Latest(news, earlier.told);
        countTransient(-earlier.transientBytes());
        if (latest.transientBytes() > 0
                && (transientBytes + latest.transientBytes() > maxTransientBytes || backlog.isOverdrawn())) {
            conflated.remove(subject);
            return 2;
        }
        countTransient(latest.transientBytes());
        // Merging at once frees the value in between.
        conflated.put(subject, new Latest(latest.merged(), latest.told));
        // Skipped progress is no gap.
        return news instanceof StateNews.Changed ? 1 : 0;
    }

    @Override
    public @Nullable StateNews poll() {
        StateNews next = exact.poll();
        backlog.add(-weight(next));
        while (!conflated.isEmpty() && hasExactRoom()) {
            Iterator<Latest> oldest = conflated.values().iterator();
            Latest latest = oldest.next();
            oldest.remove();
            countTransient(-latest.transientBytes());
            addExact(latest.news);
        }
        return next;
    }

    private boolean hasExactRoom() {
        return exact.isEmpty() || (exact.size() < maxExact && !backlog.isOverdrawn());
    }

    private void addExact(StateNews news) {
        exact.add(news);
        backlog.add(weight(news));
    }

    private void countTransient(long more) {
        transientBytes += more;
        backlog.add(more);
    }

    private static long weight(@Nullable StateNews news) {
        return news instanceof StateNews.Changed changed
                ? Entry.OVERHEAD_BYTES
                        + length(changed.change().key())
                        + length(changed.change().before())
                        + length(changed.change().after())
                : 0;
    }

    private static long length(@Nullable Bytes bytes) {
        return bytes == null ? 0 : bytes.length();
    }

    @Override
    public int size() {
        return exact.size() + conflated.size();
    }

    /** The changes stay in the shared state, so a leave loses nothing by skipping them. */
    @Override
    public int awaited() {
        return 0;
    }
}
