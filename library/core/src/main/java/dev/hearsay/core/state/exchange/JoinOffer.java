package dev.hearsay.core.state.exchange;

import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.merge.Chunks;
import dev.hearsay.core.state.spread.Partners;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Chooses who gets the writes from before a join, which nobody has heard of: the seed, or else other members in turn. */
public final class JoinOffer {
    /** A guess: a few may be leaving, but a full state makes all refuse. */
    private static final int MAX_TRIES = 8;

    private final ExchangeContext context;
    private final Partners partners;
    private final Push push;

    /** The members that were offered the writes; empty once one has taken them. */
    private final Set<String> tried = new HashSet<>();

    /** The writes are due even if a member that is leaving has confirmed them. */
    private List<Entry> own = List.of();

    /** The process that got the last offer. */
    private @Nullable Member receiver;

    private long joinedAt;

    public JoinOffer(ExchangeContext context) {
        this.context = context;
        this.partners = context.partners();
        this.push = context.offers();
    }

    /** Offers the writes to the seed, which is null if it takes no part. */
    public void onJoined(@Nullable Member seed, long now, Outbox out) {
        joinedAt = now;
        if (receiver != null && !partners.latestProcess(receiver, now).address().equals(receiver.address())) {
            // The offer went to a former address, and would only time out.
            push.cancel();
        }
        if (!push.isUnderWay()) {
            if (tried.isEmpty()) {
                // The newest first: the others may have older ones from an earlier process, and one chunk may not hold
                // all.
                own = Chunks.first(context.unreplicated().entries().descendingSet());
            }
            tried.clear();
            offer(seed, out);
        }
    }

    private void offer(@Nullable Member preferred, Outbox out) {
        boolean due = !own.isEmpty() && tried.size() < MAX_TRIES;
        Member to = due && preferred == null ? partners.pickExcept(tried) : preferred;
        if (due && to != null) {
            tried.add(to.name());
            receiver = preferred == null ? partners.latestProcess(to, joinedAt) : to;
            push.offer(receiver.address(), own, false, out);
        } else {
            end();
        }
    }

    private void end() {
        tried.clear();
        own = List.of();
        receiver = null;
    }

    /** Takes the outcome of any offer. */
    public void onOffered(Push.Outcome outcome, Outbox out) {
        if (outcome == Push.Outcome.TAKEN) {
            end();
        } else if (outcome != Push.Outcome.UNRELATED && !tried.isEmpty()) {
            offer(null, out);
        }
    }
}
