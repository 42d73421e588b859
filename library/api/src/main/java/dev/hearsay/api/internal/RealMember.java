package dev.hearsay.api.internal;

import dev.hearsay.api.Cluster;

/**
 * The bean through which Hearsay's own parts of a Spring application reach the member. It is the {@link Cluster} bean,
 * unless a test has replaced that with a mock, which is meant only for the application's beans.
 */
public interface RealMember {
    /** Returns the same member at each call. */
    Cluster cluster();
}
