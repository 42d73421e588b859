package dev.hearsay.node.runtime;

import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.StreamFailure;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.wire.Trailer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A driver's joins under way, by number. It also notes whether a seed knows another member under this node's name. The
 * core reports that only to listeners, but the caller of {@code join} must learn of it: a node whose name is taken has
 * not joined.
 */
public final class PendingJoins {
    private final Map<Long, Waiting> open = new HashMap<>();
    private long last;

    /**
     * The outcome of a join through one address.
     *
     * @param members the live members known then; 0 if it failed
     * @param error what went wrong, for people; empty if nothing did
     * @param failure why the stream failed; null if it did not
     * @param holder the member that has this node's name according to the seed; null if there is none
     */
    public record Outcome(
            int members,
            String error,
            SeedAnswer kind,
            @Nullable StreamFailure failure,
            @Nullable Holder holder) {
        /** Returns whether this node itself answered. */
        public boolean self() {
            return kind == SeedAnswer.SELF;
        }
    }

    /**
     * A live member with this node's name at another address.
     *
     * @param displaced whether another live member has that address too, so that the holder cannot be there
     */
    public record Holder(Address address, boolean displaced) {}

    private static final class Waiting {
        private final Consumer<Outcome> onDone;
        private @Nullable Holder holder;
        private boolean self;
        private SeedAnswer ifFailed = SeedAnswer.ABSENT;

        Waiting(Consumer<Outcome> onDone) {
            this.onDone = onDone;
        }
    }

    /** Registers a join, and returns its number, 1 or more. */
    public long begin(Consumer<Outcome> onDone) {
        open.put(++last, new Waiting(onDone));
        return last;
    }

    /** Forgets a join whose outcome nobody waits for. */
    public void abandon(long join) {
        open.remove(join);
    }

    /** Notes that a join's request has arrived at this node itself. */
    public void reachedSelf(long join) {
        Waiting waiting = open.get(join);
        if (waiting != null) {
            waiting.self = true;
        }
    }

    /** Notes what the driver knows about a join that is about to fail. */
    public void failsAs(long join, SeedAnswer kind) {
        Waiting waiting = open.get(join);
        if (waiting != null) {
            waiting.ifFailed = kind;
        }
    }

    /**
     * Searches a seed's reply for a live member with our name at another address. One that has announced a restart does
     * not count.
     */
    public void inspect(long join, Member self, StreamMessage reply) {
        Waiting waiting = open.get(join);
        if (waiting == null || !(reply instanceof StreamMessage.PushPull state)) {
            return;
        }
        for (MemberClaim claim : state.claims()) {
            if (claim.node().equals(self.name())
                    && claim.state().live()
                    && !claim.address().equals(self.address())
                    && Trailer.decode(claim.meta()).restartSeconds() == 0) {
                waiting.holder = new Holder(claim.address(), isDisplaced(claim, state.claims()));
            }
        }
    }

    /** Reports the outcome, if the event ends a join. */
    public void on(Event event) {
        if (event instanceof Event.SeedJoined joined) {
            Waiting waiting = open.remove(joined.join());
            if (waiting != null) {
                waiting.onDone.accept(new Outcome(
                        joined.members(),
                        "",
                        waiting.self ? SeedAnswer.SELF : SeedAnswer.JOINED,
                        null,
                        waiting.holder));
            }
        } else if (event instanceof Event.SeedFailed failed) {
            Waiting waiting = open.remove(failed.join());
            if (waiting != null) {
                SeedAnswer kind = switch (failed.failure()) {
                    case DENIED -> SeedAnswer.REFUSED_POLICY;
                    case REFUSED -> waiting.ifFailed == SeedAnswer.ABSENT ? SeedAnswer.PORT_CLOSED : waiting.ifFailed;
                    default -> waiting.ifFailed;
                };
                waiting.onDone.accept(
                        new Outcome(0, explain(failed.failure(), failed.detail()), kind, failed.failure(), null));
            }
        }
    }

    /** Explains a failure. memberlist closes a stranger's stream without giving a reason, so we suggest one. */
    private static String explain(StreamFailure failure, String detail) {
        String told = failure == StreamFailure.DENIED ? Mismatch.explainRefusal(detail) : detail;
        String text = failure.text() + (told.isEmpty() ? "" : ": " + told);
        return failure == StreamFailure.CLOSED
                ? text + "; it may have another label, or not be a cluster member at all"
                : text;
    }

    private static boolean isDisplaced(MemberClaim holder, List<MemberClaim> claims) {
        return claims.stream()
                .anyMatch(claim -> claim.state().live()
                        && claim.address().equals(holder.address())
                        && !claim.node().equals(holder.node()));
    }
}
