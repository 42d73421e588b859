package dev.hearsay.core.state.time;

import dev.hearsay.core.Outbox;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.state.HybridClock;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.StateFrame.Receipt.Copies;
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
 * it returns, or has been away for the least age of a tombstone. A member that has announced its end and has left holds nothing.
 * Members of earlier releases send no receipts, so no tombstone goes that they would keep.
 *
 * <p>Data needs more: receipts must {@linkplain #coverAllCopies cover all copies} of the state. No receipt covers a store,
 * whose earlier copy can be restored, or a member that went away before this process joined, and so is not listed. A
 * process that inherits a state therefore waits until an older member vouches that all copies are at live members, or
 * until the longest promised absence is over.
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

    /** Whether this process knows all members that may have the state. The transitions go downward. */
    private enum Knowledge {
        /** No entry has been older than this process, so no member has gone with one before the start. */
        FOUNDER,
        /** The state is older than this process. */
        NEWCOMER,
        /** A member has vouched for the member list, or the longest promised absence is over. */
        INFORMED
    }

    private static final class Peer {
        final int process;
        Status status = Status.LIVE;
        long liveAt;

        /** This node has all that had ended at the member by this stamp. */
        long fetchedUpTo;

        StateFrame.@Nullable Receipt receipt;

        /** Whether the member is known to have no store. */
        boolean storeless;

        /** Whether the member's copy ends with its leave. A leave alone proves nothing, because it may be forced. */
        boolean ends;

        Peer(int process) {
            this.process = process;
        }

        Copies copies() {
            return receipt == null ? Copies.UNCOVERED : receipt.copies();
        }

        long confirmedUpTo() {
            return Math.min(fetchedUpTo, receipt == null ? 0 : receipt.upTo());
        }
    }

    private final HybridClock clock;
    private final Partners partners;
    private final Sending sending;
    private final long pauseNanos;
    private final long minAgeMillis;
    private final long promisedMillis;

    /** By name: the live members, and those that have gone within {@link #promisedMillis}. */
    private final Map<String, Peer> peers = new LinkedHashMap<>();

    private boolean stored;
    private boolean stopping;
    private Knowledge knowledge = Knowledge.FOUNDER;
    private Copies sentCopies = Copies.UNCOVERED;
    private boolean caughtUp;
    private boolean coverAllCopies;
    private boolean active;
    private long startedAt;
    private long inheritedAt;
    private long reviewedVersion;
    private long askedUntil;
    private long nextReceiptAt;
    private int steps;
    private long confirmed;

    /** @param absenceNanos the longest absence after which deleted keys stay deleted */
    public Receipts(StateContext context, Partners partners, Sending sending, long absenceNanos) {
        this.clock = context.clock();
        this.partners = partners;
        this.sending = sending;
        this.pauseNanos = PAUSE_INTERVALS * context.config().exchangeNanos();
        this.minAgeMillis = TombstoneCollector.minAgeMillis(context.config());
        this.promisedMillis = minAgeMillis + absenceNanos / 1_000_000;
    }

    /** Notes that this node has a store. */
    public void onRestored() {
        stored = true;
    }

    /** Notes that this node has taken an entry with that stamp from another member. */
    public void onTaken(long stamp, long now) {
        if (knowledge == Knowledge.FOUNDER && stamp < stampAt(startedAt)) {
            knowledge = Knowledge.NEWCOMER;
            inheritedAt = now;
            coverAllCopies = false;
        }
    }

    public void start(long now) {
        startedAt = now;
        askedUntil = now;
        nextReceiptAt = now;
    }

    /** Notes that this node has all that was deleted or had expired at that member by that stamp. */
    void onFetched(String member, long stamp) {
        Peer peer = peers.get(member);
        if (peer != null) {
            peer.fetchedUpTo = stamp;
        }
    }

    void onReceipt(Member from, StateFrame.Receipt receipt, long now) {
        Peer peer = peer(from);
        peer.receipt = receipt;
        peer.storeless = receipt.copies() != Copies.STORED;
        peer.ends = receipt.copies() == Copies.ENDING;
        peer.liveAt = now;
        if (receipt.copies() == Copies.LIVE) {
            // The sender has had time to miss these members, and has seen the last receipts that this node lacks.
            peers.values()
                    .forEach(other ->
                            other.ends |= other.status == Status.ABSENT && now - other.liveAt > TRIES * pauseNanos);
        }
        if (knowledge == Knowledge.NEWCOMER && receipt.copies() == Copies.LIVE) {
            knowledge = Knowledge.INFORMED;
            // In a rolling update, a newcomer can meet a leaver too briefly for a receipt.
            for (Member member : partners.listed()) {
                Peer listed = peer(member);
                listed.storeless = listed.copies() != Copies.STORED;
                listed.ends |= !member.claimed().live();
                listed.liveAt = member.claimed().live() ? now : member.since();
            }
        }
        if (receipt.nearlyFull()) {
            askedUntil = now + TRIES * pauseNanos;
        }
    }

    /** A new process starts afresh: it may have an older store, or be of an earlier release. */
    private Peer peer(Member member) {
        int process = partners.process(member);
        Peer peer = peers.get(member.name());
        if (peer == null || peer.process != process) {
            peer = new Peer(process);
            peers.put(member.name(), peer);
        }
        return peer;
    }

    /** Updates {@link #confirmedUpTo}, and sends a receipt if one is due. Called each interval. */
    void onTick(boolean nearlyFull, long horizon, long now, Outbox out) {
        active = (nearlyFull || now - askedUntil < 0) && partners.count(MAX_MEMBERS) < MAX_MEMBERS;
        peers.values().removeIf(peer -> hasPassed(promisedMillis, peer.liveAt, now));
        if (knowledge == Knowledge.NEWCOMER && hasPassed(promisedMillis, inheritedAt, now)) {
            knowledge = Knowledge.INFORMED;
        }
        if (!active) {
            return;
        }
        boolean listChanged = reviewedVersion != partners.version();
        review(now);
        long own = stampAt(now);
        confirmed = own;
        for (Peer peer : peers.values()) {
            if (peer.status != Status.RELEASED && !hasPassed(minAgeMillis, peer.liveAt, now)) {
                // Newcomers do not list an absent member, so this node's receipt stands in for that member's.
                own = Math.min(own, peer.status == Status.LIVE ? peer.fetchedUpTo : peer.confirmedUpTo());
                confirmed = Math.min(confirmed, peer.confirmedUpTo());
            }
        }
        caughtUp |= own > 0;
        Copies copies = copies(now);
        // All members must agree, or they would keep different tombstones.
        coverAllCopies = areCovered(copies)
                && peers.values().stream().allMatch(peer -> peer.status != Status.LIVE || areCovered(peer.copies()));
        if ((listChanged || copies != sentCopies || now - nextReceiptAt >= 0) && !isAlone()) {
            nextReceiptAt = now + pauseNanos;
            sentCopies = copies;
            sending.packet(
                    partners.successors(MAX_MEMBERS), new StateFrame.Receipt(own, horizon, nearlyFull, copies), out);
        }
    }

    /** Tells the members that this node's copy ends, if they are sending receipts. */
    void onStopping(boolean nearlyFull, long horizon, long now, Outbox out) {
        stopping = true;
        onTick(nearlyFull || active, horizon, now, out);
    }

    /** Returns what this node knows of copies. */
    private Copies copies(long now) {
        if (stored || stopping) {
            return stored ? Copies.STORED : Copies.ENDING;
        }
        if (knowledge == Knowledge.NEWCOMER) {
            return Copies.UNCOVERED;
        }
        // Every process looks like a founder until it has fetched the state.
        boolean allLive = knowledge == Knowledge.INFORMED || caughtUp;
        for (Peer peer : peers.values()) {
            boolean absent = peer.status == Status.ABSENT;
            if (peer.copies() == Copies.STORED || (absent && hasPassed(minAgeMillis, peer.liveAt, now))) {
                return Copies.UNCOVERED;
            }
            allLive &= peer.storeless && !absent;
        }
        return allLive ? Copies.LIVE : Copies.AWAITED;
    }

    private static boolean areCovered(Copies copies) {
        return copies == Copies.AWAITED || copies == Copies.LIVE;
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
            } else if (!hasPassed(promisedMillis, member.since(), now)) {
                onGone(member, peer(member));
            }
        }
        for (Peer peer : peers.values()) {
            if (peer.status == Status.LEFT && fetchedFromAll > stampAt(peer.liveAt)) {
                peer.status = Status.RELEASED;
            }
        }
        steps = clock.steps();
        reviewedVersion = partners.version();
    }

    private void onGone(Member member, Peer peer) {
        peer.liveAt = member.since();
        if (member.claimed() != MemberState.LEFT || !peer.storeless || !peer.ends) {
            peer.status = Status.ABSENT;
        } else if (peer.status != Status.RELEASED) {
            peer.status = Status.LEFT;
        }
    }

    private static boolean hasPassed(long millis, long since, long now) {
        return (now - since) / 1_000_000 > millis;
    }

    private long stampAt(long time) {
        return HybridClock.at(clock.wallMillis(time));
    }

    /** Returns the stamp up to which all members have all deletions, if their clocks are exact; 0 if that is unknown. */
    long confirmedUpTo() {
        return active && reviewedVersion == partners.version() && steps == clock.steps() ? confirmed : 0;
    }

    /** Returns whether {@link #confirmedUpTo} holds for every copy of the state that may return. */
    boolean coverAllCopies() {
        return coverAllCopies;
    }

    /** Returns whether this node or another member is known to have a store. */
    boolean anyStore() {
        return stored || peers.values().stream().anyMatch(peer -> peer.copies() == Copies.STORED);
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
