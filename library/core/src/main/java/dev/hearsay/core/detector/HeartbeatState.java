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
    final String name;

    /** Null if the member sends no heartbeats. */
    @Nullable PhiAccrual arrivals;

    /** The claim that was seen last, to detect changes. */
    MemberClaim claim;

    /** A damped member is not judged, but its counter is passed on. Otherwise those that list it again would not hear it. */
    boolean damped;

    long key;

    /** Whether its counter is known, and so can be passed on. */
    boolean heard;

    int counter;
    long last;
    boolean accused;

    /** The latest tick at which the member was live. */
    long seenAt;

    /** The latest tick at which its counter was sent. */
    long sentAt;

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
}
