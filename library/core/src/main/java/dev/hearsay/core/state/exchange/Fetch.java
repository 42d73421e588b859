package dev.hearsay.core.state.exchange;

import dev.hearsay.core.Event;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.StateFrame;

/** A transfer of entries from another member. It has no deadline: only a stream that fails or falls silent ends it. */
abstract sealed class Fetch permits DifferenceFetch, FullFetch {
    final ExchangeContext context;
    final Member with;
    /** The stream that is awaited; 0 if none is. */
    long stream;
    /** Whether the entries may take more than one chunk. */
    boolean chunked;
    /** How many entries have come in chunks, and how many are expected in all. */
    int fetched;

    int total;
    boolean done;

    Fetch(ExchangeContext context, Member with) {
        this.context = context;
        this.with = with;
    }

    /** Goes on after the awaited chunk, whose entries have been merged. */
    final void onChunk(StateFrame.Chunk chunk, Outbox out) {
        stream = 0;
        fetched += chunk.entries().size();
        advance(chunk, out);
    }

    /** Requests what follows that chunk, or sets {@link #done}. */
    abstract void advance(StateFrame.Chunk chunk, Outbox out);

    final void reportProgress(Outbox out) {
        out.emit(new Event.StateProgress(fetched, done ? Math.max(total, fetched) : total, done));
    }
}
