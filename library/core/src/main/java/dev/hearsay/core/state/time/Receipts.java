package dev.hearsay.core.state.time;

import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.merge.StateContext;
import dev.hearsay.core.state.spread.Partners;
import dev.hearsay.core.state.spread.Sending;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the time up to which all members have all deletions, so that a crowded state can drop their tombstones.
 *
 * <p>A member that has caught up with every other member since 10:00 has every deletion from before 10:00, and tells
 * all members so in a receipt. The earliest of all receipts is the answer. Receipts are sent only while some member's
 * state is nearly full, or has many {@link EndedSubscriptions}.
 *
 * <p>An absent member may hold deleted values. Nobody catches up with that member, so all receipts stand still until
 * it returns, or has been away for the least age of a tombstone. A member that has left without a store holds nothing.
 * Members of earlier releases send no receipts, so no tombstone goes that they would keep.
 */
public final class Receipts {
    /** Random exchanges take five minutes to reach so many members. Larger pools drop tombstones by age alone. */
    private static final int MAX_MEMBERS = 64;

    /** The pause between receipts, in exchange intervals. */
    private static final int PAUSE_INTERVALS = 5;

    /** One of so many receipts is expected to arrive. */
    private static final int TRIES = 3;

    private enum Status {
        LIVE,
        /** It may return with its entries. */
        ABSENT,
        /** It has left for good, but its last deletions may still be only at its heir. */
        LEFT,
        /** This node has caught up with all possible heirs. */
        RELEASED
    }

    private static final class Peer {
        final int process;
        final long listedAt;
        Status status = Status.LIVE;
        long liveAt;

        /** This node has all that had ended at the member by this stamp. */
        long fetchedUpTo;

        StateFrame.@Nullable Receipt receipt;

        Peer(int process, long listedAt) {
            this.process = process;
            this.listedAt = listedAt;
        }

        long confirmedUpTo() {
            return Math.min(fetchedUpTo, receipt == null ? 0 : receipt.upTo());
        }
    }

    private final HybridClock clock;
    private final Partners partners;
    private final Sending sending;
    private final long pauseNanos;
    private final long absenceMillis;

    /** By name: the live members, and those that have gone within {@link #absenceMillis}. */
    private final Map<String, Peer> peers = new LinkedHashMap<>();

    private boolean stored;

    /** Whether the store comes from a cluster that this process has not met yet. */
    private boolean awaitsCluster;

    private boolean active;
    private long startedAt;
    private long reviewedAt;
    private long reviewedVersion;
    private long askedUntil;
    private long nextReceiptAt;
    private int steps;
    private long confirmed;

    public Receipts(StateContext context, Partners partners, Sending sending) {
        this.clock = context.clock();
        this.partners = partners;
        this.sending = sending;
        this.pauseNanos = PAUSE_INTERVALS * context.config().exchangeNanos();
        this.absenceMillis = TombstoneCollector.minAgeMillis(context.config());
    }

    /** Notes that this node has a store, and whether that was ever in sync with another member. */
    public void onRestored(boolean wasShared) {
        stored = true;
        awaitsCluster = wasShared;
    }

    public void start(long now) {
        startedAt = now;
        reviewedAt = now;
        askedUntil = now;
        nextReceiptAt = now;
    }

    /** Notes that this node has all that was deleted or had expired at that member by that stamp. */
    void onFetched(String member, long stamp) {
        awaitsCluster = false;
        Peer peer = peers.get(member);
        if (peer != null) {
            peer.fetchedUpTo = stamp;
        }
    }

    void onReceipt(Member from, StateFrame.Receipt receipt, long now) {
        Peer peer = peer(from);
        peer.receipt = receipt;
        peer.liveAt = now;
        if (receipt.nearlyFull()) {
            askedUntil = now + TRIES * pauseNanos;
        }
    }

    /** A new process starts afresh: it may have an older store, or be of an earlier release. */
    private Peer peer(Member member) {
        int process = partners.process(member);
        Peer peer = peers.get(member.name());
        if (peer == null || peer.process != process) {
            peer = new Peer(process, reviewedAt);
            peers.put(member.name(), peer);
        }
        return peer;
    }

