package dev.hearsay.node.state.transfer;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateConfig;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What an exchange with another member needs of this member's copy of the state. On the loop, unless said otherwise. */
public interface LocalReplica {
    /** Any thread. */
    StateConfig config();

    SharedState core();

    /** Returns all entries, with the changes of this turn. */
    NavigableMap<EntryId, Entry> entries();

    /** Returns the published value under an id; null if there is none. Any thread. */
    @Nullable Bytes value(EntryId id);

    /** Returns the cluster's time, in milliseconds since 1970. Any thread. */
    long poolMillis();

    /** Returns what this member may have beyond the ready members, while it starts. */
    RecentEntries recentEntries();

    /** Returns whether this node has caught up with another member, or has none to catch up with. */
    boolean hasCaughtUp();

    /** Returns whether the node has some chunks of its first state, and lacks others. Any thread. */
    boolean isInFirstFetch();

    /** Returns whether no fetch is under way, and no chunk has arrived for so long. */
    boolean isFetchIdleFor(long nanos);

    /** See {@link dev.hearsay.api.State#caughtUp(String)}. Unlike that, it does not wait until the member may read. */
    CompletableFuture<Void> caughtUp(String member);
}
