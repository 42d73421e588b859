package dev.hearsay.core.detector;

import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.core.membership.SummedTable;
import org.jspecify.annotations.Nullable;

/**
 * One member's heartbeats, as this node knows them. The arrival history outlives an incarnation, but the counter does
 * not.
 */
final class HeartbeatState {
    private final String name;

    /** Null if the member sends no heartbeats. */
    private @Nullable PhiAccrual arrivals;

    /** The claim that was seen last, to detect changes. */
    private MemberClaim claim;

    /** A damped member is not judged, but its counter is passed on. Otherwise those that list it again would not hear it. */
    boolean damped;

    private long key;
    private boolean heard;
    private int counter;
    private long last;
    private boolean accused;

    /** The latest tick at which the member was live. */
    private long seen;

    /** The latest tick at which its counter was sent. */
    private long sent;

    /** Starts to track a member that is new or back. Its silence counts from now. */
    HeartbeatState(Member member, @Nullable PhiAccrual arrivals, long now) {
        this.name = member.name();
        this.claim = member.claim();
        this.arrivals = arrivals;
        this.key = key(member);
        this.last = now;
    }

    /** Returns the key of a member's counter: a hash of its name and incarnation. */
    static long key(Member member) {
        return SummedTable.identity(member.name(), member.incarnation());
    }

    String name() {
        return name;
    }

    MemberClaim claim() {
        return claim;
    }

    long key() {
        return key;
    }

    @Nullable PhiAccrual arrivals() {
        return arrivals;
    }

    /** Takes the member's new claim. A new incarnation resets the counter and the silence. */
    void become(Member member, @Nullable PhiAccrual nextArrivals, long now) {
        if (member.incarnation() != claim.incarnation()) {
            key = key(member);
            heard = false;
            accused = false;
            last = now;
        }
        claim = member.claim();
        arrivals = nextArrivals;
    }

    /** Returns whether its counter is known, and so can be passed on. */
    boolean heard() {
        return heard;
    }

    int counter() {
        return counter;
    }

    /** Returns whether that counter is a new heartbeat. Counters have 32 bits, and are compared around a circle. */
    boolean isNewer(int other) {
        return !heard || other - counter > 0;
    }

    /**
     * Records a heartbeat.
     *
     * @param counts whether the time since the last one enters the history; false if this node was away
     */
    void beat(int newer, boolean counts, long now) {
        // A gap that led to a suspicion stays out of the history.
        if (arrivals != null && heard && !accused && counts) {
            arrivals.heard(now - last);
        }
        counter = newer;
        heard = true;
        accused = false;
        last = now;
    }

    long last() {
        return last;
    }

    boolean accused() {
        return accused;
    }

    void accuse() {
        accused = true;
    }

    void seen(long tick) {
        seen = tick;
    }

    boolean seenIn(long tick) {
        return seen == tick;
    }

    void send(long tick) {
        sent = tick;
    }

    boolean sentIn(long tick) {
        return sent == tick;
    }
}
