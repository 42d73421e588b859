package dev.hearsay.node.runtime;

import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.membership.Claim;
import dev.hearsay.core.membership.Member;
import dev.hearsay.wire.Trailer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The joins under way, by number: who waits for each, and whether its seed knows somebody else under our name.
 *
 * <p>The node reports a conflict to its listeners; here it becomes the answer to whoever called join, because a node that
 * nobody takes for itself has not joined.
 */
public final class PendingJoins {
    private final Map<Long, Waiting> open = new HashMap<>();
    private long last;

    /**
     * How a join through one address went.
     *
     * @param members live members known then; 0 if it failed
     * @param error for a person what went wrong; empty if nothing did
     * @param self whether it was this node itself that answered
     * @param holder where this node's name belongs to somebody else, in the eyes of whoever answered; null if it does not
     */
    public record Outcome(
            int members,
            String error,
            boolean self,
            @Nullable Holder holder) {
        public static Outcome failed(String error) {
            return new Outcome(0, error, false, null);
        }
    }

    /**
     * A live member of this node's name at another address.
     *
     * @param address there
     * @param displaced whether another live member is there, too: then the holder itself cannot be
     */
    public record Holder(Address address, boolean displaced) {}

    private static final class Waiting {
        private final Consumer<Outcome> onDone;
        private @Nullable Holder holder;
        private boolean self;

        Waiting(Consumer<Outcome> onDone) {
            this.onDone = onDone;
        }
    }

    /** A new join; returns its number, 1 or more. */
    public long begin(Consumer<Outcome> onDone) {
        open.put(++last, new Waiting(onDone));
        return last;
    }

    /** Forgets a join: its outcome interests nobody any more. */
    public void abandon(long join) {
        open.remove(join);
    }

    /** The request of that join has arrived at this node itself. */
    public void reachedSelf(long join) {
        Waiting waiting = open.get(join);
        if (waiting != null) {
            waiting.self = true;
        }
    }

    /** Looks at what the seed of a join knows, for a live member of our name at another address that does not restart here. */
    public void inspect(long join, Member self, StreamMessage reply) {
        Waiting waiting = open.get(join);
        if (waiting == null || !(reply instanceof StreamMessage.PushPull state)) {
            return;
        }
        for (Claim claim : state.claims()) {
            if (claim.node().equals(self.name())
                    && claim.state().live()
                    && !claim.address().equals(self.address())
                    && Trailer.decode(claim.meta()).restartSeconds() == 0) {
                waiting.holder = new Holder(claim.address(), isDisplaced(claim, state.claims()));
            }
        }
    }

    /** Tells whoever waits, if the event is about a join. */
    public void on(Event event) {
        if (event instanceof Event.SeedJoined joined) {
            Waiting waiting = open.remove(joined.join());
            if (waiting != null) {
                waiting.onDone.accept(new Outcome(joined.members(), "", waiting.self, waiting.holder));
            }
        } else if (event instanceof Event.SeedFailed failed) {
            Waiting waiting = open.remove(failed.join());
            if (waiting != null) {
                waiting.onDone.accept(Outcome.failed(explain(failed.failure(), failed.detail())));
            }
        }
    }

    /** memberlist hangs up on a stranger without a word: what that means is for us to say. */
    private static String explain(StreamFailure failure, String detail) {
        String told = failure == StreamFailure.DENIED ? Mismatch.explainRefusal(detail) : detail;
        String text = failure.text() + (told.isEmpty() ? "" : ": " + told);
        return failure == StreamFailure.CLOSED
                ? text + "; it may have another label, or be no member of anything"
                : text;
    }

    private static boolean isDisplaced(Claim holder, List<Claim> claims) {
        return claims.stream()
                .anyMatch(claim -> claim.state().live()
                        && claim.address().equals(holder.address())
                        && !claim.node().equals(holder.node()));
    }
}
