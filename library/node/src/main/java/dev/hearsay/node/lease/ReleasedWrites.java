package dev.hearsay.node.lease;

import dev.hearsay.node.lease.LeaseMessage.Marked;
import dev.hearsay.node.lease.LeaseMessage.Settled;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.state.transfer.StateFetches;
import dev.hearsay.node.state.transfer.StateFetches.Mark;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A voter's part in passing writes from one holder to the next. The voter fetches the state of each holder that releases a
 * lock, and marks its later votes for that lock with a state that includes those writes. {@link Acquisition} is the
 * candidate's part.
 *
 * <p>A vote never waits for a fetch, so the fetch overlaps with the next election. Only the mark comes later. On the loop.
 */
final class ReleasedWrites {
    /** The votes that wait for a fetch. Claims are one scope, because their names overlap. */
    record Scope(boolean claims, String lease) {
        static final Scope CLAIMS = new Scope(true, "");
        static final Scope ALL_LEASES = of("");

        static Scope of(String lease) {
            return new Scope(false, lease);
        }
    }

    private final NodeLoop loop;
    private final StateFetches fetches;
    private final BiConsumer<String, LeaseMessage> send;

    /** Completes when the fetches so far have ended. A scope without fetches has no entry. */
    private final Map<Scope, CompletableFuture<Void>> fetching = new HashMap<>();

    ReleasedWrites(NodeLoop loop, StateFetches fetches, BiConsumer<String, LeaseMessage> send) {
        this.loop = loop;
        this.fetches = fetches;
        this.send = send;
    }

    /** Fetches a member's state, for as long as that is wanted and the member answers. */
    void fetch(Scope scope, String member, Mark mark, BooleanSupplier wanted) {
        if (!fetches.includes(mark)) {
            CompletableFuture<Void> ended = new CompletableFuture<>();
            CompletableFuture<Void> all = fetching.merge(scope, ended, CompletableFuture::allOf);
            var _ = all.thenRun(() -> fetching.remove(scope, all));
            fetches.await(member, mark, wanted, fetched -> ended.complete(null));
        }
    }

    /** Returns the mark for a vote. After {@link Mark#PENDING}, the candidate gets the mark in a message of its own. */
    Mark markVote(Scope scope, String candidate, long attempt) {
        CompletableFuture<?>[] open = (scope.claims ? Stream.of(scope) : Stream.of(scope, Scope.ALL_LEASES))
                .map(fetching::get)
                .filter(Objects::nonNull)
                .toArray(CompletableFuture<?>[]::new);
        if (open.length == 0) {
            return fetches.mark();
        }
        var _ = CompletableFuture.allOf(open)
                .thenRun(() ->
                        loop.command(() -> send.accept(candidate, Marked.of(new Settled(attempt), fetches.mark()))));
        return Mark.PENDING;
    }
}
