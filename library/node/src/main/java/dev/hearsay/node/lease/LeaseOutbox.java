package dev.hearsay.node.lease;

import dev.hearsay.api.lease.LeaseStatus;

/** Takes all output of the state machines. It never calls the caller back from inside a call. */
interface LeaseOutbox {
    /** A timer. One whose time is no longer wanted is ignored. */
    record Timer(Kind kind, long request, long at) {
        enum Kind {
            LEASE,
            OFFER,
            SURVEY,
            LIST,
            CLAIM,
            CLAIM_REPAIR
        }
    }

    void send(String member, LeaseMessage message);

    /** Opens another connection to a member, because the present one may be dead or deep in TCP's backoff. */
    void reconnect(String member);

    /** An attempt or a renewal has found no majority, and no other candidate is the cause. */
    void stalled();

    /** A claim has long waited for a member that counts as live. Repeated while that lasts. */
    default void claimStalled(String name, String member) {}

    void schedule(Timer timer);

    /** A request has got its lease, or has renewed it. */
    void leased(long request, long token, Time until);

    /** A request has got its claim. */
    void claimed(long request, long token, int agreed);

    /** A request that does not wait has met a holder. */
    void taken(long request);

    /** A request could not be decided. */
    void failed(long request, String reason);

    /** A lease has expired, or a claim has lost against another. */
    void lost(long request);

    void surveyed(long request, LeaseStatus status);

    /** The list of held claims has changed. */
    void claimsChanged();
}
