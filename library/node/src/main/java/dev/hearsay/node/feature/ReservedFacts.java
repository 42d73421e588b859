package dev.hearsay.node.feature;

import dev.hearsay.core.Bytes;

/** The keys of the facts that features keep to themselves. Applications neither see nor write them. */
public final class ReservedFacts {
    /** With a service's id behind it, the fact that describes the service. */
    public static final String SERVICE_PREFIX = "hearsay.service/";

    /** The fact with which a member confirms its services: its incarnation, in decimal digits. */
    public static final Bytes SERVICES_INCARNATION = Bytes.of("hearsay.services");

    /** The fact with which a member says that it keeps tickets for counters and sets. Its value is empty. */
    public static final Bytes TICKETS = Bytes.of("hearsay.tickets");

    /** The fact that lists the hashes of a member's jobs. */
    public static final Bytes JOBS = Bytes.of("hearsay.jobs");

    private ReservedFacts() {}

    /** Returns whether a key is reserved. */
    public static boolean contains(Bytes key) {
        return key.equals(SERVICES_INCARNATION)
                || key.equals(TICKETS)
                || key.equals(JOBS)
                || key.text().startsWith(SERVICE_PREFIX);
    }
}
