package dev.hearsay.api.lease;

import java.time.Duration;

/**
 * A name that a majority of the voters has given to this member and no other. Each holder has a higher token than all
 * before it. The lease ends if no majority has renewed it for 95 % of its term, by default 4.75 s.
 */
public interface Lease extends Grant {
    /** Returns the name. */
    String name();

    /**
     * Returns how long nobody else can get the lease, unless it is closed: less than a term, and zero once it has ended. A
     * renewal raises it each second.
     */
    Duration remaining();
}