    /** Updates {@link #confirmedUpTo}, and sends a receipt if one is due. Called each interval. */
    void onTick(boolean nearlyFull, long horizon, long now, Outbox out) {
        active = (nearlyFull || now - askedUntil < 0) && partners.count(MAX_MEMBERS) < MAX_MEMBERS;
        peers.values().removeIf(peer -> isLongAgo(peer.liveAt, now));
        if (!active) {
            return;
        }
        boolean listChanged = reviewedVersion != partners.version();
        review(now);
        long own = awaitsCluster && !isLongAgo(startedAt, now) ? 0 : stampAt(now);
        confirmed = own;
        for (Peer peer : peers.values()) {
            if (peer.status != Status.RELEASED) {
                // Newcomers do not list an absent member, so this node's receipt stands in for that member's.
                own = Math.min(own, peer.status == Status.LIVE ? peer.fetchedUpTo : peer.confirmedUpTo());
                confirmed = Math.min(confirmed, peer.confirmedUpTo());
            }
        }
        if ((listChanged || now - nextReceiptAt >= 0) && !isAlone()) {
            nextReceiptAt = now + pauseNanos;
            sending.packet(
                    partners.successors(MAX_MEMBERS), new StateFrame.Receipt(own, horizon, nearlyFull, stored), out);
        }
    }

    /** Brings the peers in line with the member list and the clock. */
    private void review(long now) {
        long fetchedFromAll = Long.MAX_VALUE;
        for (Map.Entry<String, Peer> each : peers.entrySet()) {
            Peer peer = each.getValue();
            peer.fetchedUpTo = steps == clock.steps() ? peer.fetchedUpTo : 0;
            if (peer.status == Status.LIVE && !partners.isRunning(each.getKey())) {
                peer.status = Status.ABSENT;
            }
        }
        for (Member member : partners.listed()) {
            if (member.claimed().live()) {
                Peer peer = peer(member);
                peer.status = Status.LIVE;
                peer.liveAt = now;
                fetchedFromAll = Math.min(fetchedFromAll, peer.fetchedUpTo);
            } else if (!isLongAgo(member.since(), now)) {
                onGone(member, peer(member));
            }
        }
        for (Peer peer : peers.values()) {
            if (peer.status == Status.LEFT && fetchedFromAll > stampAt(peer.liveAt)) {
                peer.status = Status.RELEASED;
            }
        }
        steps = clock.steps();
        reviewedAt = now;
        reviewedVersion = partners.version();
    }

    private void onGone(Member member, Peer peer) {
        peer.liveAt = member.since();
        // In a rolling update, a newcomer meets a leaver too briefly for a receipt. The older members know better.
        boolean mayHaveStore =
                peer.receipt == null ? member.since() - peer.listedAt > TRIES * pauseNanos : peer.receipt.stored();
        if (member.claimed() != MemberState.LEFT || mayHaveStore) {
            peer.status = Status.ABSENT;
        } else if (peer.status != Status.RELEASED) {
            peer.status = Status.LEFT;
        }
    }

    private boolean isLongAgo(long time, long now) {
        return (now - time) / 1_000_000 > absenceMillis;
    }

    private long stampAt(long time) {
        return HybridClock.at(clock.wallMillis(time));
    }

    /** Returns the stamp up to which all members have all deletions, if their clocks are exact; 0 if that is unknown. */
    long confirmedUpTo() {
        return active && reviewedVersion == partners.version() && steps == clock.steps() ? confirmed : 0;
    }

    /** Returns a member that is absent, or else one that has not confirmed up to that stamp; null if there is none. */
    @Nullable String awaited(long stamp) {
        String late = null;
        for (Map.Entry<String, Peer> each : peers.entrySet()) {
            Peer peer = each.getValue();
            if (peer.status == Status.ABSENT) {
                return each.getKey();
            } else if (peer.status == Status.LIVE && peer.confirmedUpTo() < stamp) {
                late = each.getKey();
            }
        }
        return late;
    }

    /** Returns whether members are sending receipts. */
    boolean isActive() {
        return active;
    }

    /** Returns whether no live member shares state with this node. */
    boolean isAlone() {
        return partners.count(1) == 0;
    }
}
