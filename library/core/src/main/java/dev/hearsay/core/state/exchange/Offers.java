package dev.hearsay.core.state.exchange;

import dev.hearsay.core.Address;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.merge.Chunks;
import dev.hearsay.core.state.merge.Merging;
import dev.hearsay.core.state.merge.UnreplicatedWrites;
import dev.hearsay.core.state.spread.Partners;
import dev.hearsay.core.state.spread.Sending;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sends other members entries that they have not asked for, one chunk at a time. A member that lacks more fetches the
 * rest itself. If every member sent all that it lacks, a slow link would carry the same entries many times.
 */
public final class Offers {
    /** Members that get the offer of a join at most. A guess: a few may be leaving, but a full state makes all refuse. */
    private static final int MAX_TRIES = 8;

    private final Sending sending;
    private final Partners partners;
    private final UnreplicatedWrites unreplicated;
    private final Merging merging;

    /** The stream of the offer that is under way; 0 if none is. */
    private long stream;

    /** The members that were offered the writes from before a join; empty once one has taken them. */
    private final Set<String> tried = new HashSet<>();

    /** Those writes. They are due even if a member that is leaving has confirmed them. */
    private List<Entry> own = List.of();

    /** The process that got the last of those offers. */
    private @Nullable Member receiver;

    private long joinedAt;

    public Offers(Sending sending, Merging merging, Partners partners, UnreplicatedWrites unreplicated) {
        this.partners = partners;
        this.unreplicated = unreplicated;
        this.sending = sending;
        this.merging = merging;
    }

    /**
     * Offers the first chunk of these entries, unless there are none or an offer is under way.
     *
     * @param packed whether the receiver has shown that it reads packed entries
     * @return the offer's stream; 0 if there is no offer
     */
    long offer(Address to, Iterable<Entry> entries, boolean packed, Outbox out) {
        List<Entry> chunk = stream == 0 ? merging.soundChunk(entries, out) : List.of();
        if (chunk.isEmpty()) {
            return 0;
        }
        stream = sending.request(to, new StateFrame.Offer(Chunks.toSend(chunk, packed), packed), out);
        return stream;
    }

    /** Offers what only this node has to the seed of a join, or to another member if the seed takes no part. */
    public void onJoined(@Nullable Member seed, long now, Outbox out) {
        joinedAt = now;
        if (receiver != null && !partners.latestProcess(receiver, now).address().equals(receiver.address())) {
            // The offer went to a former address, and would only time out.
            stream = 0;
        }
        if (stream == 0) {
            if (tried.isEmpty()) {
                // The newest first: the others may have older ones from an earlier process, and one chunk may not hold
                // all.
                own = Chunks.first(unreplicated.entries().descendingSet());
            }
            tried.clear();
            offerOwn(seed, out);
        }
    }

    private void offerOwn(@Nullable Member preferred, Outbox out) {
        boolean due = !own.isEmpty() && tried.size() < MAX_TRIES;
        Member to = due && preferred == null ? partners.pickExcept(tried) : preferred;
        if (due && to != null) {
            tried.add(to.name());
            receiver = preferred == null ? partners.latestProcess(to, joinedAt) : to;
            offer(receiver.address(), own, false, out);
        } else {
            endJoin();
        }
    }

    private void endJoin() {
        tried.clear();
        own = List.of();
        receiver = null;
    }

    /**
     * Notes that a stream was answered or has failed.
     *
     * @param kept whether the receiver has taken everything, and is not leaving
     */
    public void onEnded(long ended, boolean kept, Outbox out) {
        if (stream != ended) {
            return;
        }
        stream = 0;
        if (kept) {
            endJoin();
        } else if (!tried.isEmpty()) {
            offerOwn(null, out);
        }
    }
}
