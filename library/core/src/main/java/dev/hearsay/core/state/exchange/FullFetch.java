package dev.hearsay.core.state.exchange;

import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateFrame;
import org.jspecify.annotations.Nullable;

/** Fetches all of a member's entries in the order of their ids. If it breaks off, it can be resumed with any member. */
final class FullFetch extends Fetch {
    /** Whether the first part came earlier, and perhaps from another member. */
    final boolean resumed;

    private @Nullable EntryId last;

    FullFetch(ExchangeContext context, Member with, @Nullable FullFetch interrupted) {
        super(context, with);
        chunked = true;
        if (interrupted != null) {
            last = interrupted.last;
            fetched = interrupted.fetched;
        }
        resumed = last != null;
    }

    /** Returns whether the next chunk is the first. */
    boolean isAtStart() {
        return last == null;
    }

    void fetchNext(Outbox out) {
        stream = context.sending().request(with.address(), new StateFrame.FetchAll(last), out);
    }

    @Override
    void advance(StateFrame.Chunk chunk, Outbox out) {
        total = chunk.total();
        done = !chunk.more() || chunk.entries().isEmpty();
        if (!done) {
            last = chunk.entries().get(chunk.entries().size() - 1).id();
            reportProgress(out);
            fetchNext(out);
        }
    }
}
