package dev.hearsay.core.state.exchange;

import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateFrame;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fetches entries from one member, page by page: those with given hashes, or all in the order of their ids. It has no
 * deadline: only a stream that fails or falls silent ends it. A pull of all entries can then be resumed with any member.
 */
final class Pull {
    /** Up to this many entries travel in packets, more over a stream. A guess. */
    static final int PACKET_ENTRIES = 24;

    /** Hashes in one request over a stream. */
    private static final int MAX_PAGE_HASHES = 8192;

    /** Entries in a {@linkplain Surplus sample}. */
    private static final int SAMPLE = 8;

    private final ExchangeContext context;
    private final Member from;

    /** Whether it fetches all entries. */
    final boolean full;

    /** Whether the first part came earlier, and perhaps from another member. */
    final boolean resumed;

    /** The id after which the next page of a full pull begins. */
    private @Nullable EntryId last;

    /** The hashes of the page that is being fetched, and those of later pages. */
    private final Set<Long> page = new LinkedHashSet<>();

    private final Deque<Long> later = new ArrayDeque<>(0);

    /** After a full chunk, twice as many as it held. */
    private int pageHashes = MAX_PAGE_HASHES;

    /** Whether the page is a sample. */
    boolean sampling;

    /** Set when requested entries did not arrive in packets: they may be too long for the path. */
    private boolean overStreams;

    /** Whether an entry of the page has arrived since the last request. */
    private boolean progressed;

    /** The stream that is awaited; 0 if none is. */
    long stream;

    /** The stream of a push that goes first, at most until a tick; 0 if there is none. */
    long yieldsTo;

    /** Whether the entries may take more than one chunk. */
    boolean chunked;

    /** How many entries have come in chunks, and how many are expected in all. */
    private int fetched;

    private int total;
    boolean done;

    /** Pulls the entries with these hashes. */
    Pull(ExchangeContext context, Comparison comparison, List<Long> hashes, boolean sampleFirst) {
        this.context = context;
        this.from = comparison.with;
        this.full = false;
        this.resumed = false;
        overStreams = comparison.overStreams;
        sampling = sampleFirst;
        later.addAll(hashes);
    }

    /** Pulls all entries, or those that an interrupted pull has left. */
    Pull(ExchangeContext context, Member from, @Nullable Pull interrupted) {
        this.context = context;
        this.from = from;
        this.full = true;
        chunked = true;
        if (interrupted != null) {
            last = interrupted.last;
            fetched = interrupted.fetched;
        }
        this.resumed = last != null;
    }

    /** Returns whether the next chunk of a full pull is the first. */
    boolean isAtStart() {
        return last == null;
    }

    /** Requests the next page, or sets {@link #done}. */
    void requestNext(Outbox out) {
        if (full) {
            stream = context.sending().request(from.address(), new StateFrame.FetchAll(last), out);
            return;
        }
        while (page.size() < (sampling ? SAMPLE : pageHashes) && !later.isEmpty()) {
            long hash = later.remove();
            if (!context.state().table().contains(hash)) {
                page.add(hash);
            }
        }
        if (page.isEmpty()) {
            done = true;
        } else if (yieldsTo == 0) {
            requestPage(out);
        }
    }

    private void requestPage(Outbox out) {
        List<Long> hashes = List.copyOf(page);
        if (hashes.stream().anyMatch(context.requested()::isOnItsWay)) {
            // The next tick asks for whatever is still missing.
            return;
        }
        progressed = false;
        context.state().counters().add(Counter.STATE_WANTED, hashes.size());
        if (hashes.size() <= PACKET_ENTRIES && !overStreams && !sampling) {
            context.sending().packet(from.address(), new StateFrame.Want(hashes), out);
        } else {
            stream = context.sending().request(from.address(), new StateFrame.Want(hashes, true), out);
        }
    }

    /** Asks again, over a stream, for what has not come in packets. */
    void retry(Outbox out) {
        overStreams = true;
        yieldsTo = 0;
        requestPage(out);
    }

    /** Notes that an entry has arrived, through this pull or otherwise. */
    void arrived(long hash, Outbox out) {
        if (page.remove(hash)) {
            progressed = true;
            if (page.isEmpty() && stream == 0) {
                requestNext(out);
            }
        }
    }

    /** Goes on if that stream has carried the push that went first. */
    void onAnswered(long answered, Outbox out) {
        if (yieldsTo == answered) {
            yieldsTo = 0;
            requestNext(out);
        }
    }

    boolean isOnItsWay(long hash) {
        return stream != 0 && page.contains(hash);
    }

    /** Returns whether the entries of the page did not all fit into that chunk. */
    boolean overflows(StateFrame.Chunk chunk) {
        return !sampling && chunk.more() && progressed;
    }

    /** Goes on after the awaited chunk, whose entries have been merged. */
    void onChunk(StateFrame.Chunk chunk, Outbox out) {
        int count = chunk.entries().size();
        stream = 0;
        fetched += count;
        if (sampling) {
            sampling = false;
        } else if (full) {
            total = chunk.total();
            done = !chunk.more() || count == 0;
            if (done) {
                return;
            }
            last = chunk.entries().get(count - 1).id();
            reportProgress(out);
        } else if (count == 0 && chunk.more() && !page.isEmpty()) {
            // The entries are on their way through the member that confirms them. The next tick asks again.
            return;
        } else {
            endPage(chunk, out);
        }
        requestNext(out);
    }

    private void endPage(StateFrame.Chunk chunk, Outbox out) {
        if (overflows(chunk)) {
            page.forEach(later::push);
            pageHashes =
                    Math.max(1, Math.min(MAX_PAGE_HASHES, 2 * chunk.entries().size()));
            overStreams = true;
        }
        // An entry that did not come was replaced at the other side. The next exchange finds its successor.
        page.clear();
        total = fetched + later.size();
        if (!later.isEmpty()) {
            chunked = true;
            reportProgress(out);
        }
    }

    void reportProgress(Outbox out) {
        out.emit(new Event.StateProgress(fetched, done ? Math.max(total, fetched) : total, done));
    }
}
